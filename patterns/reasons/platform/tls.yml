# Certificates, key stores and TLS settings.
patterns:
  - id: reasons-about-certificates.sqlserver
    before: [reasons-about-certificates.ldap]
    says: {en: 'SQL Server and its driver do not agree on encryption', zh: 'SQL Server 与驱动的加密设置不一致'}
    reason: '^.*could not establish a secure connection to SQL Server'
    trouble:
      severity: critical
      title: {en: 'SQL Server and its driver do not agree on encryption', zh: 'SQL Server 与驱动的加密设置不一致'}
      cause: {en: 'The database has a certificate that nobody signed, or supports only old TLS versions, which Java has switched off.', zh: '数据库使用自签名证书，或只支持已被 Java 禁用的旧版 TLS。'}
      remedy: {en: 'Import the certificate of the database into the trust store of Java (keytool -importcert -cacerts -file FILE) and restart.', zh: '把数据库的证书导入 Java 信任库（keytool -importcert -cacerts -file 文件），然后重启。'}
      last-resort: {risk: security, en: 'add encrypt=true;trustServerCertificate=true to the database address, which accepts any certificate.', zh: '在连接串中加上 encrypt=true;trustServerCertificate=true，此后任何证书都会被接受。'}
    source: {class: 'SQL Server', versions: 'all'}
    samples:
      - line: 'com.microsoft.sqlserver.jdbc.SQLServerException: The driver could not establish a secure connection to SQL Server by using Secure Sockets Layer (SSL) encryption. Error: "PKIX path building failed"'
  - id: reasons-about-certificates.ldap
    before: [reasons-about-certificates.expired, reasons-server.ldap-unreachable]
    says: {en: 'the encrypted connection to the directory (LDAP) fails', zh: '与目录服务（LDAP）的加密连接失败'}
    reason: '^.*simple bind failed: (?<peer>[\w.-]{1,128}:\d{2,5})'
    trouble:
      severity: warning
      title: {en: 'the encrypted connection to the directory {peer} fails', zh: '与目录服务 {peer} 的加密连接失败'}
      cause: {en: 'Java does not trust the certificate of the directory, or it is made for another host name.', zh: 'Java 不信任目录服务的证书，或证书的主机名不符。'}
      remedy: {en: 'Import the CA: keytool -importcert -cacerts -storepass changeit -file ca.crt, name the host in {setting:ldap.url} as the certificate does, and restart.', zh: '导入 CA：keytool -importcert -cacerts -storepass changeit -file ca.crt；{setting:ldap.url} 中的主机名与证书一致；然后重启。'}
    source: {class: 'LDAP', versions: 'all'}
    samples:
      - line: 'javax.naming.CommunicationException: simple bind failed: ldap.example.com:636'
        fields: {peer: 'ldap.example.com:636'}
  - id: reasons-about-certificates.expired
    before: [reasons-about-certificates.name-java]
    says: {en: 'a certificate has expired or does not hold yet', zh: '证书已过期或尚未生效'}
    reason: '^.*(?:CertificateExpiredException|CertificateNotYetValidException|certificate has expired)'
    trouble:
      severity: warning
      title: {en: 'a certificate has expired or is not valid yet', zh: '证书已过期或尚未生效'}
      cause: {en: 'The certificate is outside its validity period, or the clock of this host is wrong.', zh: '证书有效期已过，或本机时钟不正确。'}
      remedy: {en: 'Compare "date" with "openssl x509 -noout -dates -in CERTIFICATE", then renew the certificate and restart its server.', zh: '比较 date 与 openssl x509 -noout -dates -in 证书 的输出，更新证书并重启对应服务。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.security.cert.CertificateExpiredException: NotAfter: Thu Jan 01 00:00:00 UTC 2026'
      - line: 'java.security.cert.CertificateNotYetValidException: NotBefore: Thu Jan 01 00:00:00 UTC 2026'
      - line: 'x509: certificate has expired or is not yet valid'
  - id: reasons-about-certificates.name-java
    before: [reasons-about-certificates.name]
    says: {en: 'the certificate was issued for another host name', zh: '证书对应的是其他主机名'}
    reason: '^.*(?:No subject alternative (?:DNS )?names?|doesn''t match any of the subject alternative names|No name matching .{1,200} found)'
    trouble:
      severity: warning
      title: {en: 'the certificate was issued for another host name', zh: '证书对应的是其他主机名'}
      cause: {en: 'The client uses an address or name that the certificate does not contain.', zh: '客户端使用的地址或名称不在证书中。'}
      remedy: {en: 'Use a name from the certificate in the server address, or issue it again with all names and addresses of the servers.', zh: '在服务端地址中使用证书包含的名称，或重新签发包含所有服务端名称和地址的证书。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.security.cert.CertificateException: No subject alternative names present'
      - line: 'No subject alternative name found matching IP address'
      - line: 'java.security.cert.CertificateException: No subject alternative DNS name matching nacos.example found.'
      - line: 'javax.net.ssl.SSLPeerUnverifiedException: Certificate for <nacos.example> doesn''t match any of the subject alternative names: []'
      - line: 'java.security.cert.CertificateException: No name matching nacos.example found'
  - id: reasons-about-certificates.name
    before: [reasons-about-certificates.self-signed]
    says: {en: 'the certificate was issued for another name than the one that is asked for', zh: '证书中没有客户端访问的名称或地址'}
    reason: '^.*(?:x509: cannot validate certificate for |x509: certificate is valid for |x509: certificate relies on legacy Common Name|x509: certificate is not valid for any names|ERR_TLS_CERT_ALTNAME_INVALID|certificate host mismatch|(?:Hostname|IP address) mismatch, certificate is not valid|no alternative certificate subject name matches|does not match certificate''s altnames|RemoteCertificateNameMismatch)'
    trouble:
      severity: warning
      title: {en: 'the certificate was issued for a name other than the requested one', zh: '证书中没有客户端访问的名称或地址'}
      cause: {en: 'The client uses an address or name that is not among the alternative names of the certificate.', zh: '客户端使用的名称或地址不在证书的 SAN（使用者可选名称）中。'}
      remedy: {en: 'Use a name from the certificate in the settings of the client, or issue it again with all names and addresses of the servers as alternative names.', zh: '在客户端配置中使用证书包含的名称，或重新签发证书，把所有服务端的名称和地址写入 SAN。'}
    source: {class: 'Go, Node.js, .NET', versions: 'all'}
    samples:
      - line: 'x509: cannot validate certificate for 10.0.0.2 because it doesn''t contain any IP SANs'
      - line: 'x509: certificate is valid for nacos.example, not nacos.test'
      - line: 'x509: certificate relies on legacy Common Name field, use SANs instead'
      - line: 'x509: certificate is not valid for any names, but wanted to match nacos.test'
      - line: 'code: ERR_TLS_CERT_ALTNAME_INVALID'
      - line: 'Error: Hostname/IP does not match certificate''s altnames'
      - line: 'AuthenticationException: The remote certificate is invalid according to the validation procedure: RemoteCertificateNameMismatch'
      - line: 'get_url:ns/instance/list err:certificate host mismatch'
      - line: 'certificate verify failed: Hostname mismatch, certificate is not valid for ''reg.example'''
      - line: 'certificate verify failed: IP address mismatch, certificate is not valid for ''10.0.0.2'''
      - line: 'curl: (60) SSL: no alternative certificate subject name matches target host name ''reg.example'''
  - id: reasons-about-certificates.self-signed
    before: [reasons-about-certificates.authority]
    says: {en: 'the certificate of the server is one that the program does not trust', zh: '服务端使用了不受信任的自签名证书'}
    reason: '^.*Error: self[- ]signed certificate'
    trouble:
      severity: critical
      title: {en: 'the certificate of the server is one that the program does not trust', zh: '服务端使用了不受信任的自签名证书'}
      cause: {en: 'The certificate comes from an internal company authority or is self-signed.', zh: '证书由公司自建机构或服务端自行签发。'}
      remedy: {en: 'Node.js: start with NODE_EXTRA_CA_CERTS=/path/ca.pem. Elsewhere put the certificate of the issuer into the system and run update-ca-certificates.', zh: 'Node.js 启动时设置 NODE_EXTRA_CA_CERTS=/path/ca.pem；其他程序把签发机构证书加入系统并执行 update-ca-certificates。'}
    source: {class: 'Node.js, OpenSSL', versions: 'all'}
    samples:
      - line: 'Error: self signed certificate in certificate chain'
      - line: 'Error: self-signed certificate'
    refuses:
      - '[SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed: self-signed certificate (_ssl.c:1000)'
  - id: reasons-about-certificates.authority
    before: [reasons-about-certificates.untrusted]
    says: {en: 'the certificate of the other end is not trusted', zh: '对端证书不受信任'}
    reason: '^.*(?:PKIX path (?:building|validation) failed|unable to find valid certification path|SELF_SIGNED_CERT|certificate signed by unknown authority|CERTIFICATE_VERIFY_FAILED)'
    trouble:
      severity: warning
      title: {en: 'the certificate of the other end is not trusted', zh: '对端证书不受信任'}
      cause: {en: 'It was issued by an authority that this program does not know, often a company''s internal authority.', zh: '证书由本程序不认识的机构签发，常见于公司自建 CA。'}
      remedy: {en: 'Give the client the certificate of that authority: in Java keytool -importcert, or for the gRPC port of Nacos {setting:remote.client.rpc.tls.trustCollectionChainPath}. For Go, Python and Docker add it to the system (update-ca-certificates) and restart the program.', zh: '把该机构的证书交给客户端：Java 用 keytool -importcert，Nacos 的 gRPC 端口也可设置 {setting:remote.client.rpc.tls.trustCollectionChainPath}。Go、Python 和 Docker 请把证书加入系统（update-ca-certificates）后重启程序。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'sun.security.validator.ValidatorException: PKIX path building failed: sun.security.provider.certpath.SunCertPathBuilderException'
      - line: 'java.security.cert.CertPathValidatorException: PKIX path validation failed'
      - line: 'SunCertPathBuilderException: unable to find valid certification path to requested target'
      - line: 'Error: SELF_SIGNED_CERT_IN_CHAIN'
      - line: 'x509: certificate signed by unknown authority'
      - line: 'ssl.SSLCertVerificationError: [SSL: CERTIFICATE_VERIFY_FAILED]'
  - id: reasons-about-certificates.untrusted
    says: {en: 'the client does not trust the certificate of the server', zh: '客户端不信任服务端的证书'}
    reason: '^.*(?:UNABLE_TO_VERIFY_LEAF_SIGNATURE|unable to get (?:local )?issuer certificate|UNABLE_TO_GET_ISSUER_CERT|\b1[89]: ?self[- ]signed certificate|certificate verify failed|unable to verify the first certificate|SSL certificate problem: |lua ssl certificate verify error|invalid peer certificate: |The remote certificate is invalid|根据验证过程，远程证书无效)'
    trouble:
      severity: warning
      title: {en: 'the client does not trust the certificate of the server', zh: '客户端不信任服务端的证书'}
      cause: {en: 'It was issued by an authority of your own, it has expired, or the server does not send the intermediate certificates.', zh: '证书由自建 CA 签发、已过期，或服务端没有发送中间证书。'}
      remedy: {en: 'Add the authority to the trusted ones of the system (update-ca-certificates). Node.js: NODE_EXTRA_CA_CERTS=FILE. APISIX: apisix.ssl.ssl_trusted_certificate in config.yaml.', zh: '把该 CA 加入系统信任列表（update-ca-certificates）。Node.js：NODE_EXTRA_CA_CERTS=文件。APISIX：config.yaml 中的 apisix.ssl.ssl_trusted_certificate。'}
    source: {class: 'Node.js, curl, OpenResty, Rust, .NET', versions: 'all'}
    samples:
      - line: 'code: UNABLE_TO_VERIFY_LEAF_SIGNATURE'
      - line: 'Error: unable to verify the first certificate'
      - line: 'cURL error 60: SSL certificate problem: unable to get local issuer certificate'
      - line: 'lua ssl certificate verify error: (20: unable to get local issuer certificate)'
      - line: 'invalid peer certificate: UnknownIssuer'
      - line: 'AuthenticationException: The remote certificate is invalid because of errors in the certificate chain: PartialChain'
      - line: 'System.Security.Authentication.AuthenticationException: 根据验证过程，远程证书无效。'
      - line: 'nacos login fail:shop desc:20: unable to get local issuer certificate, context: ngx.timer'
      - line: 'verify error:num=2:unable to get issuer certificate'
      - line: 'code: UNABLE_TO_GET_ISSUER_CERT_LOCALLY'
      - line: 'get_url:ns/instance/list err:18: self-signed certificate'
      - line: 'error:1416F086:SSL routines:tls_process_server_certificate:certificate verify failed'
      - line: 'curl: (60) SSL certificate problem: Invalid certificate chain'
      - line: 'lua ssl certificate verify error: (7: certificate signature failure)'
  - id: reasons-about-servers.keystore-unnamed
    says: {en: 'HTTPS is switched on, and no keystore is named', zh: '已启用 HTTPS，但没有指定密钥库'}
    reason: '^.*Could not load key store ''null'''
    trouble:
      severity: critical
      title: {en: 'HTTPS is switched on, and no keystore is named, so the program does not start', zh: '已启用 HTTPS，但没有指定密钥库，程序无法启动'}
      cause: {en: 'The setting server.ssl.key-store is missing or misspelt; there is no server.ssl.key-store-file.', zh: '缺少 server.ssl.key-store 配置或名称写错；不存在 server.ssl.key-store-file。'}
      remedy: {en: 'Set server.ssl.key-store=file:/PATH/nacos.jks, server.ssl.key-store-type (JKS or PKCS12) and server.ssl.key-store-password.', zh: '设置 server.ssl.key-store=file:/路径/nacos.jks、server.ssl.key-store-type（JKS 或 PKCS12）和 server.ssl.key-store-password。'}
      last-resort: {risk: security, en: 'to go without HTTPS set server.ssl.enabled=false.', zh: '不用 HTTPS 时设 server.ssl.enabled=false。'}
      see: https://github.com/alibaba/nacos/issues/12528
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'Unable to start web server; nested exception is org.springframework.boot.web.server.WebServerException: Could not load key store ''null'''
  - id: reasons-about-servers.keystore-unread
    says: {en: 'the keystore for HTTPS cannot be read', zh: '无法读取 HTTPS 密钥库'}
    reason: '^.*Could not load (?:key|trust) store ''(?!null'')(?<name>[^'']{1,256})'''
    trouble:
      severity: critical
      title: {en: 'the keystore {name} cannot be read, so the program does not start', zh: '无法读取密钥库 {name}，程序无法启动'}
      cause: {en: 'The path or the password is wrong, or the type does not fit: PKCS12 for .p12 and .pfx, JKS for .jks.', zh: '路径或密码错误，或类型不匹配：.p12 和 .pfx 为 PKCS12，.jks 为 JKS。'}
      remedy: {en: 'Try it as the user that runs Nacos: keytool -list -keystore FILE. Then set server.ssl.key-store=file:FILE, server.ssl.key-store-type and server.ssl.key-store-password to what worked.', zh: '以运行 Nacos 的用户执行 keytool -list -keystore 文件，再把可用的值写入 server.ssl.key-store=file:文件、server.ssl.key-store-type 和 server.ssl.key-store-password。'}
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'org.springframework.boot.web.server.WebServerException: Could not load key store ''file:/certs/nacos.jks'''
        fields: {name: 'file:/certs/nacos.jks'}
      - line: 'org.springframework.boot.web.server.WebServerException: Could not load trust store ''file:/certs/trust.jks'''
        fields: {name: 'file:/certs/trust.jks'}
  - id: reasons-about-servers.tls-wanted
    before: [reasons-java.grpc-network-closed]
    says: {en: 'the other end closes the connection at once, as it does when it wants TLS', zh: '对端立即关闭连接，通常因为它要求 TLS'}
    reason: '^.*(?:port ?9849 .{0,60}Network closed for unknown reason|Network closed for unknown reason.{0,200}:9849)'
    trouble:
      severity: warning
      unless: [starting, disturbed]
      title: {en: 'the other node closes the connection to its port 9849 at once', zh: '对端节点立即关闭到其 9849 端口的连接'}
      cause: {en: 'The port is open. Usually that node accepts only encrypted connections, and this one sends plain ones.', zh: '端口是通的。通常是对端只接受 TLS 连接，而本节点使用明文。'}
      remedy: {en: 'Switch TLS on for all nodes, and restart them one after the other.', zh: '在所有节点启用 TLS，然后逐个重启。'}
      last-resort: {risk: security, en: 'accept plain connections too, with nacos.remote.peer.rpc.tls.compatibility=true (before 2.4.0 {setting:remote.server.rpc.tls.compatibility}) on all nodes.', zh: '在所有节点设置 nacos.remote.peer.rpc.tls.compatibility=true（2.4.0 之前为 {setting:remote.server.rpc.tls.compatibility}），同时接受明文连接。'}
      see: https://github.com/alibaba/nacos/issues/11456
    source: {class: 'GrpcClient', versions: '>=2.2.0'}
    samples:
      - line: 'Server check fail, please check server 10.0.0.2 ,port 9849 is available , error = UNAVAILABLE: Network closed for unknown reason'
      - line: 'UNAVAILABLE: Network closed for unknown reason, remote 10.0.0.2:9849'
  - id: reasons-others.tls-one-side
    before: [reasons-others.refused]
    says: {en: 'one end of the connection encrypts and the other does not', zh: '连接的一端加密，另一端没有加密'}
    reason: '^.*(?:tls: first record does not look like a TLS handshake|The plain HTTP request was sent to HTTPS port|combination of host and port requires TLS|Cannot determine the frame size or a corrupted frame was received|received corrupt message of type InvalidContentType|packet length too long)'
    trouble:
      severity: warning
      title: {en: 'one end of the connection encrypts and the other does not', zh: '连接的一端加密，另一端没有加密'}
      cause: {en: 'The address says https or the client has TLS on, and the port is a plain one, or the other way round.', zh: '地址为 https 或客户端开启了 TLS，而端口未加密；或相反。'}
      remedy: {en: 'If the line says "HTTPS port" or "requires TLS", the server encrypts: write https:// or switch TLS on in the client, or use the plain port. Otherwise switch TLS on at the server.', zh: '若该行提示 HTTPS port 或 requires TLS，说明服务端已加密：改用 https:// 或在客户端开启 TLS，或改连明文端口。否则在服务端启用 TLS。'}
      last-resort: {risk: security, en: 'write http:// and switch TLS off in the client.', zh: '改用 http:// 并关闭客户端的 TLS。'}
    source: {class: 'Go, nginx, .NET, Rust, OpenSSL', versions: 'all'}
    samples:
      - line: 'This combination of host and port requires TLS.'
      - line: 'transport: authentication handshake failed: tls: first record does not look like a TLS handshake'
      - line: '<center>The plain HTTP request was sent to HTTPS port</center>'
      - line: 'AuthenticationException: Cannot determine the frame size or a corrupted frame was received.'
      - line: 'received corrupt message of type InvalidContentType'
      - line: 'SSL routines::packet length too long'
  - id: reasons-server.tls-files
    says: {en: 'encryption (TLS) is on, but its certificates are not set', zh: '已开启 TLS，但没有配置证书'}
    reason: '^.*(?:certChainFile or certPrivateKey must be not null|trustCollectionCertFile must be not null)'
    trouble:
      severity: critical
      title: {en: 'encryption (TLS) is on, but its certificates are not set', zh: '已开启 TLS，但没有配置证书'}
      cause: {en: 'Server and clients need the paths of their files.', zh: '服务端和客户端都需要配置证书文件路径。'}
      remedy: {en: 'On servers set nacos.remote.server.rpc.tls.certChainFile and .certPrivateKey, in clients {setting:remote.client.rpc.tls.trustCollectionChainPath}.', zh: '服务端设置 nacos.remote.server.rpc.tls.certChainFile 和 .certPrivateKey，客户端设置 {setting:remote.client.rpc.tls.trustCollectionChainPath}。'}
      last-resort: {risk: security, en: 'switch TLS off on both sides; all traffic is then readable.', zh: '在两端关闭 TLS，此后流量均为明文。'}
    source: {class: 'DefaultTlsContextBuilder, GrpcClient', versions: '>=2.2.1'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Server certChainFile or certPrivateKey must be not null'
      - line: 'java.lang.IllegalArgumentException: trustCollectionCertFile must be not null'
  - id: reasons-work.tls-files
    before: [reasons-work.bean-null]
    says: {en: 'the client cannot load its certificates for TLS', zh: '客户端无法加载 TLS 证书'}
    reason: '^.*Unable to build SslContext'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the client cannot load its certificates for TLS', zh: '客户端无法加载 TLS 证书'}
      cause: {en: 'A certificate or key file is missing, is not in PEM format, or has another password.', zh: '证书或私钥文件不存在、不是 PEM 格式，或密码不对。'}
      remedy: {en: 'Check the files that the settings nacos.remote.client.rpc.tls.* name. Write each path with file: or classpath: in front, and convert the key to PKCS#8.', zh: '检查 nacos.remote.client.rpc.tls.* 所指的文件。路径前加 file: 或 classpath:，私钥转换为 PKCS#8 格式。'}
    source: {class: 'GrpcClient', versions: '>=2.2.1'}
    samples:
      - line: 'java.lang.RuntimeException: Unable to build SslContext'
