# Logins, tokens, users and permissions.
patterns:
  - id: reasons-about-servers.login-without-key
    says: {en: 'logins fail: Nacos has no secret key for its tokens', zh: '登录失败：Nacos 没有配置令牌密钥'}
    reason: '^.*\bat com\.alibaba\.nacos\.plugin\.auth\.impl\.(?:token\.impl\.)?JwtTokenManager\.get(?:TokenTtl|ExpiredTime)InSeconds\('
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos failed while it checked a login, usually because it has no secret key for its tokens', zh: 'Nacos 校验登录时出错，通常是未配置令牌密钥'}
      cause: {en: 'A client or the console logs in while {setting:auth.enabled} is false. 2.2.0.1 to 2.2.3 need the key for that too.', zh: '{setting:auth.enabled} 为 false 时仍有客户端或控制台登录，而 2.2.0.1 到 2.2.3 此时也需要密钥。'}
      remedy: {en: 'Set {setting:token-key} in conf/application.properties{if cluster} of all nodes{/} (openssl rand -base64 48; in containers NACOS_AUTH_TOKEN) and restart. 2.3.0 and later do not need it with logins off.', zh: '在{if cluster}所有节点的{/} conf/application.properties 中设置 {setting:token-key}（用 openssl rand -base64 48 生成；容器中为 NACOS_AUTH_TOKEN）并重启。2.3.0 及以后关闭鉴权时不再需要。'}
      see: https://github.com/alibaba/nacos/issues/10677
    source: {class: 'JwtTokenManager', versions: '2.2.0.1–2.2.3'}
    samples:
      - line: 'at com.alibaba.nacos.plugin.auth.impl.token.impl.JwtTokenManager.getTokenTtlInSeconds(JwtTokenManager.java:150)'
      - line: 'at com.alibaba.nacos.plugin.auth.impl.JwtTokenManager.getExpiredTimeInSeconds(JwtTokenManager.java:154)'
  - id: reasons-about-servers.login-without-key-named
    says: {en: 'logins fail: Nacos has no secret key for its tokens', zh: '登录失败：Nacos 没有配置令牌密钥'}
    reason: '^.*because \"this\.jwtParser\" is null'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'logins fail: Nacos has no secret key for its tokens', zh: '登录失败：Nacos 没有配置令牌密钥'}
      cause: {en: 'A client or the console logs in while {setting:auth.enabled} is false. 2.2.0.1 to 2.2.3 need the key for that too.', zh: '{setting:auth.enabled} 为 false 时仍有客户端或控制台登录，而 2.2.0.1 到 2.2.3 此时也需要密钥。'}
      remedy: {en: 'Set {setting:token-key} in conf/application.properties{if cluster} of all nodes{/} (openssl rand -base64 48; in containers NACOS_AUTH_TOKEN) and restart. 2.3.0 and later do not need it with logins off.', zh: '在{if cluster}所有节点的{/} conf/application.properties 中设置 {setting:token-key}（用 openssl rand -base64 48 生成；容器中为 NACOS_AUTH_TOKEN）并重启。2.3.0 及以后关闭鉴权时不再需要。'}
      see: https://github.com/alibaba/nacos/issues/10848
    source: {class: 'JwtTokenManager', versions: '2.2.0.1–2.2.3'}
    samples:
      - line: 'java.lang.NullPointerException: Cannot invoke "com.alibaba.nacos.plugin.auth.impl.jwt.NacosJwtParser.getExpireTimeInSeconds(String)" because "this.jwtParser" is null'
  - id: reasons-about-servers.password-old-console
    says: {en: 'Nacos failed while it changed a password, usually one sent by an old page of the console', zh: 'Nacos 修改密码时失败，通常是旧版控制台页面发出的请求'}
    reason: '^.*\bat com\.alibaba\.nacos\.console\.controller\.UserController\.updatePassword\('
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos failed while it changed a password, usually one sent by an old page of the console', zh: 'Nacos 修改密码时失败，通常是旧版控制台页面发出的请求'}
      cause: {en: 'The page calls an API that cannot find users since 1.2.0. The browser kept it from an older version, or the server is 1.2.0 itself.', zh: '页面调用的接口自 1.2.0 起无法识别用户。页面来自浏览器缓存的旧版本，或服务端就是 1.2.0。'}
      remedy: {en: 'Press Ctrl+Shift+R, log in again and open "user list": it is changed there. {if <1.2.1}With 1.2.0 update to 1.2.1 or later first.{/}', zh: '按 Ctrl+Shift+R 后重新登录，在“用户列表”中修改密码。{if <1.2.1}1.2.0 请先升级到 1.2.1 及以后版本。{/}'}
      see: https://github.com/alibaba/nacos/issues/2427
    source: {class: 'UserController', versions: '1.2–1.4'}
    samples:
      - line: 'at com.alibaba.nacos.console.controller.UserController.updatePassword(UserController.java:211)'
  - id: reasons-about-servers.ldap-library
    before: [reasons-spring.versions]
    says: {en: 'the library spring-ldap-core is missing', zh: '缺少 spring-ldap-core'}
    reason: '^.*(?:Failed to introspect Class \[com\.alibaba\.nacos\.[\w.]{1,80}\.Ldap|(?:NoClassDefFoundError|ClassNotFoundException): org[./]springframework[./]ldap[./])'
    trouble:
      severity: critical
      title: {en: 'the library spring-ldap-core is missing', zh: '缺少 spring-ldap-core'}
      cause: {en: 'The LDAP login needs it, and Nacos 3.2 does not bring it along.', zh: 'LDAP 登录需要该库，而 Nacos 3.2 没有自带。'}
      remedy: {en: 'Put the jar of org.springframework.ldap:spring-ldap-core into plugins/{if cluster} of each node{/} (in containers mount it) and restart. In an application add it as a dependency.', zh: '把 org.springframework.ldap:spring-ldap-core 的 jar 放入{if cluster}各节点的{/} plugins/（容器中挂载进去）并重启。应用中请添加该依赖。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/14911
    source: {class: 'LdapAuthPluginConfig', versions: '>=3.2.0'}
    samples:
      - line: 'Failed to introspect Class [com.alibaba.nacos.plugin.auth.impl.LdapAuthConfig]'
      - line: 'java.lang.NoClassDefFoundError: org/springframework/ldap/core/LdapTemplate'
      - line: 'java.lang.ClassNotFoundException: org.springframework.ldap.core.LdapTemplate'
  - id: reasons-config-login.ldap-password
    before: [reasons-config-login.ldap-user-unknown]
    says: {en: 'the directory (LDAP) knows the user, but the password is wrong', zh: '目录服务（LDAP）中有该用户，但密码错误'}
    reason: '^.*AcceptSecurityContext error, data 52e'
    trouble:
      severity: warning
      unless: [application]
      title: {en: 'the directory (LDAP) knows the user, but the password is wrong', zh: '目录服务（LDAP）中有该用户，但密码错误'}
      cause: {en: 'The directory refused either the person who logs in, or the account that Nacos uses to search it.', zh: '错误的可能是登录者的密码，也可能是 Nacos 查询目录所用账号的密码。'}
      remedy: {en: 'If nobody can log in, correct {setting:ldap.userDn} and {setting:ldap.password} in conf/application.properties and restart. Otherwise the person has to try again.', zh: '若所有人都无法登录，修正 conf/application.properties 中的 {setting:ldap.userDn} 和 {setting:ldap.password}，然后重启；否则请该用户重新输入密码。'}
    source: {class: 'Active Directory', versions: 'all'}
    samples:
      - line: '[LDAP: error code 49 - 80090308: LdapErr: DSID-0C090569, comment: AcceptSecurityContext error, data 52e, v4563]'
  - id: reasons-config-login.ldap-user-unknown
    before: [reasons-config-login.ldap-account]
    says: {en: 'the directory (LDAP) does not know the user', zh: '目录服务（LDAP）中没有该用户'}
    reason: '^.*AcceptSecurityContext error, data 525'
    trouble:
      severity: warning
      unless: [application]
      title: {en: 'the directory (LDAP) does not know the user', zh: '目录服务（LDAP）中没有该用户'}
      cause: {en: 'Active Directory wants user@domain or the whole name (CN=…,OU=…,DC=…), not the short name alone.', zh: 'Active Directory 需要 用户@域名 或完整名称（CN=…,OU=…,DC=…），而不只是短用户名。'}
      remedy: {en: 'Write {setting:ldap.userDn} as admin@example.com, and set {setting:ldap.filter.prefix}=sAMAccountName.', zh: '把 {setting:ldap.userDn} 写成 admin@example.com，并设置 {setting:ldap.filter.prefix}=sAMAccountName。'}
    source: {class: 'Active Directory', versions: 'all'}
    samples:
      - line: 'javax.naming.AuthenticationException: [LDAP: error code 49 - 80090308: LdapErr: DSID-0C090569, comment: AcceptSecurityContext error, data 525, v4563]'
  - id: reasons-config-login.ldap-account
    says: {en: 'the directory (LDAP) does not let this account in', zh: '目录服务（LDAP）禁止该账号登录'}
    reason: '^.*AcceptSecurityContext error, data (?<name>530|531|532|533|701|773|775)'
    trouble:
      severity: warning
      title: {en: 'the directory (LDAP) does not let this account in (code {name})', zh: '目录服务（LDAP）禁止该账号登录（代码 {name}）'}
      cause: {en: '532: the password has expired. 533: disabled. 701: the account has expired. 773: the password has to be changed first. 775: locked. 530, 531: not at this time or from this host.', zh: '532：密码已过期。533：账号已禁用。701：账号已过期。773：须先修改密码。775：账号已锁定。530、531：不允许在该时间或从该主机登录。'}
      remedy: {en: 'Let the administrator of the directory unlock the account or give it a new password.', zh: '请目录管理员解锁账号或重设密码。'}
    source: {class: 'Active Directory', versions: 'all'}
    samples:
      - line: '[LDAP: error code 49 - 80090308: LdapErr: DSID-0C090569, comment: AcceptSecurityContext error, data 530, v4563]'
        fields: {name: '530'}
      - line: '[LDAP: error code 49 - 80090308: LdapErr: DSID-0C090569, comment: AcceptSecurityContext error, data 531, v4563]'
        fields: {name: '531'}
      - line: '[LDAP: error code 49 - 80090308: LdapErr: DSID-0C090569, comment: AcceptSecurityContext error, data 532, v4563]'
        fields: {name: '532'}
      - line: '[LDAP: error code 49 - 80090308: LdapErr: DSID-0C090569, comment: AcceptSecurityContext error, data 533, v4563]'
        fields: {name: '533'}
      - line: '[LDAP: error code 49 - 80090308: LdapErr: DSID-0C090569, comment: AcceptSecurityContext error, data 701, v4563]'
        fields: {name: '701'}
      - line: '[LDAP: error code 49 - 80090308: LdapErr: DSID-0C090569, comment: AcceptSecurityContext error, data 773, v4563]'
        fields: {name: '773'}
      - line: '[LDAP: error code 49 - 80090308: LdapErr: DSID-0C090569, comment: AcceptSecurityContext error, data 775, v4563]'
        fields: {name: '775'}
  - id: reasons-config-login.ldap-bind-first
    before: [reasons-config-login.ldap-no-entry]
    says: {en: 'Nacos looks into the directory (LDAP) without having logged in', zh: 'Nacos 未登录就查询目录服务（LDAP）'}
    reason: '^.*a successful bind must be completed on the connection'
    trouble:
      severity: warning
      topics: [nacos]
      unless: [unattributed]
      title: {en: 'Nacos searches the directory (LDAP) without having logged in', zh: 'Nacos 未登录就查询目录服务（LDAP）'}
      cause: {en: 'The directory lets nobody search anonymously, and no account for it is set.', zh: '目录服务不允许匿名查询，而没有配置查询所用的账号。'}
      remedy: {en: 'Set {setting:ldap.userDn} and {setting:ldap.password} in conf/application.properties to an account that may read, and restart.', zh: '在 conf/application.properties 中填写有读取权限的账号（{setting:ldap.userDn} 和 {setting:ldap.password}），然后重启。'}
    source: {class: 'Active Directory', versions: 'all'}
    samples:
      - line: '[LDAP: error code 1 - 000004DC: LdapErr: DSID-0C090A5C, comment: In order to perform this operation a successful bind must be completed on the connection., data 0, v4563]'
  - id: reasons-config-login.ldap-no-entry
    before: [reasons-config-login.ldap-name-form]
    says: {en: 'the place in the directory (LDAP) where Nacos looks does not exist', zh: 'Nacos 查询的目录（LDAP）节点不存在'}
    reason: '^.*LDAP: error code 32\b'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the place in the directory (LDAP) where Nacos looks does not exist', zh: 'Nacos 查询的目录（LDAP）节点不存在'}
      cause: {en: '{setting:ldap.basedc} is misspelt or names another tree.', zh: '{setting:ldap.basedc} 写错或指向其他目录树。'}
      remedy: {en: 'Compare it with what the directory says: ldapsearch -x -H ldap://ldap.example:389 -s base namingContexts', zh: '与目录返回的根节点核对：ldapsearch -x -H ldap://主机:389 -s base namingContexts'}
      unless: [unattributed]
    source: {class: 'LDAP', versions: 'all'}
    samples:
      - line: 'javax.naming.NameNotFoundException: [LDAP: error code 32 - No Such Object]'
  - id: reasons-config-login.ldap-name-form
    before: [reasons-config-login.ldap-encryption]
    says: {en: 'a name for the directory (LDAP) is not written as one', zh: '目录服务（LDAP）的名称格式错误'}
    reason: '^.*(?:LDAP: error code 34\b|javax\.naming\.InvalidNameException: Invalid name: )'
    trouble:
      severity: warning
      unless: [application]
      title: {en: 'a name for the directory (LDAP) has the wrong format', zh: '目录服务（LDAP）的名称格式错误'}
      cause: {en: 'Such a name has the form cn=admin,dc=example,dc=org. A short user name or a blank entry is not valid.', zh: '名称应为 cn=admin,dc=example,dc=org 的形式，不能只写短用户名或留空。'}
      remedy: {en: 'Correct {setting:ldap.basedc} and {setting:ldap.userDn} in conf/application.properties and restart.', zh: '修正 conf/application.properties 中的 {setting:ldap.basedc} 和 {setting:ldap.userDn} 并重启。'}
    source: {class: 'LDAP', versions: 'all'}
    samples:
      - line: 'javax.naming.InvalidNameException: admin: [LDAP: error code 34 - invalid DN]'
      - line: 'org.springframework.ldap.InvalidNameException: Invalid name: cn; nested exception is javax.naming.InvalidNameException: Invalid name: cn'
  - id: reasons-config-login.ldap-encryption
    before: [reasons-config-login.ldap-address]
    says: {en: 'the directory (LDAP) accepts encrypted logins only', zh: '目录服务（LDAP）只接受加密登录'}
    reason: '^.*(?:LDAP: error code 13\b|server requires binds to turn on integrity checking)'
    trouble:
      severity: warning
      unless: [application]
      title: {en: 'the directory (LDAP) accepts encrypted logins only', zh: '目录服务（LDAP）只接受加密登录'}
      cause: {en: 'Nacos connects by ldap://. That would send the password in clear text.', zh: 'Nacos 使用 ldap:// 连接，密码会以明文传输。'}
      remedy: {en: 'Set {setting:ldap.url}=ldaps://ldap.example:636 and restart. The Java of Nacos has to trust the certificate: keytool -importcert -cacerts -file ca.crt', zh: '设置 {setting:ldap.url}=ldaps://主机:636 并重启。Nacos 所用 Java 需信任其证书：keytool -importcert -cacerts -file ca.crt'}
    source: {class: 'LDAP', versions: 'all'}
    samples:
      - line: '[LDAP: error code 13 - confidentiality required]'
      - line: '[LDAP: error code 8 - 00002028: LdapErr: DSID-0C090273, comment: The server requires binds to turn on integrity checking if SSL\TLS are not already active on the connection, data 0, v4563]'
  - id: reasons-config-login.ldap-too-many
    says: {en: 'the directory (LDAP) found more entries than it gives out', zh: '目录服务（LDAP）查到的条目超过返回上限'}
    reason: '^.*LDAP: error code 4\b'
    trouble:
      severity: notice
      unless: [application]
      title: {en: 'the directory (LDAP) found more entries than it is allowed to return', zh: '目录服务（LDAP）查到的条目超过返回上限'}
      cause: {en: 'Nacos asks for a whole branch because basedc is set too high, or the filter matches everybody.', zh: 'basedc 设置得过高或过滤条件过宽，Nacos 查询了整个分支。'}
      remedy: {en: 'Name the branch of the users in {setting:ldap.basedc}, e.g. ou=people,dc=example,dc=org.', zh: '在 {setting:ldap.basedc} 中写明用户所在的分支，例如 ou=people,dc=example,dc=org。'}
    source: {class: 'LDAP', versions: 'all'}
    samples:
      - line: 'javax.naming.SizeLimitExceededException: [LDAP: error code 4 - Sizelimit Exceeded]'
  - id: reasons-config-login.ldap-address
    says: {en: 'the address of the directory (LDAP) cannot be read', zh: '目录服务（LDAP）的地址无法解析'}
    reason: '^.*Cannot parse url: (?<name>\S{1,200})'
    trouble:
      severity: critical
      topics: [host]
      unless: [application]
      title: {en: 'the address of the directory cannot be read: {name}', zh: '目录服务的地址无法解析：{name}'}
      cause: {en: 'It lacks ldap:// in front, or it contains a space.', zh: '缺少前缀 ldap://，或混入了空格。'}
      remedy: {en: 'Write {setting:ldap.url}=ldap://ldap.example:389 in conf/application.properties and restart.', zh: '在 conf/application.properties 中写成 {setting:ldap.url}=ldap://主机:389 并重启。'}
    source: {class: 'LDAP', versions: 'all'}
    samples:
      - line: 'javax.naming.NamingException: Cannot parse url: ldap.example.com:389'
        fields: {name: 'ldap.example.com:389'}
  - id: reasons-config-login.user-there
    before: [reasons-config-login.role-missing]
    says: {en: 'there is a user of this name already', zh: '该用户名已存在'}
    reason: '^.*user ''(?<name>[^'']{1,64})'' already exist!'
    trouble:
      severity: notice
      group: user-there
      title: {en: 'the user {name} already exists', zh: '用户 {name} 已存在'}
      cause: {en: 'User names are the same for all namespaces.', zh: '用户名在所有命名空间中唯一。'}
      remedy: {en: 'Choose another name, or change the password of {name} under "User List" in the console.', zh: '换一个用户名，或在控制台“用户列表”中修改 {name} 的密码。'}
      unless: [thrown]
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: user ''ops'' already exist!'
        fields: {name: 'ops'}
      - line: 'caused: user ''ops'' already exist!;'
        fields: {name: 'ops'}
  - id: reasons-config-login.user-placeholder
    before: [reasons-config-login.user-missing]
    says: {en: 'a client sends a placeholder as its username', zh: '客户端把占位符当作用户名发送'}
    reason: '^.*User (?<name>\$\{[^}]{1,60}\}) not found'
    trouble:
      severity: warning
      title: {en: 'the client sends the placeholder {name} as its username', zh: '客户端把占位符 {name} 当作用户名发送'}
      cause: {en: 'Nothing put a value in its place.', zh: '该占位符没有被替换为实际的值。'}
      remedy: {en: 'Give it a value, and the password too. If the variable is set, the program does not expand placeholders in that file: read the variable in the code.', zh: '请为它和密码赋值。若环境变量已设置，说明程序不会替换该文件中的占位符：请在代码中读取该变量。'}
    source: {class: 'any client', versions: 'all'}
    samples:
      - line: 'User ${REGISTRY_USER} not found'
        fields: {name: '${REGISTRY_USER}'}
  - id: reasons-config-login.user-missing
    says: {en: 'there is no user of this name in Nacos', zh: 'Nacos 中没有该用户'}
    reason: '^.*(?:user ''(?<name>[^'']{1,64})'' not found!|User \S{1,64} not found;?$)'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'there is no such user in Nacos', zh: 'Nacos 中没有该用户'}
      cause: {en: 'The name is misspelt (case counts), or the user was deleted. With LDAP a person becomes a user of Nacos by the first login.', zh: '用户名写错（区分大小写）或用户已删除。使用 LDAP 时，首次登录后才会成为 Nacos 用户。'}
      remedy: {en: 'See "User List" in the console and make the user first; then give the role. Since 2.4.0 the user nacos exists only after you set its password at the first visit of the console.', zh: '在控制台“用户列表”中先创建用户，再绑定角色。2.4.0 起，首次打开控制台并设置密码后才有 nacos 用户。'}
      unless: [thrown]
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: user ''ops'' not found!'
        fields: {name: 'ops'}
      - line: 'org.springframework.security.core.userdetails.UsernameNotFoundException: User ops not found'
      - line: 'caused: User carol not found;'
  - id: reasons-config-login.administrator-stays
    says: {en: 'the administrator of Nacos cannot be deleted or made a second time', zh: 'Nacos 管理员不能删除，也不能重复创建'}
    reason: '^.*(?:cannot delete admin: |role ''ROLE_ADMIN'' (?:is not permitted to (?:create|delete)|already exist !))'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'the administrator of Nacos cannot be deleted or created a second time', zh: 'Nacos 管理员不能删除，也不能重复创建'}
      cause: {en: 'The role ROLE_ADMIN is made once, together with the first user, and protects itself.', zh: 'ROLE_ADMIN 角色随首个用户创建一次，且受保护。'}
      remedy: {en: 'For another administrator make a role of your own and give it rw on each namespace. To change who is administrator edit the table roles in the database and restart.', zh: '如需其他管理员，请新建角色并授予各命名空间的读写权限。若要更换管理员，修改数据库 roles 表后重启。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: cannot delete admin: nacos'
      - line: 'java.lang.IllegalArgumentException: role ''ROLE_ADMIN'' is not permitted to create!'
      - line: 'java.lang.IllegalArgumentException: role ''ROLE_ADMIN'' is not permitted to delete!'
      - line: 'java.lang.IllegalArgumentException: role ''ROLE_ADMIN'' already exist !'
  - id: reasons-config-login.role-bound
    says: {en: 'the user has this role already', zh: '该用户已绑定此角色'}
    reason: '^.*user ''(?<name>[^'']{1,64})'' already bound to the role'
    trouble:
      severity: notice
      title: {en: 'the user {name} has this role already', zh: '用户 {name} 已绑定此角色'}
      cause: {en: 'The role was given a second time.', zh: '重复绑定了角色。'}
      remedy: {en: 'There is nothing to do. If {name} still may not do something, add the right to the role under "Permissions".', zh: '无需处理。若 {name} 仍无权限，请在“权限管理”中为该角色添加权限。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: user ''ops'' already bound to the role ''dev''!'
        fields: {name: 'ops'}
  - id: reasons-config-login.role-missing
    before: [reasons-config-login.password-long]
    says: {en: 'there is no role of this name in Nacos', zh: 'Nacos 中没有该角色'}
    reason: '^.*IllegalArgumentException: role (?<name>\S{1,64}) not found!'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'there is no role {name} in Nacos', zh: 'Nacos 中没有角色 {name}'}
      cause: {en: 'A role exists as long as a user has it.', zh: '角色至少绑定一个用户才存在。'}
      remedy: {en: 'Bind {name} to a user under "Roles" in the console first, then add the permission.', zh: '先在控制台“角色管理”中把 {name} 绑定给用户，再添加权限。'}
      unless: [thrown]
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: role dev not found!'
        fields: {name: 'dev'}
  - id: reasons-config-login.first-password
    says: {en: 'the user nacos is not made like other users', zh: '用户 nacos 不能像普通用户那样创建'}
    reason: '^.*`nacos` is default admin user\. Please use'
    trouble:
      severity: notice
      title: {en: 'the user nacos is not created like other users', zh: '用户 nacos 不能像普通用户那样创建'}
      cause: {en: 'Since 2.4.0 Nacos has no default password. You set the password of the administrator nacos in a separate request, once.', zh: '从 2.4.0 起 Nacos 没有默认密码，管理员 nacos 的密码需通过专用接口初始化一次。'}
      remedy: {en: 'Open the console and set it there, or: curl -X POST ''http://127.0.0.1:8848{path:first-password}'' -d ''password=***''', zh: '打开控制台按提示设置，或执行 curl -X POST ''http://127.0.0.1:8848{path:first-password}'' -d ''password=***'''}
    source: {class: 'Nacos', versions: '>=2.4.0'}
    samples:
      - line: '{"code":409,"message":"User `nacos` is default admin user. Please use `/nacos/v1/auth/users/admin` API to init `nacos` users.","data":null}'
  - id: reasons-config-login.old-password
    says: {en: 'the old password is wrong, so the new one was not set', zh: '原密码错误，新密码没有生效'}
    reason: '^.*Old password is invalid'
    trouble:
      severity: notice
      title: {en: 'the old password is wrong, so the new one was not set', zh: '原密码错误，新密码没有生效'}
      cause: {en: 'The console asks for the current password.', zh: '控制台要求输入当前有效的密码。'}
      remedy: {en: 'Try again. If nobody knows it, an administrator sets a new one under "User List".', zh: '重新输入。若已忘记，由管理员在“用户列表”中重设。'}
      unless: [thrown]
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"code":401,"message":"Old password is invalid","data":null}'
  - id: reasons-config-login.login-elsewhere
    says: {en: 'this Nacos takes its users from elsewhere, so this request is not possible', zh: '该 Nacos 的用户由外部系统管理，不支持该请求'}
    reason: '^.*(?:Current auth type not supported create admin user|Current Nacos auth plugin type is not `nacos`)'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'this Nacos takes its users from elsewhere, so this request is not possible', zh: '该 Nacos 的用户由外部系统管理，不支持该请求'}
      cause: {en: '{setting:auth-type} is not nacos: LDAP, OIDC or a plugin decides who may log in.', zh: '{setting:auth-type} 不是 nacos，由 LDAP、OIDC 或其他插件负责登录。'}
      remedy: {en: 'Make users and passwords there. For logins by Nacos itself set {setting:auth-type}=nacos{if cluster} on all nodes{/} and restart.', zh: '请在外部系统中管理用户和密码。如需由 Nacos 管理，{if cluster}在所有节点{/}设置 {setting:auth-type}=nacos 并重启。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"code":501,"message":"Current auth type not supported create admin user.","data":null}'
      - line: '{"code":23000,"message":"Current Nacos auth plugin type is not `nacos` or `nacos-ldap`, don''t support login API.","data":null}'
  - id: reasons-config-login.password-long
    says: {en: 'the password is too long', zh: '密码过长'}
    reason: '^.*(?:Password length must not exceed|password cannot be more than) \d{2,3}'
    trouble:
      severity: notice
      title: {en: 'the password is too long', zh: '密码过长'}
      cause: {en: 'Nacos stores passwords by bcrypt, which reads 72 bytes. A Chinese character takes three of them.', zh: 'Nacos 使用 bcrypt 保存密码，最多 72 字节，一个汉字占三个字节。'}
      remedy: {en: 'Choose one of at most 72 letters and digits.', zh: '改用不超过 72 个字母和数字的密码。'}
      unless: [unattributed]
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Password length must not exceed 72 characters'
      - line: 'java.lang.IllegalArgumentException: password cannot be more than 72 bytes'
  - id: reasons-config-login.password-not-hashed
    says: {en: 'the table users has a password in clear text', zh: 'users 表中的密码是明文'}
    reason: '^.*Encoded password does not look like [Bb][Cc]rypt'
    trouble:
      severity: warning
      title: {en: 'a stored password is not in bcrypt form', zh: '存储的密码不是 bcrypt 格式'}
      cause: {en: 'Somebody wrote it there by SQL. Nacos keeps the bcrypt form and cannot log in with anything else.', zh: '有人用 SQL 直接写入了明文。Nacos 只识别 bcrypt 格式。'}
      remedy: {en: 'For Nacos run "htpasswd" -nBC 10 "" | tr -d '':\n'' | sed ''s/$2y/$2a/'' and type the password. Put what it prints in place of ***: UPDATE users SET password=''***'' WHERE username=''nacos''. In your own application store passwords and OAuth2 client secrets as BCryptPasswordEncoder.encode() returns them.', zh: 'Nacos：执行 "htpasswd" -nBC 10 "" | tr -d '':\n'' | sed ''s/$2y/$2a/'' 并输入密码，用输出结果替换 ***，再执行 UPDATE users SET password=''***'' WHERE username=''nacos''。自己的应用：用户密码和 OAuth2 客户端密钥都要保存 BCryptPasswordEncoder.encode() 的结果。'}
      unless: [unattributed]
    source: {class: 'Spring Security', versions: 'all'}
    samples:
      - line: 'WARN BCryptPasswordEncoder : Encoded password does not look like BCrypt'
  - id: reasons-config-login.key-not-base64
    says: {en: 'a text that has to be Base64 is not', zh: '某段文本应为 Base64 编码但格式不对'}
    reason: '^.*(?:DecodingException: Illegal base64(?:url)? character|IllegalArgumentException: (?:Illegal base64 character|Input byte array has (?:wrong 4-byte|incorrect) ending|Last unit does not have enough valid bits)|Illegal base64 character\W{0,8}$)'
    trouble:
      severity: notice
      title: {en: 'a value is not valid Base64', zh: '某段文本应为 Base64 编码但格式不对'}
      cause: {en: 'On a Nacos server it is the secret key of the login tokens: written in clear, cut off, or with a space or a dash in it.', zh: 'Nacos 服务端中通常是令牌的密钥有误：直接写了明文、被截断，或含有空格、短横线。'}
      remedy: {en: 'On a Nacos server make a key: openssl rand -base64 48 | tr -d ''\n''. Write it into {setting:token-key} (in containers NACOS_AUTH_TOKEN){if cluster}, the same on all nodes{/}, and restart. In an application check the token or key that the frames below decode.', zh: 'Nacos 服务端：用 openssl rand -base64 48 | tr -d ''\n'' 生成密钥，写入 {setting:token-key}（容器中为 NACOS_AUTH_TOKEN）{if cluster}，各节点一致{/}，然后重启。应用：检查下方堆栈中被解码的令牌或密钥。'}
    source: {class: 'JWT', versions: 'all'}
    samples:
      - line: 'Illegal base64 character'
      - line: 'Caused by: io.jsonwebtoken.io.DecodingException: Illegal base64 character: ''-'''
      - line: 'io.jsonwebtoken.io.DecodingException: Illegal base64url character: '' '''
      - line: 'java.lang.IllegalArgumentException: Illegal base64 character 2d'
      - line: 'java.lang.IllegalArgumentException: Input byte array has wrong 4-byte ending unit'
      - line: 'java.lang.IllegalArgumentException: Input byte array has incorrect ending byte at 44'
      - line: 'java.lang.IllegalArgumentException: Last unit does not have enough valid bits'
  - id: reasons-config-login.token-no-token
    says: {en: 'what was sent as a login token is none', zh: '传入的登录令牌格式不对'}
    reason: '^.*(?:JWT strings must contain exactly 2 period characters|Compact JWT strings MUST be|Invalid unsecured/JWS/JWE (?:header|serialization))'
    trouble:
      severity: notice
      title: {en: 'the value sent as a login token is not a token', zh: '传入的登录令牌格式不对'}
      cause: {en: 'It is the word null or undefined, a password, or a token that was cut off.', zh: '传了 null、undefined、密码，或令牌被截断。'}
      remedy: {en: 'Log in by hand: curl -X POST ''http://127.0.0.1:8848{path:login}'' -d ''username=nacos&password=***''. Send the whole accessToken of the answer. In the console log in again.', zh: '用 curl -X POST ''http://127.0.0.1:8848{path:login}'' -d ''username=nacos&password=***'' 获取，完整传入返回的 accessToken；控制台请重新登录。'}
    source: {class: 'JWT', versions: 'all'}
    samples:
      - line: 'io.jsonwebtoken.MalformedJwtException: JWT strings must contain exactly 2 period characters. Found: 0'
      - line: 'io.jsonwebtoken.MalformedJwtException: Compact JWT strings MUST be encoded with 2 or 4 periods'
      - line: 'io.jsonwebtoken.MalformedJwtException: Invalid unsecured/JWS/JWE header'
      - line: 'io.jsonwebtoken.MalformedJwtException: Invalid unsecured/JWS/JWE serialization'
  - id: reasons-config-login.token-algorithm
    says: {en: 'a login token was made by another program or version', zh: '登录令牌由其他程序或版本签发'}
    reason: '^.*unsupported signature algorithm'
    trouble:
      severity: warning
      title: {en: 'a login token was made by another program or version', zh: '登录令牌由其他程序或版本签发'}
      cause: {en: 'Nacos signs with HS256, HS384 or HS512, depending on the length of its key. A token with another signature type did not come from Nacos.', zh: 'Nacos 根据密钥长度使用 HS256、HS384 或 HS512 签名，其他方式签发的令牌不属于它。'}
      remedy: {en: 'Log in again at this Nacos. {if cluster}On all nodes {setting:token-key} has to be the same.{/}', zh: '在当前 Nacos 重新登录。{if cluster}所有节点的 {setting:token-key} 必须一致。{/}'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.plugin.auth.exception.AccessException: unsupported signature algorithm'
  - id: reasons-config-login.plugin-missing
    says: {en: 'the plugin for logins that is set does not exist', zh: '配置的鉴权插件不存在'}
    reason: '^.*Can''t find auth plugin for type (?<name>[^,\s]{0,64}), please add plugin'
    trouble:
      severity: critical
      title: {en: 'there is no plugin for logins of the type "{name}", so requests are not checked', zh: '找不到类型为“{name}”的鉴权插件，请求不会被校验'}
      cause: {en: '{setting:auth-type} names it, but its jar file is not in plugins/. Nacos itself brings nacos and ldap, 3.2 also oidc.', zh: '{setting:auth-type} 指定了该类型，但 plugins/ 中没有对应 jar。Nacos 自带 nacos 和 ldap，3.2 另有 oidc。'}
      remedy: {en: 'Correct the type, or put the plugin into plugins/{if cluster} of each node{/}, then restart.', zh: '修正该配置，或把插件放入{if cluster}每个节点的{/} plugins/，然后重启。'}
    source: {class: 'Nacos', versions: '>=2.1.0'}
    samples:
      - line: 'Can''t find auth plugin for type ldap2, please add plugin to classpath or set nacos.core.auth.enabled as false'
        fields: {name: 'ldap2'}
  - id: reasons-config-login.resource-name
    before: [reasons.forbidden]
    says: {en: 'an early version of Nacos refuses this request by mistake', zh: '早期版本的 Nacos 误拒了该请求'}
    reason: '^.*resource name invalid!'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'an early version of Nacos refuses this request by mistake', zh: '早期版本的 Nacos 误拒了该请求'}
      cause: {en: 'With logins on, versions 1.2 and 1.3 do not recognise the resource of some requests of the console.', zh: '开启鉴权后，1.2、1.3 版本无法识别控制台部分请求的资源。'}
      remedy: {en: '{if <1.4.7}Update the servers to 1.4.7 or later, or 2.x.{/}', zh: '{if <1.4.7}把服务端升级到 1.4.7 及以后或 2.x。{/}'}
    source: {class: 'Nacos', versions: '1.3.x'}
    samples:
      - line: '{"timestamp":"2020-08-11T07:47:16.234+0000","status":403,"error":"Forbidden","message":"resource name invalid!","path":"/nacos/v1/ns/cluster"}'
  - id: reasons-config-login.oidc-cache-missing
    says: {en: 'the login by OIDC lacks a library', zh: 'OIDC 登录缺少依赖库'}
    reason: '^.*AuthorizationCodeHandler\.buildAuthorizationUrl\(String\)\" because'
    trouble:
      severity: critical
      title: {en: 'the login by OIDC lacks a library', zh: 'OIDC 登录缺少依赖库'}
      cause: {en: 'Nacos 3.2.0 and 3.2.1 came without Caffeine, which their OIDC plugin needs. The second try then ends in a NullPointerException.', zh: 'Nacos 3.2.0 和 3.2.1 没有自带 OIDC 插件所需的 Caffeine，再次访问时变为 NullPointerException。'}
      remedy: {en: 'Put caffeine-3.1.8.jar into plugins/{if cluster} of each node{/} and restart, or update to a later version.', zh: '把 caffeine-3.1.8.jar 放入{if cluster}每个节点的{/} plugins/ 并重启，或升级到更新版本。'}
      see: https://github.com/alibaba/nacos/issues/14774
    source: {class: 'Nacos OIDC', versions: '>=3.2.0'}
    samples:
      - line: 'java.lang.NullPointerException: Cannot invoke "com.alibaba.nacos.plugin.auth.impl.oidc.authenticate.AuthorizationCodeHandler.buildAuthorizationUrl(String)" because "this.authHandler" is null'
  - id: reasons-config-login.oidc-state
    says: {en: 'the login by OIDC took too long or was answered by another node', zh: 'OIDC 登录超时，或由其他节点处理了回调'}
    reason: '^.*Invalid or expired state parameter'
    trouble:
      severity: notice
      title: {en: 'the login by OIDC took too long or was answered by another node', zh: 'OIDC 登录超时，或由其他节点处理了回调'}
      cause: {en: 'The answer of the identity provider came too late, an old page was opened again{if cluster}, or the nodes have different client secrets{/}.', zh: '身份提供方的回调过晚、重新打开了旧页面{if cluster}，或各节点的 client-secret 不一致{/}。'}
      remedy: {en: 'Open the console again and log in. {if cluster}If this continues, let {setting:oidc.client-secret} be the same on all nodes.{/}', zh: '重新打开控制台登录。{if cluster}若仍失败，确保所有节点的 {setting:oidc.client-secret} 一致。{/}'}
    source: {class: 'Nacos OIDC', versions: '>=3.2.0'}
    samples:
      - line: 'OIDC callback failed: Code: 403, Message: Invalid or expired state parameter.'
  - id: reasons-config-login.oidc-exchange
    says: {en: 'the identity provider refuses Nacos', zh: '身份提供方拒绝了 Nacos'}
    reason: '^.*Token exchange failed: (?<name>[^\"]{1,120})'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the identity provider refuses Nacos: {name}', zh: '身份提供方拒绝了 Nacos：{name}'}
      cause: {en: 'Client ID or secret is wrong, or the address of the console differs from the one registered there.', zh: 'client-id 或 client-secret 错误，或控制台地址与身份提供方登记的不一致。'}
      remedy: {en: '{if >=3}Compare {setting:oidc.client-id} and {setting:oidc.client-secret} with the provider, and register the redirect address http://CONSOLE:8080{path:oidc-callback} there.{/}', zh: '{if >=3}与身份提供方核对 {setting:oidc.client-id} 和 {setting:oidc.client-secret}，并在其中登记回调地址 http://控制台:8080{path:oidc-callback}。{/}'}
    source: {class: 'Nacos OIDC', versions: '>=3.2.0'}
    samples:
      - line: 'Token exchange failed: Invalid client or Invalid client credentials'
        fields: {name: 'Invalid client or Invalid client credentials'}
  - id: reasons-config-login.oidc-redirect
    says: {en: 'the identity provider does not know the address of this console', zh: '身份提供方未登记该控制台地址'}
    reason: '^.*(?:Invalid parameter: redirect_uri|redirect_uri_mismatch)'
    trouble:
      severity: warning
      title: {en: 'the identity provider does not know the address of this console', zh: '身份提供方未登记该控制台地址'}
      cause: {en: 'It sends people back only to addresses that are registered. Behind a proxy Nacos may name http:// or a port that nobody sees from outside.', zh: '它只允许跳转到已登记的地址。经过代理时，Nacos 可能给出 http:// 或外部不可见的端口。'}
      remedy: {en: '{if >=3}Register http(s)://CONSOLE{path:oidc-callback} for the client.{/} Let the proxy forward Host and X-Forwarded-Proto, and set server.forward-headers-strategy=native in Nacos.', zh: '{if >=3}为该客户端登记 http(s)://控制台{path:oidc-callback}。{/}代理需传递 Host 和 X-Forwarded-Proto，并在 Nacos 中设置 server.forward-headers-strategy=native。'}
      unless: [unattributed]
    source: {class: 'Keycloak', versions: 'all'}
    samples:
      - line: 'Invalid parameter: redirect_uri'
      - line: 'Error 400: redirect_uri_mismatch'
  - id: reasons-config-login.oidc-token-foreign
    says: {en: 'the token comes from another identity provider or was made for another program', zh: '令牌来自其他身份提供方，或签发给了其他程序'}
    reason: '^.*(?:Token issuer mismatch|Token signature verification failed|Token audience (?:mismatch|validation failed))'
    trouble:
      severity: warning
      title: {en: 'the token comes from another identity provider or was made for another program', zh: '令牌来自其他身份提供方，或签发给了其他程序'}
      cause: {en: '{setting:oidc.issuer-uri} or client-id is not what is in the token. Different internal and external host names are enough to cause this.', zh: '{setting:oidc.issuer-uri} 或 client-id 与令牌内容不一致，内外网使用不同域名也会导致该问题。'}
      remedy: {en: 'Open ISSUER/.well-known/openid-configuration and write "issuer" from there into issuer-uri, letter by letter{if cluster}, on all nodes{/}.', zh: '打开 ISSUER/.well-known/openid-configuration，把其中的 issuer 原样写入{if cluster}所有节点的{/} issuer-uri。'}
    source: {class: 'Nacos OIDC', versions: '>=3.2.0'}
    samples:
      - line: 'OIDC callback failed: Code: 403, Message: Token issuer mismatch.'
      - line: 'com.alibaba.nacos.plugin.auth.exception.AccessException: Token signature verification failed'
      - line: 'Token audience mismatch. Expected: nacos, Got: [account], azp: portal - Strict validation enabled, rejecting token.'
      - line: 'com.alibaba.nacos.plugin.auth.exception.AccessException: Token audience validation failed'
  - id: reasons-config-login.oidc-no-role
    says: {en: 'the identity provider names no role for the user', zh: '身份提供方没有返回用户角色'}
    reason: '^.*No roles found in JWT claims for user: (?<name>[^.\s]{1,100})'
    trouble:
      severity: notice
      title: {en: 'the identity provider names no role for {name}', zh: '身份提供方没有返回 {name} 的角色'}
      cause: {en: 'Nacos takes rights from the token, and there are none in it.', zh: 'Nacos 从令牌中读取角色，而令牌中没有。'}
      remedy: {en: 'Let the provider put the roles into the token, and name the field in {setting:oidc.roles-claim}. A user with the role in .admin-role (nacos_admin) is administrator.', zh: '让身份提供方在令牌中加入角色，并用 {setting:oidc.roles-claim} 指明字段。拥有 .admin-role（默认 nacos_admin）角色的用户为管理员。'}
    source: {class: 'Nacos OIDC', versions: '>=3.2.0'}
    samples:
      - line: 'No roles found in JWT claims for user: 7f3a-ops. Checked claim paths: roles, realm_access.roles'
        fields: {name: '7f3a-ops'}
  - id: reasons-config-login.oidc-secret-empty
    says: {en: 'the secret for the login by OIDC is not set', zh: '未设置 OIDC 登录的 client-secret'}
    reason: '^.*Client secret is required for state signing'
    trouble:
      severity: critical
      title: {en: 'the secret for the login by OIDC is not set', zh: '未设置 OIDC 登录的 client-secret'}
      cause: {en: 'Nacos needs it for each login, even if the provider does not.', zh: '即使身份提供方不要求，Nacos 每次登录也需要它。'}
      remedy: {en: 'Set {setting:oidc.client-secret}{if cluster} on all nodes{/} and restart.', zh: '{if cluster}在所有节点{/}设置 {setting:oidc.client-secret} 并重启。'}
    source: {class: 'Nacos OIDC', versions: '>=3.2.0'}
    samples:
      - line: 'java.lang.IllegalStateException: Client secret is required for state signing'
  - id: reasons-frames.tokens
    before: [reasons-frames.ldap]
    says: {en: 'Nacos cannot make login tokens: its secret key is missing or wrong', zh: '密钥缺失或格式错误，Nacos 无法生成登录令牌'}
    reason: '^.*\bat com\.alibaba\.nacos\.plugin\.auth\.impl\.(?:jwt\.NacosJwtParser|token\.impl\.JwtTokenManager|JwtTokenManager)\.(?:<init>|processProperties|initProperties)\('
    trouble:
      severity: critical
      topics: [nacos]
      wraps: true
      title: {en: 'Nacos failed while it set up login tokens, usually because its secret key is missing or wrong', zh: 'Nacos 初始化登录令牌时失败，通常是密钥缺失或格式错误'}
      cause: {en: 'The key has to be Base64 of at least 32 characters, and since 2.2.0.1 there is no default one.', zh: '密钥必须是至少 32 个字符的 Base64，且 2.2.0.1 起没有默认值。'}
      remedy: {en: 'openssl rand -base64 48 | tr -d ''\n'' makes one. Write it into {setting:token-key} (in containers NACOS_AUTH_TOKEN){if cluster}, the same on all nodes{/}.', zh: '用 openssl rand -base64 48 | tr -d ''\n'' 生成，写入{if cluster}所有节点的{/} {setting:token-key}（容器中为 NACOS_AUTH_TOKEN）。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'at com.alibaba.nacos.plugin.auth.impl.jwt.NacosJwtParser.<init>(NacosJwtParser.java:55)'
      - line: 'at com.alibaba.nacos.plugin.auth.impl.token.impl.JwtTokenManager.processProperties(JwtTokenManager.java:70)'
      - line: 'at com.alibaba.nacos.plugin.auth.impl.JwtTokenManager.initProperties(JwtTokenManager.java:70)'
  - id: reasons-frames.ldap
    says: {en: 'a request to the directory (LDAP) failed', zh: '访问目录服务（LDAP）失败'}
    reason: '^.*\bat (?:com\.sun\.jndi\.ldap|org\.springframework\.ldap)\.'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a request to the directory (LDAP) failed', zh: '访问目录服务（LDAP）失败'}
      cause: {en: 'It does not answer, refuses the login, or a {setting:ldap}.* setting is wrong.', zh: '目录服务没有响应、拒绝登录，或 {setting:ldap}.* 配置有误。'}
      remedy: {en: 'Look for "LDAP: error code" in the lines above: 49 is a wrong user or password, 32 a wrong base. Test by hand: ldapsearch -x -H ldap://ldap.example:389 -D USER-DN -W -b BASE-DN', zh: '在上方各行中查找 LDAP: error code：49 为用户名或密码错误，32 为根节点错误。手工测试：ldapsearch -x -H ldap://主机:389 -D 用户DN -W -b 根DN'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'at com.sun.jndi.ldap.LdapCtx.processReturnCode(LdapCtx.java:3154)'
      - line: 'at org.springframework.ldap.core.support.AbstractContextSource.createContext(AbstractContextSource.java:342)'
  - id: reasons-login.identity-missing
    before: [reasons-login.type-missing]
    says: {en: 'the settings by which servers know each other are missing', zh: '缺少节点间互相识别的配置'}
    reason: '^.*(?:Empty identity|NACOS_AUTH_IDENTITY_KEY must be set\W{0,8}$|NACOS_AUTH_IDENTITY_VALUE must be set\W{0,8}$)'
    trouble:
      severity: critical
      title: {en: 'the server identity settings are missing', zh: '缺少节点间互相识别的配置'}
      cause: {en: 'With authentication on, each server has to send a name and a value that all servers share. Since 2.2.1 they have no default.', zh: '开启鉴权后，节点之间要出示共同的标识键和值。2.2.1 起不再有默认值。'}
      remedy: {en: 'Set {setting:auth.server.identity.key} and {setting:auth.server.identity.value} in conf/application.properties (in containers NACOS_AUTH_IDENTITY_KEY and NACOS_AUTH_IDENTITY_VALUE){if cluster}, the same on all nodes{/}. Then start the node again.', zh: '在 conf/application.properties 中设置 {setting:auth.server.identity.key} 和 {setting:auth.server.identity.value}（容器中为 NACOS_AUTH_IDENTITY_KEY、NACOS_AUTH_IDENTITY_VALUE）{if cluster}，所有节点保持一致{/}，然后重新启动。'}
    source: {class: 'NacosServerAuthConfig', versions: '>=2.2.1'}
    samples:
      - line: 'Empty identity'
      - line: 'NACOS_AUTH_IDENTITY_KEY must be set'
      - line: 'NACOS_AUTH_IDENTITY_VALUE must be set'
      - line: 'com.alibaba.nacos.api.exception.runtime.NacosRuntimeException: errCode: 50002, errMsg: Empty identity, Please set `nacos.core.auth.server.identity.key` and `nacos.core.auth.server.identity.value`'
  - id: reasons-login.type-missing
    before: [reasons-login.identity-differs]
    says: {en: 'the kind of login is not set', zh: '未设置鉴权类型'}
    reason: '^.*Invalid auth type, Please set `nacos\.core\.auth\.system\.type`'
    trouble:
      severity: critical
      title: {en: 'the authentication type is not set', zh: '未设置鉴权类型'}
      cause: {en: 'Authentication is on, but {setting:auth-type} is empty.', zh: '已开启鉴权，但 {setting:auth-type} 为空。'}
      remedy: {en: 'Set {setting:auth-type}=nacos in conf/application.properties (ldap for a directory), then start the node again.', zh: '在 conf/application.properties 中设置 {setting:auth-type}=nacos（使用目录服务时为 ldap），然后重新启动。'}
    source: {class: 'NacosServerAuthConfig', versions: '>=2.2.1'}
    samples:
      - line: 'errCode: 50001, errMsg: Invalid auth type, Please set `nacos.core.auth.system.type`, detail: see the manual'
  - id: reasons-login.identity-differs
    before: [reasons-login.token-foreign]
    says: {en: 'the server identity is not set, or a request did not have the right one', zh: '未设置服务端身份，或请求没有正确的服务端身份'}
    reason: '^.*(?:Invalid server identity key or value|Invalid server identity\W{0,8}$|server identity key or value\W{0,8}$)'
    trouble:
      severity: warning
      title: {en: 'the server identity is not set, or a request did not have the right one', zh: '未设置服务端身份，或请求没有正确的服务端身份'}
      cause: {en: '{setting:auth.server.identity.key} or .value is empty{if cluster}, or differs between the nodes{/}. Since 2.2.1 they have no default.', zh: '{setting:auth.server.identity.key} 或 .value 为空{if cluster}，或各节点不一致{/}。自 2.2.1 起它们没有默认值。'}
      remedy: {en: 'Set {setting:auth.server.identity.key} and {setting:auth.server.identity.value}{if cluster} to the same values on all nodes{/} (3.x: on the console, too), then restart{if cluster} them one after the other{/}.', zh: '在{if cluster}所有节点{/}{if standalone}服务端{/}（3.x 还包括控制台）上把 {setting:auth.server.identity.key} 和 {setting:auth.server.identity.value} 设为相同的值，然后{if cluster}逐个{/}重启。'}
    source: {class: 'AuthFilter, RemoteRequestAuthFilter', versions: '>=1.4.1'}
    samples:
      - line: 'Invalid server identity'
      - line: 'server identity key or value'
      - line: 'com.alibaba.nacos.api.exception.NacosException: Invalid server identity key or value, Please make sure set `nacos.core.auth.server.identity.key`'
  - id: reasons-login.failed-inside
    says: {en: 'the server had an internal error during a login, and its answer does not say which', zh: '服务端处理登录时内部出错，应答中没有说明原因'}
    reason: '^.*"status": ?500,.{0,80}"message": ?"(?:No message available)?", ?"path": ?"[\w/]{0,40}/v[13]/auth/[a-z/]{0,6}login"'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the server had an internal error during a login, and its answer does not say which', zh: '服务端处理登录时内部出错，应答中没有说明原因'}
      cause: {en: 'The server has no valid secret key for its tokens, or cannot read the table users.', zh: '服务端没有有效的令牌密钥，或无法读取 users 表。'}
      remedy: {en: 'Read the exception in logs/nacos.log of the server at that time. If it names JwtTokenManager, set {setting:token-key} (in containers NACOS_AUTH_TOKEN) {if cluster}on all nodes to the same{/}{if standalone}to the{/} output of "openssl rand -base64 32", and restart. If it names SQL, check the database.', zh: '查看服务端 logs/nacos.log 中同一时刻的异常。若其中有 JwtTokenManager，把{if cluster}所有节点的{/} {setting:token-key}（容器中为 NACOS_AUTH_TOKEN）设为{if cluster}同一个{/} openssl rand -base64 32 的输出并重启。若与 SQL 有关，请检查数据库。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: '{"status":500,"error":"Internal Server Error","message":"No message available","path":"/nacos/v1/auth/users/login"}'
      - line: '{"status":500,"error":"Internal Server Error","message":"","path":"/v3/auth/user/login"}'
  - id: reasons-login.token-foreign
    before: [reasons-login.token-invalid]
    says: {en: 'a login token was signed with another secret key', zh: '登录令牌由另一个密钥签发'}
    reason: '^.*(?:JWT signature does not match locally computed signature|ErrMsg: ?Invalid signature|(?:Access|Nacos)Exception: Invalid signature|msg=Invalid signature)'
    trouble:
      severity: warning
      unless: [application]
      title: {en: 'a login token was signed with another secret key', zh: '登录令牌由另一个密钥签发'}
      cause: {en: '{if cluster}The nodes have different secret keys, so one node refuses the login that another one granted.{/}{if standalone}The token is from another Nacos, or the secret key has changed.{/}', zh: '{if cluster}各节点的密钥不同，一个节点签发的令牌会被另一个节点拒绝。{/}{if standalone}令牌来自另一个 Nacos，或密钥已被修改。{/}'}
      remedy: {en: '{if cluster}Set {setting:token-key} (in containers NACOS_AUTH_TOKEN) to the same key on all nodes and restart them.{/}{if standalone}Let the client log in again.{/} Clients log in again by themselves.', zh: '{if cluster}在所有节点上把 {setting:token-key}（容器中为 NACOS_AUTH_TOKEN）设为同一个密钥并重启。{/}{if standalone}请让客户端重新登录。{/}客户端会自动重新登录。'}
    source: {class: 'NacosJwtParser, JJWT', versions: 'all'}
    samples:
      - line: 'NacosException: Invalid signature'
      - line: 'io.jsonwebtoken.security.SignatureException: JWT signature does not match locally computed signature. JWT validity cannot be asserted and should not be trusted.'
      - line: 'ErrCode:403, ErrMsg:Invalid signature'
      - line: 'com.alibaba.nacos.plugin.auth.exception.AccessException: Invalid signature'
      - line: 'server error: no right. http error, code=403,msg=Invalid signature'
  - id: reasons-login.token-expired
    aliases: [reasons-config-login.token-old]
    before: [reasons-login.session-unknown]
    says: {en: 'a login token has expired', zh: '登录令牌已过期'}
    reason: '^.*(?:[Tt]oken expired!|[Cc]ode\W{0,8}403\b.{0,60}[Tt]oken expired|ExpiredJwtException|403\W{3}.{0,40}token expired|(?:Access|Nacos)Exception: (?:Code: \d{3}, Message: )?expired token)'
    trouble:
      severity: notice
      title: {en: 'a login token has expired', zh: '登录令牌已过期'}
      cause: {en: 'Clients should renew their token in time. If it still expires, usually the renewal failed, the client was paused, clocks differ, or a program keeps an old token.', zh: '客户端本应按时更新令牌。仍然过期通常是续期失败、客户端停顿、时钟不一致，或程序缓存了旧令牌。'}
      remedy: {en: 'Log in again, or restart the application. If it happens again, upgrade its Nacos client, compare the clocks, and see {setting:token-lifetime} (18,000 by default).', zh: '重新登录或重启应用。若反复出现，请升级 Nacos 客户端，核对各机器时钟，并检查 {setting:token-lifetime}（默认 18000）。'}
    source: {class: 'JwtTokenManager', versions: 'all'}
    samples:
      - line: '403 ... token expired'
      - line: 'com.alibaba.nacos.plugin.auth.exception.AccessException: token expired!'
      - line: 'io.jsonwebtoken.ExpiredJwtException: JWT expired 4711 milliseconds ago'
      - line: 'code=403 msg=token expired'
      - line: 'NacosException: expired token'
      - line: 'com.alibaba.nacos.plugin.auth.exception.AccessException: Code: 401, Message: expired token.'
      - line: 'com.alibaba.nacos.plugin.auth.exception.AccessException: expired token'
  - id: reasons-login.session-unknown
    says: {en: 'the server does not know who sent the request', zh: '服务端无法识别请求者'}
    reason: '^.*session expired!'
    trouble:
      severity: notice
      title: {en: 'the server does not know who sent the request', zh: '服务端无法识别请求者'}
      cause: {en: 'The login has expired, or it did not come along when a console or a load balancer passed the request on.', zh: '登录已过期，或控制台、负载均衡转发请求时没有带上登录信息。'}
      remedy: {en: 'Log in again. If that does not help, do it at one node directly; with a separate 3.x console use the API of the server, or upgrade both.', zh: '请重新登录。若无效，请直接在某个节点上操作；独立部署的 3.x 控制台可改用服务端 API，或同时升级两者。'}
      unless: [thrown]
    source: {class: 'UserController', versions: 'all'}
    samples:
      - line: 'status=401: session expired!'
  - id: reasons-login.token-invalid
    before: [reasons-login.console-no-user]
    says: {en: 'the server does not understand the login token', zh: '服务端无法识别登录令牌'}
    reason: '^.*(?:[Tt]oken invalid!|[Cc]ode\W{0,8}403\b.{0,60}[Tt]oken invalid|AccessToken is invalid|invalid token, username is empty|403\W{3}.{0,40}token invalid)'
    trouble:
      severity: warning
      title: {en: 'the server does not understand the login token', zh: '服务端无法识别登录令牌'}
      cause: {en: 'The token was made by a server with another secret key, or a program sends something else instead of a token.', zh: '令牌由使用其他密钥的服务端签发，或程序发送了别的内容。'}
      remedy: {en: '{if cluster}Use the same {setting:token-key} on all nodes, and let{/}{if standalone}Let{/} the client log in with username and password. If the keys are the same, restart the client so that it gets a new token, and check that it logs in to the same cluster that it then calls.', zh: '{if cluster}所有节点使用相同的 {setting:token-key}，并{/}让客户端用用户名和密码登录。若密钥已一致，重启客户端以获取新令牌，并确认它登录的集群与随后访问的是同一个。'}
    source: {class: 'JwtTokenManager', versions: 'all'}
    samples:
      - line: '403 ... token invalid'
      - line: 'com.alibaba.nacos.plugin.auth.exception.AccessException: token invalid!'
      - line: 'ErrCode:403, ErrMsg:AccessToken is invalid!'
      - line: 'AccessException: invalid token, username is empty'
      - line: 'code=403,msg=token invalid'
  - id: reasons-login.console-no-user
    before: [reasons-login.user-unknown]
    says: {en: 'Nacos refuses a request that carries no valid login', zh: 'Nacos 拒绝了没有有效登录信息的请求'}
    reason: '^.*"message": ?"access denied".{0,40}Code: 401, Message: User not found!'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos refuses a request that carries no valid login', zh: 'Nacos 拒绝了没有有效登录信息的请求'}
      cause: {en: 'This is the answer of the HTTP API of 3.x, which the console uses too. The request had no token, or username or password are wrong.', zh: '这是 3.x HTTP 接口（控制台也使用）的响应：请求没有带令牌，或用户名、密码有误。'}
      remedy: {en: 'In the console, log out, reload the page and log in again. If only one page fails, suspect a bug in the console: use the old console if this version offers it, or update Nacos. In a script, log in at {path:login} and send the accessToken with each request. In an application, set the username and password of its Nacos client.', zh: '控制台中请退出、刷新页面后重新登录。若只有某个页面失败，可能是控制台的缺陷：该版本若提供旧版控制台可先切换过去，或升级 Nacos。脚本请先调用 {path:login}，并在每个请求中带上 accessToken。应用请为 Nacos 客户端设置用户名和密码。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"message":"access denied","data":"Code: 401, Message: User not found!"}'

  - id: reasons-login.user-unknown
    before: [reasons-login.bad-credentials, reasons-others.login-refused]
    says: {en: 'Nacos refuses username or password', zh: 'Nacos 拒绝了用户名或密码'}
    reason: '^.*(?:[Uu]ser not found!|[Uu]nknown user!|[Cc]ode\W{0,8}403\b.{0,60}(?:[Uu]ser not found|[Uu]nknown user)|^ {0,8}user not found$|^ {0,8}unknown user$|403\W{3}.{0,40}unknown user|403\W{3}.{0,40}user not found)'
    trouble:
      severity: warning
      topics: [nacos]
      group: user-unknown
      follows: [reasons-java.login-host-unknown, reasons-java.login-server-error, reasons-java.login-slow, reasons-java.login-unreached,
        reasons-java.cross-login]
      title: {en: 'Nacos refuses username or password', zh: 'Nacos 拒绝了用户名或密码'}
      cause: {en: 'The client sends no login or a wrong one: its settings are not loaded, a placeholder is not filled in, or special characters are not escaped. Or the server has no such user. Its login request may also have failed; that goes to the main port, over plain HTTP unless the client is set up for HTTPS.', zh: '客户端没有带账号或账号有误：配置未加载、占位符未替换，或特殊字符没有转义；或者服务端没有该用户。也可能是登录请求本身失败了；登录走主端口，未配置 HTTPS 时使用 HTTP。'}
      remedy: {en: 'Give the client a username and password that work in the console (Spring Cloud: spring.cloud.nacos.username and .password). If the console refuses them too, the server may lack that user. A new server of 2.4 or later has none until you set the admin password in the console; after a move to a new database, look at the tables users and roles. Every other client in the program needs them too: Seata (below both registry.nacos and config.nacos), Dubbo, Sentinel, and a ConfigService or NamingService that your code creates. If all have them, check that they are really loaded, and look for an earlier login error in the log of the client.', zh: '为客户端配置能登录控制台的用户名和密码（Spring Cloud：spring.cloud.nacos.username 和 .password）。若控制台也无法登录，服务端可能没有该用户：2.4 起的新服务端需先在控制台设置管理员密码；换过数据库时请检查 users 和 roles 表。程序中的其他客户端也要各自配置：Seata（registry.nacos 和 config.nacos 下都要）、Dubbo、Sentinel，以及代码中自行创建的 ConfigService 或 NamingService。若都已配置，确认它们确实生效，并在客户端日志中查找更早的登录错误。'}
      unless: [thrown]
      see: https://github.com/alibaba/nacos/issues/13573
    source: {class: 'AbstractAuthenticationManager, NacosAuthManager', versions: 'all'}
    samples:
      - line: '403 ... unknown user'
      - line: '403 ... user not found'
      - line: 'com.alibaba.nacos.plugin.auth.exception.AccessException: User not found! Please check user exist or password is right!'
      - line: 'http error, code=403,msg=user not found!,dataId=orders.yaml'
      - line: 'ErrCode:403, ErrMsg:unknown user!'
      - line: 'caused: unknown user!'
      - line: 'http error code=403 msg=user not found'
      - line: 'code: 403, msg: unknown user'
      - line: 'user not found'
      - line: 'unknown user'
  - id: reasons-login.bad-credentials
    before: [reasons-login.not-allowed]
    says: {en: 'a login was refused: the name or the password is wrong', zh: '登录被拒绝：用户名或密码错误'}
    reason: '^.*Bad credentials'
    trouble:
      severity: warning
      group: password-wrong
      title: {en: 'a login was refused: the name or the password is wrong', zh: '登录被拒绝：用户名或密码错误'}
      cause: {en: 'Spring Security writes this, in Nacos as well as in any application with a login of its own.', zh: '这是 Spring Security 的提示，Nacos 和任何自带登录功能的应用都可能输出。'}
      remedy: {en: 'If Nacos answered this, give the client a username and password that work in the console (Spring Cloud: spring.cloud.nacos.username and .password). Otherwise check the user, or the OAuth client and its secret, in the application.', zh: '若是 Nacos 的响应，请给客户端配置能登录控制台的用户名和密码（Spring Cloud：spring.cloud.nacos.username 与 .password）。否则请检查应用自己的用户，或 OAuth 客户端及其密钥。'}
    source: {class: 'Spring Security', versions: 'all'}
    samples:
      - line: 'org.springframework.security.authentication.BadCredentialsException: Bad credentials'
  - id: reasons-login.not-allowed
    before: [reasons-login.any-403, reasons.forbidden]
    says: {en: 'Nacos does not allow this request, usually because the user lacks a permission', zh: 'Nacos 不允许该请求，通常是用户缺少权限'}
    reason: '^.*(?:[Aa]uthorization failed!|[Cc]ode\W{0,8}403\b.{0,20}[Mm]sg\W{1,8}authorization failed|403\W{3}.{0,40}authorization failed)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos does not allow this request, usually because the user lacks a permission', zh: 'Nacos 不允许该请求，通常是用户缺少权限'}
      cause: {en: 'The role has no permission for the namespace, or the client sends no login. Nacos gives the same answer to a change of password when it does not know who asks.', zh: '角色没有该命名空间的权限，或客户端没有发送登录信息。修改密码时若 Nacos 无法确认请求者，也会给出同样的响应。'}
      remedy: {en: 'For a client: give the role of its user read and write permission for the namespace (by its id), and check that it sets username, password and that namespace. For a change of password in the console: log in at one node directly, without the load balancer, as that user or as administrator; 2.1 keeps this login on one node only.', zh: '客户端：给其用户的角色授予该命名空间（按 ID）的读写权限，并确认客户端设置了用户名、密码和该命名空间。若是在控制台改密时出现，请绕过负载均衡，以本人或管理员身份直接登录某个节点；2.1 只在单个节点上保存该登录状态。'}
      unless: [thrown]
      see: https://github.com/nacos-group/nacos-sdk-python/issues/177
    source: {class: 'NacosAuthPluginService, nacos-sdk-python', versions: 'all'}
    samples:
      - line: '403 ... authorization failed'
      - line: 'ErrCode:403, ErrMsg:authorization failed!'
      - line: 'AccessException: authorization failed!'
      - line: 'ErrCode:403, ErrMsg:authorization failed'
      - line: 'Failed to put MetadataIdentifier@52c1 to nacos {}, cause: ErrCode:403, ErrMsg:authorization failed'
  - id: reasons-login.any-403
    says: {en: 'Nacos refused the request of the client (403)', zh: 'Nacos 拒绝了客户端的请求（403）'}
    reason: '^.*(?<!ORA-01031: )[Ii]nsufficient privilege\b'
    trouble:
      severity: warning
      topics: [nacos]
      follows: [client-common.login-failed, reasons-java.login-host-unknown, reasons-java.login-server-error, reasons-java.login-slow,
        reasons-java.login-unreached, reasons-java.cross-login, reasons-login.identity-missing, reasons-login.type-missing,
        reasons-login.identity-differs, reasons-login.failed-inside, reasons-login.token-foreign, reasons-login.token-expired,
        reasons-login.session-unknown, reasons-login.token-invalid, reasons-login.console-no-user, reasons-login.user-unknown,
        reasons-login.bad-credentials, reasons-login.not-allowed, reasons-login.any-403, reasons-login.ldap]
      title: {en: 'Nacos refused the request of the client (403)', zh: 'Nacos 拒绝了客户端的请求（403）'}
      cause: {en: 'The client prints this for every 403. It may send no login (nacos-sdk-python before 0.1.16 leaves it out of some requests), the login may be wrong, or the role may lack permission for the namespace.', zh: '客户端对所有 403 都输出这句话。可能是没有携带登录信息（0.1.16 之前的 nacos-sdk-python 在部分请求中不携带）、账号密码有误，或角色没有该命名空间的权限。'}
      remedy: {en: 'Give the client a username and password that work in the console. In Python use nacos-sdk-python 0.1.16 or later: older versions do not always send them. If it still fails, give the role of the user read and write permission for the namespace.', zh: '为客户端配置能登录控制台的用户名和密码。Python 请使用 nacos-sdk-python 0.1.16 及以上版本，旧版本不一定会发送账号。若仍失败，给该用户的角色授予命名空间的读写权限。'}
      unless: [thrown]
      see: https://github.com/nacos-group/nacos-sdk-python/issues/141
    source: {class: 'nacos-sdk-python, nacos-sdk-go', versions: 'all'}
    samples:
      - line: 'nacos.exception.NacosException: Insufficient privilege.'
      - line: '[client.Publish] insufficient privilege'
    refuses:
      - 'Insufficient privileges to complete the operation'
  - id: reasons-login.ldap
    says: {en: 'the directory (LDAP) refuses the login', zh: '目录服务（LDAP）拒绝登录'}
    reason: '^.*(?:LDAP login failed|LDAP: error code (?:\d{1,5}))'
    trouble:
      severity: warning
      wraps: true
      unless: [application]
      title: {en: 'the directory (LDAP) refuses the login', zh: '目录服务（LDAP）拒绝登录'}
      cause: {en: 'The username, the password or a name in the settings is wrong: code 49 means wrong password, 32 that the entry does not exist.', zh: '用户、密码或配置的目录名称有误：错误码 49 表示密码错误，32 表示条目不存在。'}
      remedy: {en: 'Check the address, base DN, user DN, password and filter prefix in {setting:ldap}.* with the ldapsearch command.', zh: '用 ldapsearch 命令核对 {setting:ldap}.* 中的地址、Base DN、用户 DN、密码和过滤前缀。'}
    source: {class: 'LdapAuthPluginService', versions: '>=2.0.0'}
    samples:
      - line: 'com.alibaba.nacos.plugin.auth.exception.AccessException: LDAP login failed.'
      - line: 'javax.naming.AuthenticationException: [LDAP: error code 49 - Invalid Credentials]'
  - id: reasons-others.token-signature
    before: [reasons-others.refused]
    says: {en: 'the server refuses the login token of the client: it was signed with another key', zh: '客户端的登录令牌由另一个密钥签发，被服务端拒绝'}
    reason: '^.*\bmessage\W{1,5}Invalid signature(?! file)'
    trouble:
      severity: warning
      title: {en: 'the server refuses the login token of the client: it was signed with another key', zh: '客户端的登录令牌由另一个密钥签发，被服务端拒绝'}
      cause: {en: 'The login itself worked. {if cluster}The nodes have different secret keys, the{/}{if standalone}The{/} key was changed since the login, or the token is from another {if cluster}cluster{/}{if standalone}Nacos{/}.', zh: '登录本身是成功的。{if cluster}各节点的密钥不同、{/}登录之后密钥被修改过，或令牌来自另一个{if cluster}集群{/}{if standalone} Nacos{/}。'}
      remedy: {en: '{if cluster}Compare {setting:token-key} (in containers NACOS_AUTH_TOKEN) on all nodes, and make it the same.{/} Then restart the client, so that it logs in again. If the keys were the same, check that all its addresses lead to one cluster.', zh: '{if cluster}核对所有节点的 {setting:token-key}（容器中为 NACOS_AUTH_TOKEN）并改为一致，然后{/}重启客户端使其重新登录。若密钥本就一致，确认客户端的所有地址都指向同一个集群。'}
    source: {class: 'NacosSignatureAlgorithm', versions: 'all'}
    samples:
      - line: 'ConfigQueryRequest request received fail response, error code: 403, result code: 500, message: [Invalid signature]'
  - id: reasons-server.oidc-endpoint
    says: {en: 'the login by OIDC lacks a setting', zh: 'OIDC 登录缺少配置'}
    reason: '^.*Authorization endpoint not configured'
    trouble:
      severity: warning
      title: {en: 'the login by OIDC lacks a setting', zh: 'OIDC 登录缺少配置'}
      cause: {en: 'Nacos takes the address of the login page from the discovery document of the issuer, and could not read it.', zh: 'Nacos 从 issuer 的发现文档获取登录页地址，但未能读取该文档。'}
      remedy: {en: 'Check {setting:oidc.issuer-uri}, and that this node can fetch ISSUER/.well-known/openid-configuration. Look for earlier "OIDC Discovery" errors in its log.', zh: '检查 {setting:oidc.issuer-uri}，确认本节点能访问 ISSUER/.well-known/openid-configuration，并在日志中查找更早的 OIDC Discovery 错误。'}
      see: https://github.com/alibaba/nacos/issues/14777
    source: {class: 'AuthorizationCodeHandler', versions: '>=3.2.0'}
    samples:
      - line: 'com.alibaba.nacos.plugin.auth.exception.AccessException: Authorization endpoint not configured'
  - id: reasons-server.ldap-referral
    says: {en: 'the directory (LDAP) sends Nacos on to other servers, so the login fails', zh: 'LDAP 返回了转介（referral），导致登录失败'}
    reason: '^.*Unprocessed Continuation Reference'
    trouble:
      severity: warning
      topics: [nacos]
      unless: [unattributed]
      title: {en: 'the directory (LDAP) refers Nacos to other servers, so the login fails', zh: 'LDAP 返回了转介（referral），导致登录失败'}
      cause: {en: 'Active Directory does so when the search begins at the root of the domain.', zh: '从域的根开始搜索时，Active Directory 会返回转介。'}
      remedy: {en: 'Set {setting:ldap.ignore.partial.result.exception}=true (2.2.1 and later), or use port 3268 in {setting:ldap.url}.', zh: '设置 {setting:ldap.ignore.partial.result.exception}=true（2.2.1 及以后），或在 {setting:ldap.url} 中使用 3268 端口。'}
      see: https://github.com/alibaba/nacos/issues/9862
    source: {class: 'LdapAuthenticationManager', versions: '>=2.0.0'}
    samples:
      - line: 'javax.naming.PartialResultException: Unprocessed Continuation Reference(s); remaining name ''/'''
  - id: reasons-server.ldap-unreachable
    says: {en: 'the directory (LDAP) does not answer', zh: 'LDAP 服务没有响应'}
    reason: '^.*(?:javax\.naming\.CommunicationException: |LDAP response read timed out)'
    trouble:
      severity: warning
      unless: [application]
      title: {en: 'the directory (LDAP) does not answer', zh: 'LDAP 服务没有响应'}
      cause: {en: 'Nacos cannot reach the address in {setting:ldap.url}, so nobody can log in with LDAP.', zh: 'Nacos 无法访问 {setting:ldap.url} 中的地址，因此无法通过 LDAP 登录。'}
      remedy: {en: 'Try from the host of Nacos: nc -vz HOST 389 (636 for ldaps). {setting:ldap.timeout} is in milliseconds.', zh: '在 Nacos 所在主机测试 nc -vz HOST 389（ldaps 为 636）。{setting:ldap.timeout} 的单位为毫秒。'}
    source: {class: 'LdapAuthenticationManager', versions: '>=2.0.0'}
    samples:
      - line: 'javax.naming.CommunicationException: 10.0.0.9:389 [Root exception is a]'
      - line: 'javax.naming.NamingException: LDAP response read timed out, timeout used:5000ms.'
  - id: reasons-server.token-not-signed
    before: [reasons-server.token-key-unset]
    says: {en: 'this Java cannot sign login tokens, so nobody can log in', zh: '该 Java 无法签发登录令牌，因此无法登录'}
    reason: '^.*Invalid key: javax\.crypto\.spec\.SecretKeySpec'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'this Java cannot sign login tokens, so nobody can log in', zh: '该 Java 无法签发登录令牌，因此无法登录'}
      cause: {en: 'Username and password are right. Java does not find its library for encryption, which the start script looks for in JAVA_HOME, or this build of Java has no suitable one.', zh: '用户名和密码没有问题。Java 找不到加密库（启动脚本在 JAVA_HOME 下查找），或该 Java 发行版的加密库不兼容。'}
      remedy: {en: 'Check that JAVA_HOME names a JDK 8 with jre/lib/ext/sunjce_provider.jar. If it does, try the JDK of another maker. Then restart the node.', zh: '确认 JAVA_HOME 指向含有 jre/lib/ext/sunjce_provider.jar 的 JDK 8；若已如此，换用其他厂商的 JDK，然后重启节点。'}
      see: https://github.com/alibaba/nacos/issues/12096
    source: {class: 'NacosSignatureAlgorithm', versions: '>=2.2.1'}
    samples:
      - line: 'caused: Invalid key: javax.crypto.spec.SecretKeySpec@fa77;'
  - id: reasons-server.token-key-unset
    says: {en: 'the server has no key to sign login tokens with', zh: '服务端没有用于签发登录令牌的密钥'}
    reason: '^.*Please config `nacos\.core\.auth\.plugin\.nacos\.token\.secret\.key`'
    trouble:
      severity: critical
      title: {en: 'the server has no key to sign login tokens with', zh: '服务端没有用于签发登录令牌的密钥'}
      cause: {en: '{setting:token-key} is empty. Since 2.2.0.1 it has no default.', zh: '{setting:token-key} 为空。2.2.0.1 起不再有默认值。'}
      remedy: {en: 'Make a key: openssl rand -base64 32. Set it{if cluster} on all nodes{/} (in containers NACOS_AUTH_TOKEN) and restart{if cluster} them{/}.', zh: '用 openssl rand -base64 32 生成密钥，{if cluster}在所有节点上{/}设置（容器中为 NACOS_AUTH_TOKEN）并重启。'}
    source: {class: 'JwtTokenManager', versions: '>=2.2.3'}
    samples:
      - line: 'errCode: 400, errMsg: Please config `nacos.core.auth.plugin.nacos.token.secret.key`, detail see the manual'
  - id: reasons-server.user-twice
    says: {en: 'the console sends the user name twice and does not change the password', zh: '控制台重复发送了用户名，密码未能修改'}
    reason: '^.*user (?<name>[\w.@-]{1,64}), ?(?P=name) not exist'
    trouble:
      severity: warning
      title: {en: 'the console sends the user name twice and does not change the password', zh: '控制台重复发送了用户名，密码未能修改'}
      cause: {en: 'This is a bug in the console of 1.4.3 and 2.0.4. The user {name} exists.', zh: '这是 1.4.3 和 2.0.4 控制台的缺陷，用户 {name} 是存在的。'}
      remedy: {en: '{if <3}Update to the latest 2.x{if <1.4.4}, or to 1.4.4{/}.{/} {if <3}Until then: curl -X PUT "http://HOST:8848{path:user}?accessToken=***" -d "username={name}&newPassword=***"{/}', zh: '{if <3}升级到最新的 2.x{if <1.4.4} 或 1.4.4{/}。{/}{if <3}临时办法：curl -X PUT "http://HOST:8848{path:user}?accessToken=***" -d "username={name}&newPassword=***"{/}'}
      see: https://github.com/alibaba/nacos/issues/7750
    source: {class: 'UserController', versions: '1.4.3–2.0.4'}
    samples:
      - line: 'caused: user nacos,nacos not exist!;'
        fields: {name: 'nacos'}
  - id: reasons-server.first-password-set
    says: {en: 'the first password of Nacos was set already', zh: 'Nacos 的初始密码已设置过'}
    reason: '^.*have admin user cannot use it'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'the first password of Nacos was set already', zh: 'Nacos 的初始密码已设置过'}
      cause: {en: 'The password can be set only once, while there is no administrator.', zh: '只有在没有管理员时才能设置一次。'}
      remedy: {en: 'Log in with it.', zh: '使用该密码登录。'}
      last-resort: {risk: data, en: 'if it is lost, delete that user from the tables users and roles, restart {if cluster}the nodes{/}{if standalone}Nacos{/} and set a new one in the console.', zh: '若已遗忘，在 users 和 roles 表中删除该用户，重启节点后在控制台重新设置。'}
    source: {class: 'UserController', versions: '>=2.4.0'}
    samples:
      - line: '{"code":409,"message":"have admin user cannot use it"}'
  - id: reasons-usual-java.user-not-found
    says: {en: 'Nacos answers "user not found": the login is missing or wrong', zh: 'Nacos 返回 user not found：没有登录或账号有误'}
    reason: '^.*(?:(?:报错|提示|返回) ?[:"]? ?user not found|\buser not found ?(?:错误|的|怎么))'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'Nacos answers "user not found": the login is missing or wrong', zh: 'Nacos 返回 user not found：没有登录或账号有误'}
      cause: {en: 'Nacos says this for a request without a login and for a wrong password, too. A client that has a username logs in even if authentication is off.', zh: '请求未携带登录信息或密码错误时，Nacos 也会这样提示。只要客户端配置了用户名，即使未开启鉴权它也会去登录。'}
      remedy: {en: 'Give the client a username and password that work in the console (Spring Cloud: spring.cloud.nacos.username and .password, for both config and discovery). If authentication should be off, remove them from the client, and check {setting:auth.enabled}{if cluster} on every node{/}.', zh: '为客户端配置能登录控制台的用户名和密码（Spring Cloud：spring.cloud.nacos.username 和 .password，config 与 discovery 都要生效）。若不打算开启鉴权，从客户端删除这两项，并检查{if cluster}每个节点的{/} {setting:auth.enabled}。'}
      unless: [thrown]
    source: {class: 'AbstractAuthenticationManager', versions: 'all'}
    samples:
      - line: '注册时报错 user not found'
      - line: '登录接口返回 user not found'
      - line: '遇到 user not found 错误'
      - line: 'user not found 的原因'
      - line: 'user not found 怎么办'
      - line: '订单服务启动时提示 user not found'
    refuses:
      - 'com.shop.LoginException: user not found: 42'
  - id: reasons.token-key
    before: [reasons.java-too-old]
    says: {en: 'the secret key of the login tokens is too short or not Base64', zh: '登录令牌的密钥过短或不是 Base64'}
    reason: '^.*(?:must great than or equal 32 bytes|the length of secret key|key byte array is \d{1,9} bits|key byte array\W{3}.{0,40}not secure enough|WeakKeyException\W{0,8}$|NACOS_AUTH_TOKEN must be set\W{0,8}$|env NACOS_AUTH_TOKEN\W{3}.{0,40}Base64 String)'
    trouble:
      severity: critical
      title: {en: 'the secret key of the login tokens is too short or not Base64', zh: '登录令牌的密钥过短或不是 Base64'}
      cause: {en: 'Since 2.2.0.1 Nacos has no default key. It needs one of its own, and some versions need it even with authentication off.', zh: '2.2.0.1 起 Nacos 不再提供默认密钥，必须自行配置；部分版本即使未开启鉴权也需要。'}
      remedy: {en: 'Make a key of at least 32 bytes in Base64: openssl rand -base64 32. Write it into {setting:token-key} (in containers NACOS_AUTH_TOKEN){if cluster}, the same on all nodes{/}. Set the server identity with it, or the next start may fail over that: {setting:auth.server.identity.key} and .value (NACOS_AUTH_IDENTITY_KEY and NACOS_AUTH_IDENTITY_VALUE).', zh: '用 openssl rand -base64 32 生成至少 32 字节并经 Base64 编码的密钥。{if cluster}在所有节点上{/}把它写入 {setting:token-key}（容器中为 NACOS_AUTH_TOKEN）。同时设置服务端标识，否则下次启动可能因它失败：{setting:auth.server.identity.key} 和 .value（NACOS_AUTH_IDENTITY_KEY 和 NACOS_AUTH_IDENTITY_VALUE）。'}
      unless: [unattributed]
    source: {class: 'JwtTokenManager', versions: '>=2.1.2'}
    samples:
      - line: 'secret key must great than or equal 32 bytes'
      - line: 'the length of secret key'
      - line: 'key byte array is 3 bits'
      - line: 'key byte array ... not secure enough'
      - line: 'WeakKeyException'
      - line: 'NACOS_AUTH_TOKEN must be set'
      - line: 'env NACOS_AUTH_TOKEN ... Base64 String'
      - line: 'java.lang.IllegalArgumentException: the length of secret key must great than or equal 32 bytes; And the secret key  must be encoded by base64.'
      - line: 'io.jsonwebtoken.security.WeakKeyException: The specified key byte array is 96 bits which is not secure enough for any JWT HMAC-SHA algorithm.'
      - line: 'the length of must great than or equal 32 bytes; And the secret key must be encoded by base64'
  - id: reasons.forbidden
    says: {en: 'the server refuses the client: it has no valid login', zh: '服务端拒绝了客户端：没有有效的登录'}
    reason: '^.*(?:ErrCode: ?403|errCode: ?403|http error,? code ?= ?403|HTTP Error 403|"status":403.{0,300}"path":"/nacos)'
    trouble:
      severity: warning
      follows: [client-common.login-failed, reasons-java.login-host-unknown, reasons-java.login-server-error, reasons-java.login-slow,
        reasons-java.login-unreached, reasons-java.cross-login, reasons-login.identity-missing, reasons-login.type-missing,
        reasons-login.identity-differs, reasons-login.failed-inside, reasons-login.token-foreign, reasons-login.token-expired,
        reasons-login.session-unknown, reasons-login.token-invalid, reasons-login.console-no-user, reasons-login.user-unknown,
        reasons-login.bad-credentials, reasons-login.not-allowed, reasons-login.any-403, reasons-login.ldap]
      title: {en: 'the server refuses the client (403)', zh: '服务端拒绝了客户端（403）'}
      cause: {en: 'The client sends no login or a wrong one. The user may also lack permission for the namespace, the token may have expired, or a proxy may have answered.', zh: '客户端没有配置账号或账号有误；也可能是用户没有该命名空间的权限、token 已过期，或 403 来自代理。'}
      remedy: {en: 'Set a username and password that work in the console (in Spring Cloud spring.cloud.nacos.username and .password; other clients have their own settings). If they are set, check that the user may read and write the namespace. If it begins only after hours, the token expired: upgrade the client{if cluster}, and give all nodes the same token key and lifetime{/}.', zh: '配置能登录控制台的用户名和密码（Spring Cloud 为 spring.cloud.nacos.username 和 .password，其他客户端需各自设置）。若已配置，确认该用户有命名空间的读写权限。若运行数小时后才出现，则是 token 过期：升级客户端{if cluster}，并让所有节点使用相同的 token 密钥和有效期{/}。'}
      unless: [application]
    source: {class: 'AuthFilter', versions: 'all'}
    samples:
      - line: 'ErrCode:403, ErrMsg:caused: forbidden'
      - line: 'errCode: 403, errMsg: a'
      - line: 'server error: no right. http error, code=403,msg=a'
      - line: 'urllib.error.HTTPError: HTTP Error 403'
      - line: '{"status":403,"error":"Forbidden","path":"/nacos/v1/ns/instance"}'
      - line: 'http error code=403'
