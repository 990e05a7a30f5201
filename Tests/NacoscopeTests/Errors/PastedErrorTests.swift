import Foundation; import Primitives
import Outputs
import Testing

@Suite("A few pasted lines get a helpful answer")
struct PastedErrorTests {
  /// The test cases: a paste, text that the short answer must contain, and text that it must not contain.
  private static let pastes: [(text: String, says: String, not: String)] = [
    // The system's log, a proxy's, a program in another language: none of them is a log of Nacos.
    (
      "Apr 15 10:42:17 reg-2 kernel: [58210.117] Out of memory: Killed process 4711 (java) total-vm:6203344kB",
      "ran out of memory", "No Nacos server log"
    ),
    (
      "2023/06/14 10:22:37 [error] 51#51: *30 lua entry thread aborted: runtime error: /usr/local/apisix/apisix/discovery/nacos/init.lua:361: attempt to index upvalue 'applications' (a nil value)",
      "APISIX", "No Nacos server log"
    ),
    (
      "(node:88) UnhandledPromiseRejectionWarning: SyntaxError: Unexpected token C in JSON\n    at JSON.parse (<anonymous>)\n    at Function.decode (/srv/shop/node_modules/nacos-config/x.js:86:26)",
      "Unexpected token C", "Nothing went wrong"
    ),
    // A client warning may be the only sign of the problem.
    (
      "  8 2023-09-12T16:05:41.339+0800    WARN    rpc/rpc_client.go:226 [RpcClient.Start] 9d2f fail to connect to server on start up, error message=server check request failed , err:rpc error: code = Unavailable desc = connection error: desc = \"transport: Error while dialing: reading server HTTP response: unexpected EOF\", start up retry times left=2",
      "NO_PROXY", "Nothing went wrong"
    ),
    // The refusal is the cause; the client's parse error is a consequence.
    (
      "nacos_sdk::grpc: payload {\"errorCode\":403,\"message\":\"user not found!\"} missing field `hosts`",
      "refuses username or password", "Update the Nacos server"
    ),
    // Known errors as people retype them, and as blogs print them.
    ("shop: code=403 msg=unknown user", "refuses username or password", "No pattern knows"),
    ("Unknown column ‘gray_name‘ in ‘field list‘", "column gray_name", "No Nacos server log"),
    // A shutdown does not suppress the error that caused it, whichever line comes first.
    (
      "2024-04-02 13:20:41.206 ERROR 7 --- [main] o.s.boot.SpringApplication : Application run failed\njava.lang.IllegalArgumentException: Could not resolve placeholder 'shop.key' in value \"x\"\n2024-04-02 13:20:41.300  WARN 7 --- [Thread-1] c.a.n.client.Holder : [NotifyCenter] Start destroying Publisher",
      "shop.key", "did not crash"
    ),
    (
      "2024-04-02 13:20:41.100  WARN 7 --- [Thread-1] c.a.n.client.Holder : [NotifyCenter] Start destroying Publisher\n2024-04-02 13:20:41.206 ERROR 7 --- [main] o.s.boot.SpringApplication : Application run failed\njava.lang.IllegalArgumentException: Could not resolve placeholder 'shop.key' in value \"x\"",
      "shop.key", "did not crash"
    ),
    (
      "2024-04-02 13:20:41,206 ERROR the basket is odd\n2024-04-02 13:20:41,300 WARN [WatchFileCenter] start close",
      "the basket is odd", "did not crash"
    ),
    // A response says "success" but contains a failure.
    (
      "{\n  \"message\": \"success\",\n  \"data\": {\n    \"reason\": \"Unknown column 'basket' in 'field list'\"\n  }\n}",
      "column basket", "not understood"
    ),
    // A minor warning does not hide an adjacent error.
    (
      "SLF4J: Class path contains multiple SLF4J bindings.\nAttributeError: 'Shop' object has no attribute 'basket'",
      "basket", "Nothing went wrong"
    ),
    // A browser's automatic request is not a routing error.
    ("NoResourceFoundException: No static resource favicon.ico.", "harmless", "StripPrefix"),
    // A JVM option that names an error is not an error.
    (
      "+ JAVA_OPT=' -Xmx2g -XX:+HeapDumpOnOutOfMemoryError'\n2023/02/20 01:17:08 lookup nacos-headless on 10.9.0.3:53: read udp 10.9.1.4:40518->10.9.0.3:53: read: connection refused",
      "DNS", "ran out of memory"
    ),
    // The root cause wins over its wrapper, even in another record.
    (
      "2023-03-28 09:46:03,517 ERROR Startup errors :\n\norg.springframework.context.ApplicationContextException: Unable to start web server\nCaused by: java.lang.IllegalArgumentException: Could not resolve placeholder 'NACOS_AUTH_IDENTITY_KEY' in value \"x\"",
      "NACOS_AUTH_IDENTITY_KEY", "does not say why"
    ),
    (
      "org.springframework.context.ApplicationContextException: Unable to start web server",
      "does not say why", "Nothing went wrong"
    ),
    // The error is unknown, but the stack frames identify the library.
    (
      "java.lang.IllegalStateException: odd end of Yg\n\tat java.base/java.util.Optional.get(Optional.java:668)\n\tat org.apache.dubbo.common.URLStrParser.parseURLBody(URLStrParser.java:162)\n\tat org.apache.dubbo.registry.nacos.NacosRegistryFactory.createRegistryCacheKey(NacosRegistryFactory.java:38)",
      "It failed in Dubbo (URLStrParser.parseURLBody)", "Nothing went wrong"
    ),
    // Errors caused by an application's own shutdown are harmless.
    (
      "2024-04-02 13:20:41.206 [shop] [DubboShutdownHook] INFO  com.alibaba.nacos.client.naming - [] com.alibaba.nacos.client.naming.remote.NamingClientProxyDelegate do shutdown begin\n2024-04-02 13:20:46.945 [shop] [DubboShutdownHook] ERROR com.alibaba.nacos.common.remote.client - [] Send request fail, request = InstanceRequest{headers={}, requestId='null'}, retryTimes = 0, errorMessage = Client not connected, current status:SHUTDOWN",
      "shut down", "9848"
    ),
    // A log viewer adds its own timestamp to every line, including stack traces.
    (
      "2025-02-06 09:31:21 2025-02-06 09:31:21,204 INFO HikariPool-1 - Starting...\n2025-02-06 09:31:24 2025-02-06 09:31:24,371 ERROR HikariPool-1 - Exception during pool initialization.\n2025-02-06 09:31:24 \n2025-02-06 09:31:24 java.sql.SQLException: Access denied for user 'shop'@'10.0.0.9' (using password: YES)",
      "refuses user or password", "Nothing went wrong"
    ),
    // After a harmless line, the shell reports why the program ended.
    (
      "2022-03-15 11:06:49,604 INFO Nacos started successfully in cluster mode. use external storage\nsh: line 17:    11 Killed                  bin/docker-startup.sh",
      "OOMKilled", "Nothing went wrong"
    ),
    // Only the tag marks this line as an error.
    (
      "[fixed-10.0.0.1_8848] [notify-error] dataId=shop.yaml, group=DEFAULT_GROUP, md5=5d41, listener=com.acme.Refresher$1@4c1f tx=",
      "notify-error", "Nothing went wrong"
    ),
    // An application's own layout, in which nothing names Nacos.
    (
      "2021-05-12 10:26:31.807 [http-nio-1] ERROR  c.acme.web.Advice Line:57  - class org.apache.dubbo.rpc.RpcException: No provider available for the service com.acme.Coupons from registry 10.0.0.1:8848",
      "finds no provider", "No Nacos server log"
    ),
    // What Spring says is the same in servers and applications.
    (
      "2025-12-02 21:14:38.066 [main] INFO  o.s.b.w.e.tomcat.TomcatWebServer - Tomcat initialized with port 8211 (http)\n2025-12-02 21:14:49.806 [main] ERROR c.a.c.n.r.NacosServiceRegistry - nacos registry, shop register failed...NacosRegistration{},\ncom.alibaba.nacos.api.exception.NacosException: Client not connected, current status:STARTING",
      "1 application with a Nacos client", "1 node of Nacos"
    ),
    // Programs in Go put tabs between the columns.
    (
      "2024-01-09T17:42:08.119+0800\terror\trpc/client.go:193\tfail to connect server: dial tcp 10.0.0.2:9848: connect: connection refused",
      "which clients need beside 8848. Run on the client host: nc -vz 10.0.0.2 8848",
      "No Nacos server log"
    ),
    // The first listed reason wins, even if a more severe, general one also matches.
    (
      "java.lang.NoClassDefFoundError: ch/qos/logback/classic/spi/ThrowableProxy",
      "was replaced while it still ran", "LEFT TO DO"
    ),
    // The end of an exception looks like a path, which alone would be a request.
    (
      "Java. Lang. NoSuchMethodError: com.alibaba.nacos.api.Stubs.open(Lcom/acme/Channel;) Lcom/acme/rpc/Stub;",
      "another version", "not understood"
    ),
    // An exception that names neither Nacos nor a known reason.
    (
      "WARN odd com.acme.wire.FrameException: ended early",
      "ended early", "No Nacos server log"
    ),
    // A web page joined several records or stack trace lines.
    (
      "2024-01-02 10:00:00,123 INFO Nacos is starting... 2024-01-02 10:00:01,123 ERROR java.sql.SQLException: Access denied for user 'shop'@'10.0.0.9'",
      "refuses user or password", "No Nacos server log"
    ),
    // Joined lines without any timestamp.
    (
      "at a.b.C.d(C.java:1) Caused by: java.sql.SQLException: Access denied for user 'shop'@'10.0.0.9'",
      "refuses user or password", "logged an error"
    ),
    // A web page inserted no-break spaces.
    (
      "java.sql.SQLException:\u{A0}Access\u{A0}denied\u{A0}for\u{A0}user\u{A0}'shop'@'10.0.0.9'",
      "refuses user or password", "logged an error"
    ),
    // An API response.
    (
      "{\"timestamp\":\"2024-01-02T10:00:00.123+08:00\",\"status\":500,\"message\":\"java.sql.SQLException: Access denied for user 'shop'@'10.0.0.9'\"}",
      "refuses user or password", "too few to show"
    ),
    // The innermost exception is shown whichever reason matches.
    (
      "2024-01-02 10:00:01,123 ERROR HikariPool-1 - Exception during pool initialization.\n\ncom.mysql.cj.jdbc.exceptions.CommunicationsException: Communications link failure\nCaused by: java.net.UnknownHostException: shop-db",
      "The innermost exception is UnknownHostException: shop-db", "No pattern knows"
    ),
    // A few lines without errors do not justify an all-clear.
    (
      "2024-01-02 10:00:01,123 INFO Client connection 10.0.3.44:8081#true disconnect, remove instances and subscribers",
      "a client is gone", "Nothing went wrong"
    ),
    // A 1.x instance that survives repeated removals.
    (
      "2021-06-02 09:10:05,120 INFO [AUTO-DELETE-IP] service: DEFAULT_GROUP@@stock, ip: {\"ip\":\"10.0.3.44\",\"port\":8081,\"ephemeral\":true,\"clusterName\":\"DEFAULT\",\"lastBeat\":1622590000000}\n2021-06-02 09:10:20,120 INFO [AUTO-DELETE-IP] service: DEFAULT_GROUP@@stock, ip: {\"ip\":\"10.0.3.44\",\"port\":8081,\"ephemeral\":true,\"clusterName\":\"DEFAULT\",\"lastBeat\":1622590000000}",
      "the same old heartbeat", "Nothing went wrong"
    ),
    // An application that nobody else can call.
    (
      "2024-03-11 10:02:11.520  INFO 18 --- [main] c.a.c.n.registry.NacosServiceRegistry    : nacos registry, DEFAULT_GROUP stock 192.168.56.1:8081 register finished",
      "virtual network card", "LEFT TO DO"
    ),
    // A closed client is not a port problem.
    (
      "com.alibaba.nacos.api.exception.NacosException: Client not connected, current status:SHUTDOWN",
      "after it had been shut down", "9848"
    ),
    // An earlier restart does not resolve an ongoing error.
    (
      "2024-01-02 09:50:00,000 INFO Nacos started successfully in stand alone mode. use external storage\n2024-01-02 10:00:00,000 WARN [WatchFileCenter] start close\n2024-01-02 10:01:00,000 INFO Nacos started successfully in stand alone mode. use external storage\n2024-01-02 10:09:00,000 ERROR HikariPool-1 - Exception during pool initialization.\njava.sql.SQLException: Access denied for user 'shop'@'10.0.0.9'",
      "was restarted", "Over since"
    ),
    // An error that needs a restart explains the timeout after it.
    (
      "2024-06-03 08:12:40,118 ERROR dump failed\njava.lang.OutOfMemoryError: Java heap space\njava.net.SocketTimeoutException: Read timed out",
      "ran out of memory", "Nothing went wrong"
    ),
    // Startup does not excuse an error at the end of the log.
    (
      "2024-05-14 18:40:02,117 INFO ========= The raft protocol is starting... =========\n2024-05-14 18:40:10,851 ERROR ReadIndex has error : read-index request timeout, go to Leader read.",
      "TO CHECK", "harmless"
    ),
    // A symptom is not reported as one of its possible causes.
    (
      "com.alibaba.nacos.api.exception.NacosException: Client not connected, current status:STARTING",
      "cannot prove the cause", "9848 does not answer"
    ),
    // A specific reason replaces the pattern's default guess.
    (
      "2024-03-11 10:02:11.520 ERROR 18 --- [main] c.a.n.c.a.i.process.HttpLoginProcessor   : [NacosClientAuthServiceImpl] login http request failed url: http://10.0.0.5:8848/nacos/v1/auth/users/login, params: {username=shop}, errorMsg: Read timed out",
      "did not answer in time", "password is wrong"
    ),
    // The name of the file is not that of the application.
    (
      "2024-03-11 10:02:11.520 ERROR 18 --- [main] c.a.n.c.remote.client.grpc.GrpcClient    : Server check fail, please check server 127.0.0.1 ,port 9848 is available , error ={}",
      "application gets no answer", "paste gets"
    ),
    // Nobody knows who wrote a line without a time.
    ("exec bin/docker-startup.sh: exec format error", "Lines without a time", "1 application"),
    // A shutdown is attributed to a stop signal.
    (
      "2024-01-02 10:00:00,000 WARN [NotifyCenter] Start destroying Publisher\n2024-01-02 10:00:00,010 WARN [WatchFileCenter] start close",
      "sent a stop signal", "normally"
    ),
    // An unknown error in the code of Nacos.
    (
      "java.lang.NullPointerException: null\n\tat com.alibaba.nacos.core.Shelf.count(Shelf.java:12)",
      "It failed in Nacos (Shelf.count). Unless the message names a setting", "Look there first"
    ),
    // A long quote keeps its end.
    (
      "2024-01-02 10:00:01,123 ERROR " + String(repeating: "shelf and ", count: 25)
        + "the door is stuck",
      "the door is stuck", "Nothing went wrong"
    ),
    // A stack frame is not an exception.
    (
      "java.lang.reflect.InaccessibleObjectException: module java.base does not \"opens java.util\" to unnamed module @1a\nat java.base/java.lang.reflect.AccessibleObject.throwInaccessibleObjectException(AccessibleObject.java:1)",
      "--add-opens=java.base/java.util", "innermost"
    ),
    // Suppressed exceptions are ignored, and a bracketed logger is not part of the message.
    (
      "2024-01-02 10:00:01.100 ERROR [main] [ShopHelper:12] - The till jammed\nSuppressed: a.b.ShopHelperException: c",
      "error: The till jammed.", "innermost"
    ),
    // An editor's list of matches.
    (
      "\tLine 882041: 2021-03-04 16:01:48,230 ERROR Naming health check fail.",
      "says that it is not ready", "No Nacos server log"
    ),
    // Evidence in the paste chooses the advice.
    (
      "org.rocksdb.RocksDBException: Failed to open NewSequentialFileE:\\shop\\data\\protocol\\raft\\naming_service_metadata\\log/MANIFEST-000004: ????\n\tat org.rocksdb.RocksDB.open(Native Method)",
      "it loses persistent instances", "Visual C++"
    ),
    (
      "# A fatal error has been detected by the Java Runtime Environment:\n#  EXCEPTION_ILLEGAL_INSTRUCTION (0xc000001d) at pc=0x1, pid=7\n# Problematic frame:\n# C  [librocksdbjni1234.dll+0x1a2b]",
      "Java crashed in RocksDB", "Problematic frame"
    ),
    (
      "java.lang.IllegalStateException: Cannot load driver class: org.shop.Driver",
      "-Dloader.path", "db.url.0"
    ),
    // The suggested command uses the address from the line.
    (
      "java.net.ConnectException: Connection refused: shop-nacos/10.0.0.7:19848",
      "nc -vz 10.0.0.7 19848", "HOST"
    ),
    (
      "2024-05-01 12:00:00,100 ERROR stock failed, caused: Timeout connecting to [/10.0.4.8:7001];",
      "nc -vz 10.0.4.8 7001", "HOST"
    ),
    // A gateway's upstream is a provider, unless it has a port or path of Nacos.
    (
      #"2024/05/01 12:00:00 [error] 8#8: *3 upstream timed out (110: Connection timed out) while connecting to upstream, client: 10.0.0.9, upstream: "http://10.0.4.8:7001/stock""#,
      "to 10.0.4.8:7001 timed out", "proxy_read_timeout"
    ),
    (
      "curl -X DELETE 'http://10.0.0.1:8848/nacos/v1/ns/instance?serviceName=stock&ip=10.0.4.8&port=7001'",
      "its answer is missing", "not understood"
    ),
    (
      #"{"name":"G@@stock","cacheMillis":10000,"hosts":[{"ip":"10.0.4.8","port":7001,"healthy":true}],"reachProtectionThreshold":true}"#,
      "stock has reached its protection threshold", "not enough"
    ),
    // Lines without a fault are shown with their values.
    (
      "2024-05-01 12:00:00,100 INFO [PUSH-SUCC] 8ms, all delay time 534ms, SLA 535ms, Service{namespace='public', group='G', name='stock', ephemeral=true, revision=9}, originalSize=2, DataSize=2, target=10.0.0.6",
      "service stock; group G; list size 2", "raise the level"
    ),
    (
      (1...5).map {
        "2024-05-01 12:0\($0):00,100 INFO Client connection 10.0.4.8:7001#true disconnect, remove instances and subscribers"
      }.joined(separator: "\n"), "10.0.4.8:7001 was removed 5 times", "UDP"
    ),
    // A timeout does not say why a start failed.
    (
      "2024-05-01 12:00:09,100 ERROR [serverlist] exception, error : caused: connect timed out;\n2024-05-01 12:00:09,400 ERROR Startup errors : \njava.net.SocketTimeoutException: connect timed out",
      "without conf/cluster.conf", "firewall"
    ),
    // A stack frame shows where something failed, not why.
    (
      "java.lang.NullPointerException\n\tat com.alibaba.nacos.common.utils.VersionUtils.<clinit>(VersionUtils.java:47)\n\tat com.alibaba.nacos.core.cluster.ServerMemberManager.init(ServerMemberManager.java:150)",
      "nacos-version.txt", "cluster.conf"
    ),
    // A known message in another spelling, and a text of the console.
    ("java.lang.IllegalStateException: Server is DOWN now", "refuses requests", "No pattern knows"),
    ("没有命名空间的访问权限", "ROLE_ADMIN", "No Nacos server log"),
    ("bin/start.sh: line 9: bash: not found", "apk add bash", "No Nacos server log"),
    // A harmless warning is no task.
    (
      "2025-01-02 10:00:01.123  WARN 1 --- [main] c.a.nacos.client.logging.NacosLogging : Load Logback Configuration of Nacos fail, message: Could not initialize Logback Nacos logging from classpath:nacos-logback.xml",
      "does no harm", "TO CHECK"
    ),
    // An error is reported even next to matching, startup or harmless lines.
    (
      "shelf: cannot be opened\n2025-01-02 10:00:01,123 INFO Nacos Log files: /srv/logs",
      "logged an error: shelf: cannot be opened", "too few to show"
    ),
    (
      "2025-01-02 10:00:01,123 INFO Nacos started successfully in stand alone mode. use embedded storage\nsh: 1: shelf: Permission denied",
      "A file could not be used", "too few to show"
    ),
    (
      "2025-01-02 10:00:01.123  WARN 1 --- [main] c.a.nacos.client.logging.NacosLogging : Load Logback Configuration of Nacos fail, message: Could not initialize Logback Nacos logging from classpath:nacos-logback.xml\n2025-01-02 10:00:01.523 ERROR 1 --- [main] c.shop.Boot : the shelf is upside down",
      "the shelf is upside down", "no certain fault"
    ),
    ("ErrCode:500, ErrMsg:shelf is full", "An error was logged", "too few to show"),
    ("shelf: connection error: link went away", "nc -vz", "No Nacos server log"),
    (
      #"{"timestamp":"2025-01-02T10:00:01.123+08:00","status":500,"error":"Internal Server Error","message":"shelf is odd","path":"/nacos/v1/shelf"}"#,
      "shelf is odd", "not understood"
    ),
    // Fragments of one error form one task, and a paste gets no occurrence count.
    (
      "caused: shelf error,\nrow=7\n];nested exception is org.shop.ShelfSQLException: no such shelf",
      "1 thing to check", "similar"
    ),
    ("java.lang.OutOfMemoryError: Metaspace", "Usual cause:", "logged 1 time"),
    // The stack frames show that a server wrote the line.
    (
      "2025-01-02 10:00:01,123 ERROR shelf is closed\norg.shop.ShelfException: closed\n\tat com.alibaba.nacos.core.Shelf.open(Shelf.java:3)",
      "1 node of Nacos", "application"
    ),
    // An unknown error gets the advice for its family, even inside a wrapper message.
    ("org.shop.ShelfSQLException: shelf 7 is odd", "datasource plugin", "first error before"),
    (
      "Error creating bean with name 'shelf': failed; nested exception is org.shop.ShelfException: bad certificate",
      "The innermost exception is ShelfException: bad certificate. The encrypted",
      "No pattern knows"
    ),
    // Users whose settings are correct get a next step, as do lines without an error.
    (
      "NacosException: Client not connected, current status:STARTING",
      "If your settings are right and it still fails", "In Go"
    ),
    (
      "2025-01-02 10:00:01,123 INFO Nacos Log files: /srv/logs", "If something does not work",
      "suspect a bug"
    ),
    // A bug is suggested only if the cause is unknown, and only once.
    ("org.shop.ShelfException: the door is stuck", "suspect a bug", "logs/nacos.log"),
    ("java.sql.SQLException: Access denied for user 'shop'@'10.0.0.9'", "mysql", "suspect a bug"),
    ("TypeError: shelf is no number", "upgrade it", "suspect a bug"),
    // The words of the answer do not contradict the line.
    (
      "2025-01-02 10:00:01,123 ERROR Server check fail, please check server 10.0.0.9 ,port 9849 is available , error ={}\nio.grpc.StatusRuntimeException: UNAVAILABLE: Network closed for unknown reason",
      "tls.compatibility", "port 9848"
    ),
    // The size distinguishes a large message from a garbled one.
    (
      "gRPC message exceeds maximum size 10485760: 1819043176", "3.1.2", "Make the metadata smaller"
    ),
    ("gRPC message exceeds maximum size 10485760: 12000000", "Make the metadata smaller", "3.1.2"),
    // A line without its exception gets the step for the work that failed.
    ("shop - save snapshot error", "JM.SNAPSHOT.PATH", "No pattern knows"),
    ("Fail to check replicator connection to peer=10.0.0.9:7848", "removePeer", "Kind of line"),
    (
      "Execute listen config change error\njava.net.UnknownHostException: shop-nacos",
      "shop-nacos", "The exception below"
    ),
    // /etc/hosts is not suggested for a pod name.
    (
      "java.net.UnknownHostException: reg-0.reg-hs.shop.svc.cluster.local",
      "publishNotReadyAddresses", "/etc/hosts"
    ),
    // A failure is recognised even if it ends like the banner or is part of a traceback.
    (
      "The shelf is incompatible, replace it before you start Nacos", "An error was logged",
      "banner"
    ),
    ("  File \"/srv/shop/shelf.py\", line 7, in fill\n    shelf.fill()", "shelf.py", "all is well"),
    // Fragments get an answer: in other letter case, with a minor reason, or with a Nacos class.
    ("ACCESS DENIED FOR USER 'shop'@'10.0.0.9'", "mysql", "No pattern knows"),
    ("shop: Connection is unregistered", "long pauses", "No Nacos server log"),
    ("com.alibaba.nacos.shop.Shelf[12] is slow today", "first error", "No Nacos server log"),
    // Guesses are marked as such, harmless lines are not bugs, and placeholders are not names.
    ("invalid shelf in aisle 4", "If the message names a value", "was refused"),
    (
      "shop: read cache file Config Encrypted Data Key failed. cause file doesn't exist", "no harm",
      "suspect a bug"
    ),
    ("dataId={}, group=SHOP, listener is not finish yet", "jstack", "{}"),
    // Known lines of one failure are one task, which leads with the innermost reason; two failures are two.
    (
      "login failed: {\"code\":403,\"message\":\"unknown user!\"}\nNacosException: http error, code=403,dataId=shop.yaml",
      "cannot log in to Nacos: Nacos refuses username", "(403)"
    ),
    (
      "java.lang.IllegalStateException: No DataSource set\njava.sql.SQLException: Access denied for user 'shop'@'10.0.0.9'",
      "refuses user or password", "No database could be opened"
    ),
    (
      [5, 6].map {
        "2024-03-11 10:02:11.520 ERROR 18 --- [main] c.a.n.c.remote.client.grpc.GrpcClient : Server check fail, please check server 10.0.0.\($0) ,port 9848 is available , error ={}\n"
      }.joined()
        + "2024-03-11 10:02:19.220 ERROR 18 --- [main] c.a.c.n.registry.NacosServiceRegistry : nacos registry, shop register failed...NacosRegistration{},\nNacosException: Client not connected, current status:STARTING",
      "does not answer application at port 9848 (also 10.0.0.", "TO CHECK"
    ),
    (
      "java.lang.OutOfMemoryError: Metaspace\njava.sql.SQLException: Access denied for user 'shop'@'10.0.0.9'",
      "2 things left to do", "TO CHECK"
    ),
    // A server may write its console in the layout of an application.
    (
      "2024-01-02 10:00:01.123 ERROR 1 --- [main] c.a.n.c.l.StartingApplicationListener : Startup errors : \norg.shop.ShelfException: odd",
      "1 node of Nacos", "application with"
    ),
    (
      "2024-01-02 10:00:00.123  INFO 1 --- [main] com.alibaba.nacos.core.cluster : The shelf is ready\n2024-01-02 10:00:01.123 ERROR 1 --- [main] c.a.n.c.remote.client.grpc.GrpcClient : Server check fail, please check server 10.0.0.5 ,port 9849 is available , error ={}",
      "1 node of Nacos", "application with"
    ),
    // A harmless warning is not the cause of the error after it.
    (
      "2025-01-02 10:00:01.123  WARN 1 --- [t] c.a.nacos.client.logging.NacosLogging : Load Logback Configuration of Nacos fail, message: Could not initialize Logback Nacos logging from classpath:nacos-logback.xml\n2025-01-02 10:00:01.223 ERROR 1 --- [t] c.a.nacos.client.config.impl.CacheData : [shop] [notify-error] dataId=shop.yaml, group=G, md5=1",
      "shop.yaml", "no certain fault"
    ),
    // A server in an IDE uses the application layout; later application lines must not hide its errors.
    (
      "2025-01-02 10:00:01.123  WARN 9 --- [ElectionTimer1] com.alipay.sofa.jraft.core.NodeImpl : Node <g1/10.0.0.7:7848> can't do preVote as it is not in conf <ConfigurationEntry [id=LogId [index=6, term=6], conf=10.0.0.2:7848, oldConf=]>.\nCaused by: ErrCode:-401, ErrMsg:Client not connected, current status:STARTING\n\tat com.alibaba.cloud.nacos.registry.NacosServiceRegistry.register(NacosServiceRegistry.java:75)",
      "the node calls itself 10.0.0.7:7848", "1 application"
    ),
    (
      "2025-01-02 10:00:01.123  WARN 9 --- [ElectionTimer1] com.alipay.sofa.jraft.core.NodeImpl : Node <g1/10.0.0.7:7848> can't do preVote as it is not in conf <ConfigurationEntry [id=LogId [index=6, term=6], conf=10.0.0.2:7848, oldConf=]>.\n2025-01-02 10:00:05.123 ERROR 3 --- [main] c.a.c.n.registry.NacosServiceRegistry : the shelf is upside down",
      "the node calls itself 10.0.0.7:7848", "Nothing went wrong"
    ),
    // A programming error is not a database failure, whatever the message suggests.
    (
      "2025-01-02 10:00:01,123 ERROR Check changed configs error\njava.lang.NullPointerException: shelf\n\tat com.alibaba.nacos.config.server.Shelf.turn(Shelf.java:1)",
      "Shelf.turn", "db.url.0"
    ),
    // A library inside the client is not where Nacos failed.
    (
      "java.lang.IllegalStateException: the shelf is upside down\n\tat com.alibaba.nacos.shaded.io.grpc.Call.run(Call.java:1)\n\tat com.shop.Shelf.turn(Shelf.java:1)",
      "com.shop.Shelf.turn", "Call.run"
    ),
    (
      "Traceback (most recent call last):\n  File \"/lib/python3.9/site-packages/shop/shelf.py\", line 7, in turn\n    turn()\n  File \"/lib/python3.9/urllib/request.py\", line 9, in open\n    go()",
      "shelf.py:7", "request.py"
    ),
    // Spring writes the same in servers and applications.
    (
      "com.alibaba.nacos.api.exception.NacosException: Client not connected, current status:STARTING\n2025-01-02 10:00:01.123  INFO 7 --- [main] o.s.s.c.ThreadPoolTaskScheduler : Shutting down ExecutorService 'shelves'",
      "1 application", "node of Nacos"
    ),
    // Web pages use curly quotes.
    (
      "java.sql.SQLSyntaxErrorException: Table ‘shelf.config_info‘ doesn‘t exist", "schema", "‘"
    ),
    // Advice names the default ports.
    (
      "ERROR [DISTRO-INIT] load snapshot Nacos:Naming:v2:ClientData from 10.0.0.2:8868 failed.",
      "Your line has 8868", "LEFT TO DO"
    ),
    (
      "ERROR [DISTRO-INIT] load snapshot Nacos:Naming:v2:ClientData from 10.0.0.2:8848 failed.",
      "9849", "Your line has"
    ),
    // A method name after the logger is also a column.
    (
      "2025-01-02 10:00:01.123 [ERROR][nacos.client.task-0][com.shop.Shelf-turn][eu] - the shelf is upside down",
      "error: the shelf is upside down", "com.shop"
    ),
    // A shell error starts with a file name, like grep output.
    ("/srv/shop/shop.log: Permission denied", "A file could not be used", "grep"),
    // The start script guesses, and then gives up.
    (
      "dirname: missing operand\nERROR: Please set the JAVA_HOME variable in your environment, We need java(x64)! jdk8 or later is better! !!",
      "finds no 64-bit Java", "TO CHECK"
    ),
    // A harmless line beside an open error does not settle it.
    (
      "2025-01-02 10:00:01.123  WARN 1 --- [main] c.a.nacos.client.logging.NacosLogging : Load Logback Configuration of Nacos fail, message: x\n2025-01-02 10:00:09.523 ERROR 1 --- [main] c.shop.Boot : the shelf is upside down",
      "suspect a bug", "LEFT TO DO"
    ),
  ]

  @Test("Each kind of paste gets its expected answer", arguments: pastes.indices)
  func paste(_ number: Int) throws {
    let paste = Self.pastes[number]
    let answer = try Self.answer(paste.text, showsAll: true)
    #expect(answer.contains(paste.says), "\(answer)")
    #expect(!answer.contains(paste.not), "\(answer)")
  }

  private static func answer(_ text: String, showsAll: Bool = false) throws -> String {
    var options = RenderOptions()
    options.all = showsAll
    return try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("paste.txt")
      try Data((text + "\n").utf8).write(to: file)
      return ShortAnswerText.render(Diagnosis(Analysis().report(words: [file.path])), options)
    }.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  @Test(
    "The short answer keeps what the line itself shows",
    arguments: ["The innermost exception is UnknownHostException: shop-db", "Your line has 8868"])
  func keptInShort(_ words: String) throws {
    let paste = try #require(Self.pastes.first { $0.says == words })
    #expect(try Self.answer(paste.text).contains(words))
  }

  @Test("The short answer never gives a last resort without its warning")
  func lastResort() throws {
    let paste = try #require(Self.pastes.first { $0.says == "it loses persistent instances" })
    let short = try Self.answer(paste.text)
    #expect(short.contains("reset raft") == short.contains(paste.says))
    #expect(short.contains("--all"))
  }

  @Test(
    "A JSON answer is one record, however it is indented", arguments: ["", "  ", "\t", "        "])
  func indentedAnswer(_ indent: String) throws {
    let members = [
      #""code":20002"#, #""message":"parameter validate error""#, #""data":"content is blank : ""#,
    ]
    let indented = "{\n" + members.map { indent + $0 }.joined(separator: ",\n") + "\n}"
    #expect(try Self.answer(indented) == Self.answer("{" + members.joined(separator: ",") + "}"))
  }

  @Test(
    "Lines on standard input get the answer of a file",
    arguments: [
      "cat \"$1\" | \"$0\" -", "\"$0\" - < \"$1\"",
      // Delayed lines, as from a terminal.
      "(head -n 1 \"$1\"; sleep 0.3; tail -n +2 \"$1\") | \"$0\" -",
    ])
  func piped(_ command: String) throws {
    let paste = """
      09:15:02.100 [main] INFO  com.shop.Main - [run,12] - starting
      09:15:04.200 [main] WARN  c.a.c.n.c.Builder - [load,87] - Ignore the empty nacos configuration \
      and get it based on dataId[shop.yml] & group[DEFAULT_GROUP]

      """
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("paste.txt")
      try Data(paste.utf8).write(to: file)
      let piped = try ToolRunner.run(
        "/bin/sh", ["-c", command + " --brief", ToolRunner.path, file.path])
      #expect(try piped.out == ToolRunner.run([file.path, "--brief"]).out)
      #expect(piped.out.contains("shop.yml"), "\(piped.out)")
    }
  }

  @Test("Server and application lines in one paste are attributed separately")
  func bothSides() throws {
    let lines = [
      "2024-04-02 13:20:41,206 ERROR [master-db] master db not found.",
      "2024-04-02 13:20:46.945  WARN 7 --- [main] c.a.c.n.c.Builder : Ignore the empty nacos "
        + "configuration and get it based on dataId[shop.yml] & group[DEFAULT_GROUP]",
    ]
    for paste in [lines, lines.reversed()] {
      let report = try ScratchDirectory.with { folder in
        let file = folder.appendingPathComponent("paste.txt")
        try Data((paste.joined(separator: "\n") + "\n").utf8).write(to: file)
        return Analysis().report(words: [file.path])
      }
      let affectedNodes = report.findings.filter(\.isLoggedError).map(\.nodes.affected)
      #expect(affectedNodes == [["nacos"], ["application"]] && report.coverage.isBalanced)
    }
  }

  @Test("The console of an application is read beside a server's log, though it has no date")
  func undatedBeside() throws {
    let logs = [
      "nacos.log": "2024-04-02 13:20:41,206 INFO Nacos started successfully in stand alone mode.\n",
      "shop.log": "13:25:04.200 [main] WARN  c.a.c.n.c.Builder - [load,87] - Ignore the empty "
        + "nacos configuration and get it based on dataId[shop.yml] & group[DEFAULT_GROUP]\n",
    ]
    let report = try LoggedErrorTests.report(logs)
    #expect(LoggedErrorTests.errors(report).map { $0.title.en.contains("shop.yml") } == [true])
    #expect(report.inputProblems.isEmpty && report.coverage.isBalanced)
  }

  @Test("No cause begins with the words that the answer puts in front of it")
  func causes() throws {
    let folder = Fixture.package.appending(path: "patterns")
    let opening = /cause: \{(?:en: '(?:Usually|Most often|Often) |.*zh: '(?:通常是|最常见|常见原因))/
    for name in try FileManager.default.contentsOfDirectory(atPath: folder.path)
    where name.hasSuffix(".yml") {
      let text = try String(contentsOf: folder.appending(path: name), encoding: .utf8)
      let causes = text.split(separator: "\n").filter { $0.hasPrefix("      cause:") }
      #expect(!causes.contains { $0.dropFirst(6).starts(with: opening) }, "\(name)")
    }
  }

  @Test("A saved paste is not named after its folder, and a matched reason counts as recognised")
  func saved() throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("error.log")
      try Data("java.lang.OutOfMemoryError: Java heap space\n".utf8).write(to: file)
      let answer = try ToolRunner.run([file.path, "--brief"])
      #expect(answer.status == 1)
      #expect(answer.out.contains("nacos ran out of memory"), "\(answer.out)")
    }
  }

  @Test("Prose without an error is not treated as a log")
  func noLog() throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("notes.txt")
      try Data("spring.cloud.nacos.discovery.fail-fast=true\nnacos runs on three hosts\n".utf8)
        .write(to: file)
      #expect(Analysis().report(words: [file.path]).nodes.isEmpty)
    }
  }
}
