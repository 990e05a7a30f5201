# reasons-config-login.yml: why a login, a user or a role is refused: tokens, LDAP, OIDC
patterns:
  - id: reasons-config-login.ldap-password
    says: {en: 'the directory (LDAP) knows the user, but the password is wrong', zh: '目录服务（LDAP）中有该用户，但密码错误'}
    reason: '^.*AcceptSecurityContext error, data 52e'
    trouble:
      severity: warning
      unless: [application]
      title: {en: 'the directory (LDAP) knows the user, but the password is wrong', zh: '目录服务（LDAP）中有该用户，但密码错误'}
      cause: {en: 'The directory refused either the person who logs in, or the account that Nacos uses to search it.', zh: '错误的可能是登录者的密码，也可能是 Nacos 查询目录所用账号的密码。'}
      remedy: {en: 'If nobody can log in, correct nacos.core.auth.ldap.userDn and .password in conf/application.properties and restart. Otherwise the person has to try again.', zh: '若所有人都无法登录，修正 conf/application.properties 中的 nacos.core.auth.ldap.userDn 和 nacos.core.auth.ldap.password，然后重启；否则请该用户重新输入密码。'}
    source: {class: 'Active Directory', versions: 'all'}
    samples:
      - line: '[LDAP: error code 49 - 80090308: LdapErr: DSID-0C090569, comment: AcceptSecurityContext error, data 52e, v4563]'
  - id: reasons-config-login.ldap-user-unknown
    says: {en: 'the directory (LDAP) does not know the user', zh: '目录服务（LDAP）中没有该用户'}
    reason: '^.*AcceptSecurityContext error, data 525'
    trouble:
      severity: warning
      unless: [application]
      title: {en: 'the directory (LDAP) does not know the user', zh: '目录服务（LDAP）中没有该用户'}
      cause: {en: 'Active Directory wants user@domain or the whole name (CN=…,OU=…,DC=…), not the short name alone.', zh: 'Active Directory 需要 用户@域名 或完整名称（CN=…,OU=…,DC=…），而不只是短用户名。'}
      remedy: {en: 'Write nacos.core.auth.ldap.userDn as admin@example.com, and set nacos.core.auth.ldap.filter.prefix=sAMAccountName.', zh: '把 nacos.core.auth.ldap.userDn 写成 admin@example.com，并设置 nacos.core.auth.ldap.filter.prefix=sAMAccountName。'}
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
    says: {en: 'Nacos looks into the directory (LDAP) without having logged in', zh: 'Nacos 未登录就查询目录服务（LDAP）'}
    reason: '^.*a successful bind must be completed on the connection'
    trouble:
      severity: warning
      unless: [unattributed]
      title: {en: 'Nacos searches the directory (LDAP) without having logged in', zh: 'Nacos 未登录就查询目录服务（LDAP）'}
      cause: {en: 'The directory lets nobody search anonymously, and no account for it is set.', zh: '目录服务不允许匿名查询，而没有配置查询所用的账号。'}
      remedy: {en: 'Set nacos.core.auth.ldap.userDn and nacos.core.auth.ldap.password in conf/application.properties to an account that may read, and restart.', zh: '在 conf/application.properties 中填写有读取权限的账号（nacos.core.auth.ldap.userDn 和 nacos.core.auth.ldap.password），然后重启。'}
    source: {class: 'Active Directory', versions: 'all'}
    samples:
      - line: '[LDAP: error code 1 - 000004DC: LdapErr: DSID-0C090A5C, comment: In order to perform this operation a successful bind must be completed on the connection., data 0, v4563]'
  - id: reasons-config-login.ldap-no-entry
    says: {en: 'the place in the directory (LDAP) where Nacos looks does not exist', zh: 'Nacos 查询的目录（LDAP）节点不存在'}
    reason: '^.*LDAP: error code 32\b'
    trouble:
      severity: warning
      title: {en: 'the place in the directory (LDAP) where Nacos looks does not exist', zh: 'Nacos 查询的目录（LDAP）节点不存在'}
      cause: {en: 'nacos.core.auth.ldap.basedc is misspelt or names another tree.', zh: 'nacos.core.auth.ldap.basedc 写错或指向其他目录树。'}
      remedy: {en: 'Compare it with what the directory says: ldapsearch -x -H ldap://HOST:389 -s base namingContexts', zh: '与目录返回的根节点核对：ldapsearch -x -H ldap://主机:389 -s base namingContexts'}
      unless: [unattributed]
    source: {class: 'LDAP', versions: 'all'}
    samples:
      - line: 'javax.naming.NameNotFoundException: [LDAP: error code 32 - No Such Object]'
  - id: reasons-config-login.ldap-name-form
    says: {en: 'a name for the directory (LDAP) is not written as one', zh: '目录服务（LDAP）的名称格式错误'}
    reason: '^.*(?:LDAP: error code 34\b|javax\.naming\.InvalidNameException: Invalid name: )'
    trouble:
      severity: warning
      unless: [application]
      title: {en: 'a name for the directory (LDAP) has the wrong format', zh: '目录服务（LDAP）的名称格式错误'}
      cause: {en: 'Such a name has the form cn=admin,dc=example,dc=org. A short user name or a blank entry is not valid.', zh: '名称应为 cn=admin,dc=example,dc=org 的形式，不能只写短用户名或留空。'}
      remedy: {en: 'Correct nacos.core.auth.ldap.basedc and nacos.core.auth.ldap.userDn in conf/application.properties and restart.', zh: '修正 conf/application.properties 中的 nacos.core.auth.ldap.basedc 和 nacos.core.auth.ldap.userDn 并重启。'}
    source: {class: 'LDAP', versions: 'all'}
    samples:
      - line: 'javax.naming.InvalidNameException: admin: [LDAP: error code 34 - invalid DN]'
      - line: 'org.springframework.ldap.InvalidNameException: Invalid name: cn; nested exception is javax.naming.InvalidNameException: Invalid name: cn'
  - id: reasons-config-login.ldap-encryption
    says: {en: 'the directory (LDAP) accepts encrypted logins only', zh: '目录服务（LDAP）只接受加密登录'}
    reason: '^.*(?:LDAP: error code 13\b|server requires binds to turn on integrity checking)'
    trouble:
      severity: warning
      unless: [application]
      title: {en: 'the directory (LDAP) accepts encrypted logins only', zh: '目录服务（LDAP）只接受加密登录'}
      cause: {en: 'Nacos connects by ldap://. That would send the password in clear text.', zh: 'Nacos 使用 ldap:// 连接，密码会以明文传输。'}
      remedy: {en: 'Set nacos.core.auth.ldap.url=ldaps://HOST:636 and restart. The Java of Nacos has to trust the certificate: keytool -importcert -cacerts -file ca.crt', zh: '设置 nacos.core.auth.ldap.url=ldaps://主机:636 并重启。Nacos 所用 Java 需信任其证书：keytool -importcert -cacerts -file ca.crt'}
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
      remedy: {en: 'Name the branch of the users in nacos.core.auth.ldap.basedc, e.g. ou=people,dc=example,dc=org.', zh: '在 nacos.core.auth.ldap.basedc 中写明用户所在的分支，例如 ou=people,dc=example,dc=org。'}
    source: {class: 'LDAP', versions: 'all'}
    samples:
      - line: 'javax.naming.SizeLimitExceededException: [LDAP: error code 4 - Sizelimit Exceeded]'
  - id: reasons-config-login.ldap-address
    says: {en: 'the address of the directory (LDAP) cannot be read', zh: '目录服务（LDAP）的地址无法解析'}
    reason: '^.*Cannot parse url: (?<name>\S{1,200})'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'the address of the directory cannot be read: {name}', zh: '目录服务的地址无法解析：{name}'}
      cause: {en: 'It lacks ldap:// in front, or it contains a space.', zh: '缺少前缀 ldap://，或混入了空格。'}
      remedy: {en: 'Write nacos.core.auth.ldap.url=ldap://HOST:389 in conf/application.properties and restart.', zh: '在 conf/application.properties 中写成 nacos.core.auth.ldap.url=ldap://主机:389 并重启。'}
    source: {class: 'LDAP', versions: 'all'}
    samples:
      - line: 'javax.naming.NamingException: Cannot parse url: ldap.example.com:389'
        fields: {name: 'ldap.example.com:389'}
  - id: reasons-config-login.user-there
    says: {en: 'there is a user of this name already', zh: '该用户名已存在'}
    reason: '^.*user ''(?<name>[^'']{1,64})'' already exist!'
    trouble:
      severity: notice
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
    says: {en: 'there is no role of this name in Nacos', zh: 'Nacos 中没有该角色'}
    reason: '^.*IllegalArgumentException: role (?<name>\S{1,64}) not found!'
    trouble:
      severity: notice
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
      remedy: {en: 'Open the console and set it there, or: curl -X POST ''http://127.0.0.1:8848/nacos/v1/auth/users/admin'' -d ''password=***'' (3.x: /nacos/v3/auth/user/admin)', zh: '打开控制台按提示设置，或执行 curl -X POST ''http://127.0.0.1:8848/nacos/v1/auth/users/admin'' -d ''password=***''（3.x 为 /nacos/v3/auth/user/admin）'}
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
      title: {en: 'this Nacos takes its users from elsewhere, so this request is not possible', zh: '该 Nacos 的用户由外部系统管理，不支持该请求'}
      cause: {en: 'nacos.core.auth.system.type is not nacos: LDAP, OIDC or a plugin decides who may log in.', zh: 'nacos.core.auth.system.type 不是 nacos，由 LDAP、OIDC 或其他插件负责登录。'}
      remedy: {en: 'Make users and passwords there. For logins by Nacos itself set nacos.core.auth.system.type=nacos on all nodes and restart.', zh: '请在外部系统中管理用户和密码。如需由 Nacos 管理，在所有节点设置 nacos.core.auth.system.type=nacos 并重启。'}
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
      remedy: {en: 'On a Nacos server make a key: openssl rand -base64 48 | tr -d ''\n''. Write it into nacos.core.auth.plugin.nacos.token.secret.key (in containers NACOS_AUTH_TOKEN), the same on all nodes, and restart. In an application check the token or key that the frames below decode.', zh: 'Nacos 服务端：用 openssl rand -base64 48 | tr -d ''\n'' 生成密钥，写入 nacos.core.auth.plugin.nacos.token.secret.key（容器中为 NACOS_AUTH_TOKEN），各节点一致，然后重启。应用：检查下方堆栈中被解码的令牌或密钥。'}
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
      remedy: {en: 'Log in by hand: curl -X POST ''http://127.0.0.1:8848/nacos/v1/auth/login'' -d ''username=nacos&password=***'' (3.x: /nacos/v3/auth/user/login). Send the whole accessToken of the answer. In the console log in again.', zh: '用 curl -X POST ''http://127.0.0.1:8848/nacos/v1/auth/login'' -d ''username=nacos&password=***''（3.x 为 /nacos/v3/auth/user/login）获取，完整传入返回的 accessToken；控制台请重新登录。'}
    source: {class: 'JWT', versions: 'all'}
    samples:
      - line: 'io.jsonwebtoken.MalformedJwtException: JWT strings must contain exactly 2 period characters. Found: 0'
      - line: 'io.jsonwebtoken.MalformedJwtException: Compact JWT strings MUST be encoded with 2 or 4 periods'
      - line: 'io.jsonwebtoken.MalformedJwtException: Invalid unsecured/JWS/JWE header'
      - line: 'io.jsonwebtoken.MalformedJwtException: Invalid unsecured/JWS/JWE serialization'
  - id: reasons-config-login.token-old
    says: {en: 'a login token has expired', zh: '登录令牌已过期'}
    reason: '^.*(?:Access|Nacos)Exception: (?:Code: \d{3}, Message: )?expired token'
    trouble:
      severity: notice
      title: {en: 'a login token has expired', zh: '登录令牌已过期'}
      cause: {en: 'Tokens are valid for 5 hours (nacos.core.auth.plugin.nacos.token.expire.seconds=18000). Clients renew theirs, scripts do not.', zh: '令牌有效期为 5 小时（nacos.core.auth.plugin.nacos.token.expire.seconds=18000）。客户端会自动续期，脚本不会。'}
      remedy: {en: 'Log in again. A script has to fetch a new token before each run.', zh: '重新登录。脚本应在每次运行前获取新令牌。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'NacosException: expired token'
      - line: 'com.alibaba.nacos.plugin.auth.exception.AccessException: Code: 401, Message: expired token.'
      - line: 'com.alibaba.nacos.plugin.auth.exception.AccessException: expired token'
  - id: reasons-config-login.token-algorithm
    says: {en: 'a login token was made by another program or version', zh: '登录令牌由其他程序或版本签发'}
    reason: '^.*unsupported signature algorithm'
    trouble:
      severity: warning
      title: {en: 'a login token was made by another program or version', zh: '登录令牌由其他程序或版本签发'}
      cause: {en: 'Nacos signs with HS256, HS384 or HS512, depending on the length of its key. A token with another signature type did not come from Nacos.', zh: 'Nacos 根据密钥长度使用 HS256、HS384 或 HS512 签名，其他方式签发的令牌不属于它。'}
      remedy: {en: 'Log in again at this Nacos. On all nodes nacos.core.auth.plugin.nacos.token.secret.key has to be the same.', zh: '在当前 Nacos 重新登录。所有节点的 nacos.core.auth.plugin.nacos.token.secret.key 必须一致。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.plugin.auth.exception.AccessException: unsupported signature algorithm'
  - id: reasons-config-login.plugin-missing
    says: {en: 'the plugin for logins that is set does not exist', zh: '配置的鉴权插件不存在'}
    reason: '^.*Can''t find auth plugin for type (?<name>[^,\s]{0,64}), please add plugin'
    trouble:
      severity: critical
      title: {en: 'there is no plugin for logins of the type "{name}", so requests are not checked', zh: '找不到类型为“{name}”的鉴权插件，请求不会被校验'}
      cause: {en: 'nacos.core.auth.system.type names it, but its jar file is not in plugins/. Nacos itself brings nacos and ldap, 3.2 also oidc.', zh: 'nacos.core.auth.system.type 指定了该类型，但 plugins/ 中没有对应 jar。Nacos 自带 nacos 和 ldap，3.2 另有 oidc。'}
      remedy: {en: 'Correct the type, or put the plugin into plugins/ of each node, then restart.', zh: '修正该配置，或把插件放入每个节点的 plugins/，然后重启。'}
    source: {class: 'Nacos', versions: '>=2.1.0'}
    samples:
      - line: 'Can''t find auth plugin for type ldap2, please add plugin to classpath or set nacos.core.auth.enabled as false'
        fields: {name: 'ldap2'}
  - id: reasons-config-login.resource-name
    says: {en: 'an early version of Nacos refuses this request by mistake', zh: '早期版本的 Nacos 误拒了该请求'}
    reason: '^.*resource name invalid!'
    trouble:
      severity: warning
      title: {en: 'an early version of Nacos refuses this request by mistake', zh: '早期版本的 Nacos 误拒了该请求'}
      cause: {en: 'With logins on, versions 1.2 and 1.3 do not recognise the resource of some requests of the console.', zh: '开启鉴权后，1.2、1.3 版本无法识别控制台部分请求的资源。'}
      remedy: {en: 'Update the servers to 1.4.7 or later, or 2.x.', zh: '把服务端升级到 1.4.7 及以后或 2.x。'}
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
      remedy: {en: 'Put caffeine-3.1.8.jar into plugins/ of each node and restart, or update to a later version.', zh: '把 caffeine-3.1.8.jar 放入每个节点的 plugins/ 并重启，或升级到更新版本。'}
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
      cause: {en: 'The answer of the identity provider came too late, an old page was opened again, or the nodes have different client secrets.', zh: '身份提供方的回调过晚、重新打开了旧页面，或各节点的 client-secret 不一致。'}
      remedy: {en: 'Open the console again and log in. If this continues, let nacos.core.auth.plugin.oidc.client-secret be the same on all nodes.', zh: '重新打开控制台登录。若仍失败，确保所有节点的 nacos.core.auth.plugin.oidc.client-secret 一致。'}
    source: {class: 'Nacos OIDC', versions: '>=3.2.0'}
    samples:
      - line: 'OIDC callback failed: Code: 403, Message: Invalid or expired state parameter.'
  - id: reasons-config-login.oidc-exchange
    says: {en: 'the identity provider refuses Nacos', zh: '身份提供方拒绝了 Nacos'}
    reason: '^.*Token exchange failed: (?<name>[^\"]{1,120})'
    trouble:
      severity: warning
      title: {en: 'the identity provider refuses Nacos: {name}', zh: '身份提供方拒绝了 Nacos：{name}'}
      cause: {en: 'Client ID or secret is wrong, or the address of the console differs from the one registered there.', zh: 'client-id 或 client-secret 错误，或控制台地址与身份提供方登记的不一致。'}
      remedy: {en: 'Compare nacos.core.auth.plugin.oidc.client-id and .client-secret with the provider, and register the redirect address http://CONSOLE:8080/v1/auth/oidc/callback there.', zh: '与身份提供方核对 nacos.core.auth.plugin.oidc.client-id 和 .client-secret，并在其中登记回调地址 http://控制台:8080/v1/auth/oidc/callback。'}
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
      remedy: {en: 'Register http(s)://CONSOLE/v1/auth/oidc/callback for the client. Let the proxy forward Host and X-Forwarded-Proto, and set server.forward-headers-strategy=native in Nacos.', zh: '为该客户端登记 http(s)://控制台/v1/auth/oidc/callback。代理需传递 Host 和 X-Forwarded-Proto，并在 Nacos 中设置 server.forward-headers-strategy=native。'}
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
      cause: {en: 'nacos.core.auth.plugin.oidc.issuer-uri or client-id is not what is in the token. Different internal and external host names are enough to cause this.', zh: 'nacos.core.auth.plugin.oidc.issuer-uri 或 client-id 与令牌内容不一致，内外网使用不同域名也会导致该问题。'}
      remedy: {en: 'Open ISSUER/.well-known/openid-configuration and write "issuer" from there into issuer-uri, letter by letter, on all nodes.', zh: '打开 ISSUER/.well-known/openid-configuration，把其中的 issuer 原样写入所有节点的 issuer-uri。'}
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
      remedy: {en: 'Let the provider put the roles into the token, and name the field in nacos.core.auth.plugin.oidc.roles-claim. A user with the role in .admin-role (nacos_admin) is administrator.', zh: '让身份提供方在令牌中加入角色，并用 nacos.core.auth.plugin.oidc.roles-claim 指明字段。拥有 .admin-role（默认 nacos_admin）角色的用户为管理员。'}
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
      remedy: {en: 'Set nacos.core.auth.plugin.oidc.client-secret on all nodes and restart.', zh: '在所有节点设置 nacos.core.auth.plugin.oidc.client-secret 并重启。'}
    source: {class: 'Nacos OIDC', versions: '>=3.2.0'}
    samples:
      - line: 'java.lang.IllegalStateException: Client secret is required for state signing'
