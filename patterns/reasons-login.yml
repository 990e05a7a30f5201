# reasons-login.yml: why a login to Nacos fails, or one between its nodes
patterns:
  - id: reasons-login.identity-missing
    says: {en: 'the settings by which servers know each other are missing', zh: '缺少节点间互相识别的配置'}
    reason: '^.*(?:Empty identity|NACOS_AUTH_IDENTITY_KEY must be set\W{0,8}$|NACOS_AUTH_IDENTITY_VALUE must be set\W{0,8}$)'
    trouble:
      severity: critical
      title: {en: 'the server identity settings are missing', zh: '缺少节点间互相识别的配置'}
      cause: {en: 'With authentication on, each server has to send a name and a value that all servers share. Since 2.2.1 they have no default.', zh: '开启鉴权后，节点之间要出示共同的标识键和值。2.2.1 起不再有默认值。'}
      remedy: {en: 'Set nacos.core.auth.server.identity.key and nacos.core.auth.server.identity.value in conf/application.properties (in containers NACOS_AUTH_IDENTITY_KEY and NACOS_AUTH_IDENTITY_VALUE), the same on all nodes. Then start the node again.', zh: '在 conf/application.properties 中设置 nacos.core.auth.server.identity.key 和 nacos.core.auth.server.identity.value（容器中为 NACOS_AUTH_IDENTITY_KEY、NACOS_AUTH_IDENTITY_VALUE），所有节点保持一致，然后重新启动。'}
    source: {class: 'NacosServerAuthConfig', versions: '>=2.2.1'}
    samples:
      - line: 'Empty identity'
      - line: 'NACOS_AUTH_IDENTITY_KEY must be set'
      - line: 'NACOS_AUTH_IDENTITY_VALUE must be set'
      - line: 'com.alibaba.nacos.api.exception.runtime.NacosRuntimeException: errCode: 50002, errMsg: Empty identity, Please set `nacos.core.auth.server.identity.key` and `nacos.core.auth.server.identity.value`'
  - id: reasons-login.type-missing
    says: {en: 'the kind of login is not set', zh: '未设置鉴权类型'}
    reason: '^.*Invalid auth type, Please set `nacos\.core\.auth\.system\.type`'
    trouble:
      severity: critical
      title: {en: 'the authentication type is not set', zh: '未设置鉴权类型'}
      cause: {en: 'Authentication is on, but nacos.core.auth.system.type is empty.', zh: '已开启鉴权，但 nacos.core.auth.system.type 为空。'}
      remedy: {en: 'Set nacos.core.auth.system.type=nacos in conf/application.properties (ldap for a directory), then start the node again.', zh: '在 conf/application.properties 中设置 nacos.core.auth.system.type=nacos（使用目录服务时为 ldap），然后重新启动。'}
    source: {class: 'NacosServerAuthConfig', versions: '>=2.2.1'}
    samples:
      - line: 'errCode: 50001, errMsg: Invalid auth type, Please set `nacos.core.auth.system.type`, detail: see the manual'
  - id: reasons-login.identity-differs
    says: {en: 'the server identity is not set, or a request did not have the right one', zh: '未设置服务端身份，或请求没有正确的服务端身份'}
    reason: '^.*(?:Invalid server identity key or value|Invalid server identity\W{0,8}$|server identity key or value\W{0,8}$)'
    trouble:
      severity: warning
      title: {en: 'the server identity is not set, or a request did not have the right one', zh: '未设置服务端身份，或请求没有正确的服务端身份'}
      cause: {en: 'nacos.core.auth.server.identity.key or .value is empty, or differs between the nodes. Since 2.2.1 they have no default.', zh: 'nacos.core.auth.server.identity.key 或 .value 为空，或各节点不一致。自 2.2.1 起它们没有默认值。'}
      remedy: {en: 'Set nacos.core.auth.server.identity.key and nacos.core.auth.server.identity.value to the same values on all nodes (3.x: on the console, too), then restart them one after the other.', zh: '在所有节点（3.x 还包括控制台）上把 nacos.core.auth.server.identity.key 和 nacos.core.auth.server.identity.value 设为相同的值，然后逐个重启。'}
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
      remedy: {en: 'Read the exception in logs/nacos.log of the server at that time. If it names JwtTokenManager, set nacos.core.auth.plugin.nacos.token.secret.key (in containers NACOS_AUTH_TOKEN) on all nodes to the same output of "openssl rand -base64 32", and restart. If it names SQL, check the database.', zh: '查看服务端 logs/nacos.log 中同一时刻的异常。若其中有 JwtTokenManager，把所有节点的 nacos.core.auth.plugin.nacos.token.secret.key（容器中为 NACOS_AUTH_TOKEN）设为同一个 openssl rand -base64 32 的输出并重启。若与 SQL 有关，请检查数据库。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: '{"status":500,"error":"Internal Server Error","message":"No message available","path":"/nacos/v1/auth/users/login"}'
      - line: '{"status":500,"error":"Internal Server Error","message":"","path":"/v3/auth/user/login"}'
  - id: reasons-login.token-foreign
    says: {en: 'a login token was signed with another secret key', zh: '登录令牌由另一个密钥签发'}
    reason: '^.*(?:JWT signature does not match locally computed signature|ErrMsg: ?Invalid signature|(?:Access|Nacos)Exception: Invalid signature|msg=Invalid signature)'
    trouble:
      severity: warning
      unless: [application]
      title: {en: 'a login token was signed with another secret key', zh: '登录令牌由另一个密钥签发'}
      cause: {en: 'The nodes have different secret keys, so one node refuses the login that another one granted.', zh: '各节点的密钥不同，一个节点签发的令牌会被另一个节点拒绝。'}
      remedy: {en: 'Set nacos.core.auth.plugin.nacos.token.secret.key (in containers NACOS_AUTH_TOKEN) to the same key on all nodes and restart them. Clients log in again by themselves.', zh: '在所有节点上把 nacos.core.auth.plugin.nacos.token.secret.key（容器中为 NACOS_AUTH_TOKEN）设为同一个密钥并重启。客户端会自动重新登录。'}
    source: {class: 'NacosJwtParser, JJWT', versions: 'all'}
    samples:
      - line: 'NacosException: Invalid signature'
      - line: 'io.jsonwebtoken.security.SignatureException: JWT signature does not match locally computed signature. JWT validity cannot be asserted and should not be trusted.'
      - line: 'ErrCode:403, ErrMsg:Invalid signature'
      - line: 'com.alibaba.nacos.plugin.auth.exception.AccessException: Invalid signature'
      - line: 'server error: no right. http error, code=403,msg=Invalid signature'
  - id: reasons-login.token-expired
    says: {en: 'a login token has expired', zh: '登录令牌已过期'}
    reason: '^.*(?:[Tt]oken expired!|[Cc]ode\W{0,8}403\b.{0,60}[Tt]oken expired|ExpiredJwtException|403\W{3}.{0,40}token expired)'
    trouble:
      severity: notice
      title: {en: 'a login token has expired', zh: '登录令牌已过期'}
      cause: {en: 'Clients should renew their token in time. If it still expires, usually the renewal failed, the client was paused, clocks differ, or a program keeps an old token.', zh: '客户端本应按时更新令牌。仍然过期通常是续期失败、客户端停顿、时钟不一致，或程序缓存了旧令牌。'}
      remedy: {en: 'Log in again, or restart the application. If it happens again, upgrade its Nacos client, compare the clocks, and see nacos.core.auth.plugin.nacos.token.expire.seconds (18,000 by default).', zh: '重新登录或重启应用。若反复出现，请升级 Nacos 客户端，核对各机器时钟，并检查 nacos.core.auth.plugin.nacos.token.expire.seconds（默认 18000）。'}
    source: {class: 'JwtTokenManager', versions: 'all'}
    samples:
      - line: '403 ... token expired'
      - line: 'com.alibaba.nacos.plugin.auth.exception.AccessException: token expired!'
      - line: 'io.jsonwebtoken.ExpiredJwtException: JWT expired 4711 milliseconds ago'
      - line: 'code=403 msg=token expired'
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
    says: {en: 'the server does not understand the login token', zh: '服务端无法识别登录令牌'}
    reason: '^.*(?:[Tt]oken invalid!|[Cc]ode\W{0,8}403\b.{0,60}[Tt]oken invalid|AccessToken is invalid|invalid token, username is empty|403\W{3}.{0,40}token invalid)'
    trouble:
      severity: warning
      title: {en: 'the server does not understand the login token', zh: '服务端无法识别登录令牌'}
      cause: {en: 'The token was made by a server with another secret key, or a program sends something else instead of a token.', zh: '令牌由使用其他密钥的服务端签发，或程序发送了别的内容。'}
      remedy: {en: 'Use the same nacos.core.auth.plugin.nacos.token.secret.key on all nodes, and let the client log in with username and password. If the keys are the same, restart the client so that it gets a new token, and check that it logs in to the same cluster that it then calls.', zh: '所有节点使用相同的 nacos.core.auth.plugin.nacos.token.secret.key，并让客户端用用户名和密码登录。若密钥已一致，重启客户端以获取新令牌，并确认它登录的集群与随后访问的是同一个。'}
    source: {class: 'JwtTokenManager', versions: 'all'}
    samples:
      - line: '403 ... token invalid'
      - line: 'com.alibaba.nacos.plugin.auth.exception.AccessException: token invalid!'
      - line: 'ErrCode:403, ErrMsg:AccessToken is invalid!'
      - line: 'AccessException: invalid token, username is empty'
      - line: 'code=403,msg=token invalid'
  - id: reasons-login.console-no-user
    says: {en: 'Nacos refuses a request that carries no valid login', zh: 'Nacos 拒绝了没有有效登录信息的请求'}
    reason: '^.*"message": ?"access denied".{0,40}Code: 401, Message: User not found!'
    trouble:
      severity: warning
      title: {en: 'Nacos refuses a request that carries no valid login', zh: 'Nacos 拒绝了没有有效登录信息的请求'}
      cause: {en: 'This is the answer of the HTTP API of 3.x, which the console uses too. The request had no token, or username or password are wrong.', zh: '这是 3.x HTTP 接口（控制台也使用）的响应：请求没有带令牌，或用户名、密码有误。'}
      remedy: {en: 'In the console, log out, reload the page and log in again. If only one page fails, suspect a bug in the console: use the old console if this version offers it, or update Nacos. In a script, log in at /nacos/v3/auth/user/login and send the accessToken with each request. In an application, set the username and password of its Nacos client.', zh: '控制台中请退出、刷新页面后重新登录。若只有某个页面失败，可能是控制台的缺陷：该版本若提供旧版控制台可先切换过去，或升级 Nacos。脚本请先调用 /nacos/v3/auth/user/login，并在每个请求中带上 accessToken。应用请为 Nacos 客户端设置用户名和密码。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"message":"access denied","data":"Code: 401, Message: User not found!"}'

  - id: reasons-login.user-unknown
    says: {en: 'Nacos refuses username or password', zh: 'Nacos 拒绝了用户名或密码'}
    reason: '^.*(?:[Uu]ser not found!|[Uu]nknown user!|[Cc]ode\W{0,8}403\b.{0,60}(?:[Uu]ser not found|[Uu]nknown user)|^ {0,8}user not found$|^ {0,8}unknown user$|403\W{3}.{0,40}unknown user|403\W{3}.{0,40}user not found)'
    trouble:
      severity: warning
      follows: [reasons-java.login-, reasons-java.cross-login]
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
    says: {en: 'a login was refused: the name or the password is wrong', zh: '登录被拒绝：用户名或密码错误'}
    reason: '^.*Bad credentials'
    trouble:
      severity: warning
      title: {en: 'a login was refused: the name or the password is wrong', zh: '登录被拒绝：用户名或密码错误'}
      cause: {en: 'Spring Security writes this, in Nacos as well as in any application with a login of its own.', zh: '这是 Spring Security 的提示，Nacos 和任何自带登录功能的应用都可能输出。'}
      remedy: {en: 'If Nacos answered this, give the client a username and password that work in the console (Spring Cloud: spring.cloud.nacos.username and .password). Otherwise check the user, or the OAuth client and its secret, in the application.', zh: '若是 Nacos 的响应，请给客户端配置能登录控制台的用户名和密码（Spring Cloud：spring.cloud.nacos.username 与 .password）。否则请检查应用自己的用户，或 OAuth 客户端及其密钥。'}
    source: {class: 'Spring Security', versions: 'all'}
    samples:
      - line: 'org.springframework.security.authentication.BadCredentialsException: Bad credentials'
  - id: reasons-login.not-allowed
    says: {en: 'Nacos does not allow this request, usually because the user lacks a permission', zh: 'Nacos 不允许该请求，通常是用户缺少权限'}
    reason: '^.*(?:[Aa]uthorization failed!|[Cc]ode\W{0,8}403\b.{0,20}[Mm]sg\W{1,8}authorization failed|403\W{3}.{0,40}authorization failed)'
    trouble:
      severity: warning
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
  - id: reasons-login.any-403
    says: {en: 'Nacos refused the request of the client (403)', zh: 'Nacos 拒绝了客户端的请求（403）'}
    reason: '^.*(?<!ORA-01031: )[Ii]nsufficient privilege\b'
    trouble:
      severity: warning
      follows: [client-common.login-failed, reasons-java.login-, reasons-java.cross-login, reasons-login.]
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
      remedy: {en: 'Check nacos.core.auth.ldap.url, .basedc, .userDn, .password and .filter.prefix with the ldapsearch command.', zh: '用 ldapsearch 命令核对 nacos.core.auth.ldap.url、.basedc、.userDn、.filter.prefix 和 .password。'}
    source: {class: 'LdapAuthPluginService', versions: '>=2.0.0'}
    samples:
      - line: 'com.alibaba.nacos.plugin.auth.exception.AccessException: LDAP login failed.'
      - line: 'javax.naming.AuthenticationException: [LDAP: error code 49 - Invalid Credentials]'
