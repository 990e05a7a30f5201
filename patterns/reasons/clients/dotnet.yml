# .NET programs and nacos-sdk-csharp.
patterns:
  - id: reasons-about-clients.dotnet-uri
    says: {en: 'the .NET client does not know the address under which to register this application', zh: '.NET 客户端无法确定本应用的注册地址'}
    reason: '^.*\bat Nacos\.AspNetCore\.\w{4,40}\.GetUri\('
    trouble:
      severity: critical
      title: {en: 'the .NET client does not know the address under which to register this application', zh: '.NET 客户端无法确定本应用的注册地址'}
      cause: {en: 'Neither Ip and Port nor an address of the web server is known when it starts; behind IIS and in tests that is usual.', zh: '启动时既没有配置 Ip 和 Port，也取不到 Web 服务器的监听地址；在 IIS 后面或测试环境中很常见。'}
      remedy: {en: 'Write "Ip" and "Port" into the section nacos of appsettings.json, or set ASPNETCORE_URLS=http://*:8080. Update nacos-sdk-csharp.AspNetCore.', zh: '在 appsettings.json 的 nacos 节点中写明 Ip 和 Port，或设置 ASPNETCORE_URLS=http://*:8080，并升级 nacos-sdk-csharp.AspNetCore。'}
      see: https://github.com/catcherwong/nacos-sdk-csharp/issues/17
    source: {class: 'nacos-sdk-csharp', versions: 'all'}
    samples:
      - line: '   at Nacos.AspNetCore.StatusReportBgTask.GetUri(IFeatureCollection features, NacosAspNetCoreOptions config)'
  - id: reasons-about-clients.dotnet-method
    says: {en: 'a package does not fit the version of the .NET client of Nacos', zh: '某个组件与 Nacos .NET 客户端的版本不匹配'}
    reason: '^.*(?:Method not found: |TypeLoadException: ).{1,120}\bNacos\.\w'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'a package does not fit the version of the .NET client of Nacos', zh: '某个组件与 Nacos .NET 客户端的版本不匹配'}
      cause: {en: 'It was built for another version of nacos-sdk-csharp than the one that is installed.', zh: '该组件是按另一个版本的 nacos-sdk-csharp 编译的，与当前安装的版本不同。'}
      remedy: {en: 'Run "dotnet list package --include-transitive" and look for Nacos. Give all packages nacos-sdk-csharp* one version, and update the package whose name is below "at"; Ocelot.Provider.Nacos fits 1.1.0 and later.', zh: '执行 dotnet list package --include-transitive 查找 Nacos 相关的包。所有 nacos-sdk-csharp* 包使用同一版本，并升级堆栈中出现的组件；Ocelot.Provider.Nacos 需要 1.1.0 及以后版本。'}
      see: https://github.com/softlgl/Ocelot.Provider.Nacos/issues/11
    source: {class: '.NET', versions: 'all'}
    samples:
      - line: 'Unhandled exception. System.MissingMethodException: Method not found: ''Void Nacos.BeatInfo.set_weight(Double)''.'
      - line: 'System.TypeLoadException: Could not load type ''Nacos.V2.INacosNamingService'' from assembly ''Nacos, Version=1.3.5.0''.'
  - id: reasons-about-clients.dotnet-config-json
    says: {en: 'the configuration from Nacos is no valid JSON', zh: '从 Nacos 读取的配置不是合法的 JSON'}
    reason: '^.*\bat Nacos\.Microsoft\.Extensions\.Configuration\.DefaultJsonConfigurationStringParser\.'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the .NET client could not read a configuration from Nacos as JSON', zh: '.NET 客户端无法将 Nacos 中的配置解析为 JSON'}
      cause: {en: 'The .NET client reads JSON unless a parser for YAML or INI is set. A missing quote is enough, and so is an empty configuration.', zh: '.NET 客户端默认按 JSON 解析，除非设置了 YAML 或 INI 解析器。缺少一个引号或内容为空都会失败。'}
      remedy: {en: 'Choose the format JSON in the console, correct what it marks and publish. For YAML add the package nacos-sdk-csharp.YamlParser. "Optional": true for that listener lets the program start without it.', zh: '在控制台把格式选为 JSON，改正标出的错误后发布。使用 YAML 时添加 nacos-sdk-csharp.YamlParser 包。为该监听项设置 "Optional": true 可在缺少配置时启动。'}
      see: https://github.com/nacos-group/nacos-sdk-csharp/issues/291
    source: {class: 'nacos-sdk-csharp', versions: 'all'}
    samples:
      - line: '   at Nacos.Microsoft.Extensions.Configuration.DefaultJsonConfigurationStringParser.ParseString(String input)'
  - id: reasons-others-byhand.dotnet-no-http
    says: {en: 'a .NET application got an answer that is no HTTP', zh: '.NET 应用收到的响应不是 HTTP'}
    reason: '^.*The server returned an invalid or unrecognized response'
    trouble:
      severity: warning
      title: {en: 'a .NET application got an answer that is not HTTP', zh: '.NET 应用收到的响应不是 HTTP'}
      cause: {en: 'The address has the gRPC port (9848), or http where the server wants https.', zh: '地址使用了 gRPC 端口（9848），或服务端要求 https 而使用了 http。'}
      remedy: {en: 'Write port 8848 in ServerAddresses, and the right one of http:// and https://.', zh: 'ServerAddresses 中填写 8848 端口，并正确使用 http:// 或 https://。'}
    source: {class: '.NET', versions: 'all'}
    samples:
      - line: 'System.Net.Http.HttpRequestException: The server returned an invalid or unrecognized response.'
  - id: reasons-others-dotnet.register
    before: [reasons-others-dotnet.ssl]
    says: {en: 'the .NET application could not register in Nacos or leave it', zh: '.NET 应用注册或注销 Nacos 实例失败'}
    reason: '^.*register instance error, count = \d'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'the .NET application could not register in Nacos or leave it', zh: '.NET 应用注册或注销 Nacos 实例失败'}
      cause: {en: 'It tries three times. The exception below the line has the reason: often port 9848 does not answer or the login is refused.', zh: '会重试三次，下面的异常是具体原因：常见为 9848 端口无响应或登录被拒绝。'}
      remedy: {en: 'From the host of the application: nc -vz HOST 9848 (main port + 1000). Without that port set NamingUseRpc to false. Check UserName, Password and Namespace (its id) in appsettings.json.', zh: '在应用主机执行 nc -vz HOST 9848（主端口 + 1000）；无法开放该端口时把 NamingUseRpc 设为 false。检查 appsettings.json 中的 Namespace（填 ID）、UserName 和 Password。'}
      see: https://github.com/nacos-group/nacos-sdk-csharp/issues/87
    source: {class: 'nacos-sdk-csharp', versions: 'all'}
    samples:
      - line: 'register instance error, count = 1'
      - line: 'deregister instance error, count = 3'
  - id: reasons-others-dotnet.urls
    says: {en: 'the .NET application cannot send its own address to Nacos', zh: '.NET 应用无法确定要注册到 Nacos 的地址'}
    reason: '^.*Invalid ip address from (?<name>ASPNETCORE_URLS|--urls)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the .NET application cannot take its own address for Nacos from {name}', zh: '.NET 应用无法从 {name} 中得到要注册的地址'}
      cause: {en: 'It has a host name, and Nacos wants an IP address.', zh: '其中是主机名，而 Nacos 需要 IP 地址。'}
      remedy: {en: 'Write http://*:8080 there, or set "Ip" and "Port" in the section "nacos" of appsettings.json.', zh: '写成 http://*:8080，或在 appsettings.json 的 nacos 节中设置 Ip 和 Port。'}
    source: {class: 'nacos-sdk-csharp', versions: 'all'}
    samples:
      - line: 'Nacos.V2.Exceptions.NacosException: Invalid ip address from ASPNETCORE_URLS'
        fields: {name: 'ASPNETCORE_URLS'}
      - line: 'Nacos.V2.Exceptions.NacosException: Invalid ip address from --urls'
        fields: {name: '--urls'}
  - id: reasons-others-dotnet.service-missing
    says: {en: 'the .NET application did not add the Nacos client to its services', zh: '.NET 应用没有注册 Nacos 客户端服务'}
    reason: '^.*(?:Unable to resolve service for type|No service for type) ''(?<name>Nacos\.\w[\w.]{2,100})'''
    trouble:
      severity: critical
      title: {en: 'the .NET application wants {name}, which was not added to its services', zh: '.NET 应用需要 {name}，但没有注册该服务'}
      cause: {en: 'The line that adds the client is missing in Program.cs or Startup.cs.', zh: 'Program.cs 或 Startup.cs 中缺少添加客户端的代码。'}
      remedy: {en: 'For configurations add services.AddNacosV2Config(Configuration), for services services.AddNacosV2Naming(Configuration), to register itself services.AddNacosAspNet(Configuration).', zh: '读取配置加 services.AddNacosV2Config(Configuration)，服务发现加 services.AddNacosV2Naming(Configuration)，注册自身加 services.AddNacosAspNet(Configuration)。'}
    source: {class: 'ASP.NET Core, nacos-sdk-csharp', versions: 'all'}
    samples:
      - line: 'System.InvalidOperationException: Unable to resolve service for type ''Nacos.V2.INacosNamingService'' while attempting to activate ''Orders.Controllers.HomeController''.'
        fields: {name: 'Nacos.V2.INacosNamingService'}
      - line: 'No service for type ''Nacos.V2.INacosConfigService'' has been registered.'
        fields: {name: 'Nacos.V2.INacosConfigService'}
  - id: reasons-others-dotnet.di-config
    says: {en: 'the .NET application reads its configuration before the Nacos client exists', zh: '.NET 应用在创建 Nacos 客户端之前读取配置'}
    reason: '^.*Can''t get INacosConfigService instance from DI Container'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the .NET application reads its configuration before the Nacos client exists', zh: '.NET 应用在创建 Nacos 客户端之前读取配置'}
      cause: {en: 'The client for configurations was not added to the services.', zh: '没有把配置客户端加入服务。'}
      remedy: {en: 'Call services.AddNacosV2Config(Configuration) first, or use builder.Host.UseNacosConfig(section: "NacosConfig"), which makes its own client.', zh: '先调用 services.AddNacosV2Config(Configuration)，或改用会自行创建客户端的 builder.Host.UseNacosConfig(section: "NacosConfig")。'}
    source: {class: 'nacos-sdk-csharp', versions: 'all'}
    samples:
      - line: 'Nacos.V2.Exceptions.NacosException: Can''t get INacosConfigService instance from DI Container'
  - id: reasons-others-dotnet.listeners-empty
    says: {en: 'the .NET application does not say which configurations it wants', zh: '.NET 应用没有指定要读取哪些配置'}
    reason: '^.*Listeners is empty!!'
    trouble:
      severity: critical
      title: {en: 'the .NET application does not say which configurations it wants', zh: '.NET 应用没有指定要读取哪些配置'}
      cause: {en: 'The list "Listeners" is empty, or the program reads another section of appsettings.json.', zh: 'Listeners 列表为空，或程序读取的是 appsettings.json 的另一个节。'}
      remedy: {en: 'In the section that UseNacosConfig names (NacosConfig) add to "Listeners" an entry with DataId, Group and Optional.', zh: '在 UseNacosConfig 指定的节（NacosConfig）的 Listeners 中加入一项，填写 DataId、Group 和 Optional。'}
    source: {class: 'nacos-sdk-csharp', versions: 'all'}
    samples:
      - line: 'Nacos.V2.Exceptions.NacosException: Listeners is empty!!'
  - id: reasons-others-dotnet.section-missing
    says: {en: 'appsettings.json has no section for Nacos', zh: 'appsettings.json 中没有 Nacos 配置节'}
    reason: '^.*Can''t found `(?<name>[\w:]{1,80})` config'
    trouble:
      severity: warning
      title: {en: 'appsettings.json has no section "{name}"', zh: 'appsettings.json 中没有 {name} 节'}
      cause: {en: 'The name in the code differs from that in the file, or the file was not copied beside the program.', zh: '代码中的节名与文件不一致，或该文件没有复制到程序目录。'}
      remedy: {en: 'Use the same name in both. Check that appsettings.json is beside the .dll and that ASPNETCORE_ENVIRONMENT names the right appsettings.X.json.', zh: '统一两处名称，并确认 appsettings.json 与 .dll 在同一目录，且 ASPNETCORE_ENVIRONMENT 对应正确的 appsettings.X.json。'}
    source: {class: 'nacos-sdk-csharp', versions: 'all'}
    samples:
      - line: 'Can''t found `NacosConfig` config'
        fields: {name: 'NacosConfig'}
  - id: reasons-others-dotnet.config-not-read
    says: {en: 'a .NET application did not get a configuration', zh: '.NET 应用没有读到某个配置'}
    reason: '^.*(?:Can''t get config |GetConfig\()(?<name>[^\s#)]{1,128}#[^\s)]{1,200})'
    trouble:
      severity: warning
      title: {en: 'the .NET application did not get the configuration {name} (group#dataId)', zh: '.NET 应用没有读到配置 {name}（分组#dataId）'}
      cause: {en: 'It does not exist in this namespace, the login may not read it, or port 9848 does not answer.', zh: '该命名空间中没有此配置、用户没有读取权限，或 9848 端口无响应。'}
      remedy: {en: 'Compare group, DataId and Namespace (its id, empty for "public") with the console. Then try nc -vz HOST 9848 (main port + 1000), or set ConfigUseRpc to false.', zh: '与控制台核对分组、DataId 和 Namespace（填 ID，public 留空）。再测试 nc -vz HOST 9848（主端口 + 1000），或把 ConfigUseRpc 设为 false。'}
    source: {class: 'nacos-sdk-csharp', versions: 'all'}
    samples:
      - line: 'Can''t get config DEFAULT_GROUP#orders.json'
        fields: {name: 'DEFAULT_GROUP#orders.json'}
      - line: 'GetConfig(DEFAULT_GROUP#orders.json) fail.'
        fields: {name: 'DEFAULT_GROUP#orders.json'}
  - id: reasons-others-dotnet.canceled
    says: {en: 'a request of the .NET application was given up before an answer came', zh: '.NET 应用的请求在收到响应前被取消'}
    reason: '^.*TaskCanceledException: (?:A task was canceled|The operation was canceled|已取消一个任务)'
    trouble:
      severity: notice
      title: {en: 'a request of the .NET application was cancelled before an answer came', zh: '.NET 应用的请求在收到响应前被取消'}
      cause: {en: 'The time that the program allows is over, or it is stopping. DefaultTimeOut of the Nacos client counts in milliseconds: 10 or 15 is far too short.', zh: '超过了允许的时间，或程序正在停止。Nacos 客户端的 DefaultTimeOut 单位为毫秒，填 10 或 15 会太短。'}
      remedy: {en: 'Set DefaultTimeOut to 15000. Then try from the same host: curl -i http://HOST:8848/nacos/', zh: '把 DefaultTimeOut 设为 15000，再在同一主机测试 curl -i http://HOST:8848/nacos/'}
      unless: [unattributed]
      see: https://github.com/nacos-group/nacos-sdk-csharp/issues/342
    source: {class: '.NET, nacos-sdk-csharp', versions: 'all'}
    samples:
      - line: 'System.Threading.Tasks.TaskCanceledException: A task was canceled.'
      - line: 'System.Threading.Tasks.TaskCanceledException: The operation was canceled.'
      - line: 'System.Threading.Tasks.TaskCanceledException: 已取消一个任务。'
  - id: reasons-others-dotnet.duplicate-key
    says: {en: 'a configuration for a .NET application has the same key twice', zh: '.NET 应用的配置中有重复的键'}
    reason: '^.*FormatException: A duplicate key ''(?<name>[^'']{1,200})'' was found'
    trouble:
      severity: critical
      title: {en: 'the configuration has the key {name} twice', zh: '配置中键 {name} 重复'}
      cause: {en: '.NET ignores letter case in keys, so "Url" and "url" are the same.', zh: '.NET 的配置键不区分大小写，Url 与 url 视为相同。'}
      remedy: {en: 'Remove one of the two in the console of Nacos.', zh: '在 Nacos 控制台删除其中一个。'}
    source: {class: '.NET', versions: 'all'}
    samples:
      - line: 'System.FormatException: A duplicate key ''ConnectionStrings:Default'' was found.'
        fields: {name: 'ConnectionStrings:Default'}
  - id: reasons-others-dotnet.json-parse
    says: {en: 'a configuration for a .NET application is no valid JSON', zh: '.NET 应用的配置不是有效的 JSON'}
    reason: '^.*FormatException: Could not parse the JSON file'
    trouble:
      severity: critical
      title: {en: 'a configuration for a .NET application is not valid JSON', zh: '.NET 应用的配置不是有效的 JSON'}
      cause: {en: 'The .NET client reads configurations as JSON by default. The line below says where the mistake is.', zh: '.NET 客户端默认按 JSON 解析配置，下面一行指出了错误位置。'}
      remedy: {en: 'Correct the content in the console. For YAML or INI add the package nacos-sdk-csharp.YamlParser or nacos-sdk-csharp.IniParser and name it as "parser" in UseNacosConfig.', zh: '在控制台修正内容。YAML 或 INI 需引入 nacos-sdk-csharp.YamlParser 或 nacos-sdk-csharp.IniParser，并在 UseNacosConfig 的 parser 参数中指定。'}
      unless: [unattributed]
    source: {class: '.NET', versions: 'all'}
    samples:
      - line: 'System.FormatException: Could not parse the JSON file.'
  - id: reasons-others-dotnet.assembly
    says: {en: 'a library that the .NET application needs is missing or has another version', zh: '.NET 应用缺少所需的程序集或版本不符'}
    reason: '^.*Could not load file or assembly ''(?<name>(?:Nacos|Grpc|Google\.Protobuf|Microsoft\.Extensions)[\w.]{0,80}),'
    trouble:
      severity: critical
      title: {en: 'the .NET application does not find {name} in the version that it needs', zh: '.NET 应用找不到所需版本的 {name}'}
      cause: {en: 'Two packages want different versions, or the program was copied without all its files.', zh: '两个包需要不同版本，或部署时没有复制全部文件。'}
      remedy: {en: 'Run: dotnet add package {name}. Copy the whole directory that "dotnet publish" makes.', zh: '执行 dotnet add package {name}，并部署 dotnet publish 生成的整个目录。'}
    source: {class: '.NET', versions: 'all'}
    samples:
      - line: 'System.IO.FileNotFoundException: Could not load file or assembly ''Nacos, Version=1.3.5.0, Culture=neutral, PublicKeyToken=null''. The system cannot find the file specified.'
        fields: {name: 'Nacos'}
      - line: 'Could not load file or assembly ''Google.Protobuf, Version=3.21.0.0, Culture=neutral''.'
        fields: {name: 'Google.Protobuf'}
      - line: 'Could not load file or assembly ''Grpc.Core.Api, Version=2.0.0.0'''
        fields: {name: 'Grpc.Core.Api'}
      - line: 'Could not load file or assembly ''Microsoft.Extensions.Http, Version=6.0.0.0'''
        fields: {name: 'Microsoft.Extensions.Http'}
  - id: reasons-others-dotnet.grpc-native
    says: {en: 'the gRPC library of the .NET application does not run on this system', zh: '.NET 应用的 gRPC 原生库不能在该系统上运行'}
    reason: '^.*(?:Unable to load shared library ''|Error loading native library\D{1,60}|Unable to load DLL '')\S{0,200}grpc_csharp_ext'
    trouble:
      severity: critical
      title: {en: 'the gRPC library of the .NET application does not run on this system', zh: '.NET 应用的 gRPC 原生库不能在该系统上运行'}
      cause: {en: 'The old package Grpc.Core has no native part for Alpine Linux, ARM or Apple processors.', zh: '旧的 Grpc.Core 包没有适用于 Alpine、ARM 或 Apple 处理器的原生库。'}
      remedy: {en: 'Update nacos-sdk-csharp, whose newer versions use Grpc.Net.Client, or build the image from a Debian base such as mcr.microsoft.com/dotnet/aspnet:8.0.', zh: '升级 nacos-sdk-csharp（新版使用 Grpc.Net.Client），或使用 Debian 基础镜像，例如 mcr.microsoft.com/dotnet/aspnet:8.0。'}
    source: {class: 'Grpc.Core', versions: 'all'}
    samples:
      - line: 'System.DllNotFoundException: Unable to load shared library ''grpc_csharp_ext'' or one of its dependencies.'
      - line: 'System.IO.IOException: Error loading native library "/app/runtimes/linux/native/libgrpc_csharp_ext.x64.so"'
      - line: 'Unable to load DLL ''grpc_csharp_ext.x64.dll'''
  - id: reasons-others-dotnet.ssl
    before: [reasons-others-dotnet.packages-mixed]
    says: {en: 'the .NET application could not make an encrypted connection', zh: '.NET 应用无法建立加密连接'}
    reason: '^.*The SSL connection could not be established'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the .NET application could not make an encrypted connection', zh: '.NET 应用无法建立加密连接'}
      cause: {en: 'The exception below says why: mostly an unknown certificate, or a port that speaks plain HTTP.', zh: '下面的内部异常说明了原因：多为证书不受信任，或端口是普通 HTTP。'}
      remedy: {en: 'For a server without TLS write http:// in ServerAddresses. Otherwise put the certificate of its issuer into the system: copy it to /usr/local/share/ca-certificates/ and run update-ca-certificates.', zh: '服务端没有 TLS 时，ServerAddresses 使用 http://；否则把签发机构证书加入系统：复制到 /usr/local/share/ca-certificates/ 并执行 update-ca-certificates。'}
    source: {class: '.NET', versions: 'all'}
    samples:
      - line: 'System.Net.Http.HttpRequestException: The SSL connection could not be established, see inner exception.'
  - id: reasons-others-dotnet.ended-early
    says: {en: 'the server closed the connection of the .NET application before it had answered', zh: '服务端在返回完整响应前关闭了 .NET 应用的连接'}
    reason: '^.*The response ended prematurely'
    trouble:
      severity: warning
      title: {en: 'the server closed the connection of the .NET application before it had answered', zh: '服务端在返回完整响应前关闭了 .NET 应用的连接'}
      cause: {en: 'The address has the gRPC port (9848) where plain HTTP is sent, or a proxy or the server was just restarted.', zh: '把普通 HTTP 请求发到了 gRPC 端口（9848），也可能代理或服务端刚刚重启。'}
      remedy: {en: 'Check that ServerAddresses has the main port, 8848. If it has, try curl -i with the same address from {this-host}, and look for a proxy, a restart of the server, or http in place of https.', zh: '确认 ServerAddresses 中写的是主端口 8848。若无误，在{this-host}用 curl -i 访问同一地址，并排查代理、服务端重启，以及是否把 https 写成了 http。'}
      unless: [unattributed]
    source: {class: '.NET', versions: 'all'}
    samples:
      - line: 'System.Net.Http.HttpRequestException: The response ended prematurely.'
      - line: 'System.Net.Http.HttpIOException: The response ended prematurely. (ResponseEnded)'
  - id: reasons-others-dotnet.ocelot-provider
    says: {en: 'the gateway Ocelot does not know Nacos', zh: 'Ocelot 网关没有 Nacos 服务发现组件'}
    reason: '^.*(?:Unable to find Service Discovery Provider|UnableToFindServiceDiscoveryProviderError|Unable to start Ocelot because either a Routes? .{0,80}service discovery)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the gateway Ocelot does not know Nacos', zh: 'Ocelot 网关没有 Nacos 服务发现组件'}
      cause: {en: 'The package for Nacos or its line in Program.cs is missing.', zh: '缺少 Nacos 对应的包，或没有在 Program.cs 中启用。'}
      remedy: {en: 'Run: dotnet add package Ocelot.Provider.Nacos, write services.AddOcelot().AddNacosDiscovery(), and set "Type": "Nacos" in ServiceDiscoveryProvider of ocelot.json.', zh: '执行 dotnet add package Ocelot.Provider.Nacos，代码中写 services.AddOcelot().AddNacosDiscovery()，并在 ocelot.json 的 ServiceDiscoveryProvider 中设置 "Type": "Nacos"。'}
    source: {class: 'Ocelot', versions: 'all'}
    samples:
      - line: 'Unable to start Ocelot, errors are: Unable to find Service Discovery Provider for type: Nacos'
      - line: 'Error Code: UnableToFindServiceDiscoveryProviderError'
      - line: 'Unable to start Ocelot because either a Route or GlobalConfiguration are using ServiceDiscoveryOptions but no service discovery delegate has been registered'
  - id: reasons-others-dotnet.ocelot-empty
    says: {en: 'the gateway Ocelot finds no instance of the service in Nacos', zh: 'Ocelot 网关在 Nacos 中找不到服务实例'}
    reason: '^.*(?:ServicesAreEmptyError|ServicesAreNullError|There were no services in \w{4,40})'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the gateway Ocelot finds no instance of the service in Nacos', zh: 'Ocelot 网关在 Nacos 中找不到服务实例'}
      cause: {en: 'ServiceName in ocelot.json differs from the name in Nacos, the group or namespace differs, or no instance is healthy.', zh: 'ocelot.json 中的 ServiceName 与 Nacos 不一致、分组或命名空间不同，或没有健康实例。'}
      remedy: {en: 'Compare ServiceName with the console, and GroupName and Namespace (its id) in the section "nacos" of appsettings.json.', zh: '与控制台核对 ServiceName，以及 appsettings.json 的 nacos 节中的 GroupName 和 Namespace（填 ID）。'}
    source: {class: 'Ocelot', versions: 'all'}
    samples:
      - line: 'Error Code: ServicesAreEmptyError Message: There were no services in RoundRobin'
      - line: 'Error Code: ServicesAreNullError Message: Services were null'
      - line: 'There were no services in LeastConnection'
      - line: 'ServicesAreEmptyError'
  - id: reasons-others-dotnet.group-name
    says: {en: 'the client was given a service without its group', zh: '客户端收到的服务名缺少分组'}
    reason: '^.*Can''?n?''t parse out ''(?:groupName|group_name)'''
    trouble:
      severity: critical
      title: {en: 'the client was given a service without its group', zh: '客户端收到的服务名缺少分组'}
      cause: {en: 'Inside the client a service is called GROUP@@SERVICE. The part before "@@" is missing, usually because GroupName is empty.', zh: '客户端内部使用 分组@@服务名 的形式，缺少 @@ 之前的部分，多因 GroupName 为空。'}
      remedy: {en: 'Set GroupName to DEFAULT_GROUP, and give the plain name of the service without "@@".', zh: '把 GroupName 设为 DEFAULT_GROUP，服务名只填名称，不要带 @@。'}
    source: {class: 'nacos-sdk-csharp, nacos-sdk-python', versions: 'all'}
    samples:
      - line: 'System.ArgumentException: Cann''t parse out ''groupName'',but it must not be null!'
      - line: 'Can''t parse out ''group_name'', but it must not None!'
  - id: reasons-others-dotnet.runtime-missing
    says: {en: 'the .NET runtime that the application needs is not installed', zh: '没有安装应用所需的 .NET 运行时'}
    reason: '^.*(?:You must install or update \.NET to run this application|The framework ''Microsoft\.(?:NETCore|AspNetCore)\.App'', version ''(?:[\d.]{3,12})'')'
    trouble:
      severity: critical
      title: {en: 'the .NET runtime that the application needs is not installed', zh: '没有安装应用所需的 .NET 运行时'}
      cause: {en: 'The application was built for another version, or the image holds only the plain runtime and not that for web applications.', zh: '应用针对其他版本编译，或镜像只包含基础运行时而没有 ASP.NET Core。'}
      remedy: {en: 'See what is there: dotnet --list-runtimes. Install the version that the message names, in a Dockerfile FROM mcr.microsoft.com/dotnet/aspnet:VERSION.', zh: '用 dotnet --list-runtimes 查看已安装版本，安装提示中的版本；Dockerfile 使用 FROM mcr.microsoft.com/dotnet/aspnet:版本。'}
    source: {class: '.NET', versions: 'all'}
    samples:
      - line: 'You must install or update .NET to run this application.'
      - line: 'The framework ''Microsoft.AspNetCore.App'', version ''6.0.0'' (x64) was not found.'
      - line: 'The framework ''Microsoft.NETCore.App'', version ''8.0.0'' (x64) was not found.'
  - id: reasons-others-dotnet.empty-config
    says: {en: 'a configuration that the .NET application needs does not exist or is empty', zh: '.NET 应用需要的配置不存在或为空'}
    reason: '^.*Value cannot be null\. \(Parameter ''s''\)'
    trouble:
      severity: critical
      title: {en: 'the .NET application got no text where it needs one', zh: '.NET 应用需要的文本为空'}
      cause: {en: 'If the lines below name Nacos, a configuration does not exist or is empty. Otherwise a setting of the application has no value.', zh: '若下方堆栈中出现 Nacos，通常是配置不存在或内容为空；否则是应用的某个配置项没有值。'}
      remedy: {en: 'The lines above name dataId, group and tenant. Compare them with the console; Namespace is an id, empty for "public". Set Optional to true for what may be missing.', zh: '上方几行给出了 dataId、group 和 tenant，请与控制台核对；Namespace 填 ID，public 留空。允许缺少的配置把 Optional 设为 true。'}
      see: https://github.com/nacos-group/nacos-sdk-csharp/issues/249
    source: {class: 'nacos-sdk-csharp', versions: 'all'}
    samples:
      - line: 'System.ArgumentNullException: Value cannot be null. (Parameter ''s'')'
  - id: reasons-others-dotnet.packages-mixed
    says: {en: 'two .NET packages do not fit together', zh: '两个 .NET 包的版本不配套'}
    reason: '^.*System\.(?:MissingMethod|MissingField|TypeLoad)Exception'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'two .NET packages do not fit together', zh: '两个 .NET 包的版本不配套'}
      cause: {en: 'One was built against another version of the type in the message.', zh: '其中一个是针对报错所指类型的另一个版本构建的。'}
      remedy: {en: 'Run: dotnet list package --include-transitive. Give all nacos-sdk-csharp packages one version, and match Grpc.* and Google.Protobuf to it. Publish into an empty directory.', zh: '执行 dotnet list package --include-transitive。让所有 nacos-sdk-csharp 包使用同一版本，并使 Grpc.* 和 Google.Protobuf 与之配套，然后发布到空目录。'}
    source: {class: '.NET', versions: 'all'}
    samples:
      - line: 'System.MissingMethodException: Method not found'
      - line: 'System.MissingFieldException: Field not found'
      - line: 'System.TypeLoadException: Could not load type ''Shelf'''
  - id: reasons-others.dotnet-configuration
    says: {en: 'a .NET application got no usable configuration', zh: '.NET 应用没有读到可用的配置'}
    reason: '^.*MS Config Query config error, dataid=(?<name>[^,\s]{1,200})'
    trouble:
      severity: warning
      title: {en: 'the .NET application got no usable configuration {name}', zh: '.NET 应用没有读到可用的配置 {name}'}
      cause: {en: 'It is not in Nacos under this group and namespace, port 9848 does not answer, or its content is not JSON.', zh: 'Nacos 的该分组和命名空间中没有它、9848 端口没有响应，或内容不是 JSON。'}
      remedy: {en: 'Compare DataId, Group and Namespace (its id, empty for "public") with the console. For YAML add the package nacos-sdk-csharp.YamlParser. Without port 9848 set ConfigUseRpc to false.', zh: '与控制台核对 DataId、Group 和 Namespace（填 ID，public 留空）。YAML 配置需引入 nacos-sdk-csharp.YamlParser。无法开放 9848 端口时把 ConfigUseRpc 设为 false。'}
      see: https://github.com/nacos-group/nacos-sdk-csharp/issues/249
    source: {class: 'nacos-sdk-csharp', versions: 'all'}
    samples:
      - line: '      MS Config Query config error, dataid=orders, group=DEFAULT_GROUP, tenant=(null)'
        fields: {name: 'orders'}
  - id: reasons-others.dotnet-not-connected
    before: [reasons.dotnet-not-connected]
    says: {en: 'the .NET client has no connection to Nacos: port 9848 does not answer', zh: '.NET 客户端没有连上 Nacos：9848 端口没有响应'}
    reason: '^.*[Cc]lient not connected, ?current status: ?\d'
    trouble:
      severity: warning
      topics: [nacos]
      unless: [reconnected]
      follows: [remote-client.own-host, remote-client.check-failed, remote-client.check-failed-name, reasons-java.grpc-closing,
        reasons-java.grpc-network-closed, reasons-java.grpc-own-host, reasons-java.grpc-port, reasons-others.refused-grpc,
        reasons-network.http-proxy, reasons-network.tls-mismatch, reasons-network.tls-refused, reasons-network.proxy-http-only,
        reasons-network.not-nacos, reasons-network.message-size-odd, reasons-network.message-too-large, reasons-network.too-many-pings,
        reasons-network.no-route, reasons-network.header-too-large, reasons-network.peer-group-unknown,
        reasons-network.member-not-connected, reasons-network.gateway-answers, reasons.host-unknown]
      title: {en: 'the .NET client has no connection to Nacos', zh: '.NET 客户端没有连上 Nacos'}
      cause: {en: 'The client uses gRPC on the main port plus 1000. Most often that port is closed, or the server is 1.x. A proxy or an old .NET runtime can also block gRPC.', zh: '客户端通过主端口 +1000 使用 gRPC。最常见的是该端口不通或服务端仍是 1.x；代理或较旧的 .NET 运行时也可能导致 gRPC 连不上。'}
      remedy: {en: 'Run on the client host: nc -vz HOST 9848 (main port + 1000). If it fails, open the port. If it answers, bypass the system proxy and update the SDK and .NET. To use HTTP instead, set ConfigUseRpc and NamingUseRpc to false.', zh: '在客户端主机执行 nc -vz HOST 9848（主端口 + 1000）。不通则放行该端口；若能通，绕过系统代理并升级 SDK 和 .NET。也可把 ConfigUseRpc 和 NamingUseRpc 设为 false，改用 HTTP。'}
      see: https://github.com/nacos-group/nacos-sdk-csharp/issues/108
    source: {class: 'nacos-sdk-csharp', versions: 'all'}
    samples:
      - line: 'Nacos.V2.Exceptions.NacosException: Request nacos server failed: -401, Client not connected,current status: 2'
  - id: reasons-work.dotnet-not-found
    before: [reasons-work.upgrade-check]
    says: {en: 'a .NET program got the answer 404: that server has no such path', zh: '.NET 程序收到 404：该服务器没有这个路径'}
    reason: '^.*StatusCode: 404, ReasonPhrase: '
    trouble:
      severity: notice
      wraps: true
      title: {en: 'a .NET program got the answer 404: that server has no such path', zh: '.NET 程序收到 404：该服务器没有这个路径'}
      cause: {en: 'The Nacos client asks the wrong server or path. EndPoint is only for a separate address server that lists the nodes, not for Nacos itself.', zh: 'Nacos 客户端访问了错误的服务器或路径。EndPoint 只用于返回节点列表的独立地址服务器，不能填 Nacos 本身。'}
      remedy: {en: 'If the request was for Nacos, put its address into ServerAddresses, and leave EndPoint empty unless you run an address server. Check that ContextPath matches the server, and that the client is recent enough for it.', zh: '若请求的是 Nacos，把其地址填在 ServerAddresses 中；没有地址服务器时 EndPoint 留空。确认 ContextPath 与服务端一致，且客户端版本支持该服务端。'}
      see: https://github.com/nacos-group/nacos-sdk-csharp/issues/257
    source: {class: 'HttpResponseMessage, nacos-sdk-csharp', versions: 'all'}
    samples:
      - line: 'StatusCode: 404, ReasonPhrase: ''Not Found'', Version: 2.0'
  - id: reasons.dotnet-not-connected
    before: [reasons.client-not-connected]
    says: {en: 'the client has no connection to a Nacos server', zh: '客户端没有连上 Nacos 服务端'}
    reason: '^.*Nacos\.V2\.Exceptions\.NacosException.{0,40}Client not connected'
    trouble:
      severity: warning
      topics: [nacos]
      group: not-connected
      unless: [starting, disturbed, reconnected]
      follows: [remote-client.own-host, remote-client.check-failed, remote-client.check-failed-name, reasons-java.grpc-closing,
        reasons-java.grpc-network-closed, reasons-java.grpc-own-host, reasons-java.grpc-port, reasons-others.refused-grpc,
        reasons-network.http-proxy, reasons-network.tls-mismatch, reasons-network.tls-refused, reasons-network.proxy-http-only,
        reasons-network.not-nacos, reasons-network.message-size-odd, reasons-network.message-too-large, reasons-network.too-many-pings,
        reasons-network.no-route, reasons-network.header-too-large, reasons-network.peer-group-unknown,
        reasons-network.member-not-connected, reasons-network.gateway-answers, reasons.host-unknown, reasons-work.abilities]
      title: {en: 'the client has no connection to a Nacos server', zh: '客户端没有连上 Nacos 服务端'}
      cause: {en: 'Port 9848 (the main port plus 1000) is closed, or the address is wrong. Other causes: the server is down or is 1.x, a proxy or VPN is in the way, libraries conflict, or the client starts too slowly (little CPU or memory).', zh: '9848 端口（主端口 +1000）不通或地址有误；也可能是服务端未运行或仍是 1.x、经过了代理或 VPN、依赖冲突，或客户端启动太慢（CPU、内存不足）。'}
      remedy: {en: 'Run on the client host: nc -vz HOST 9848 (main port + 1000). If it fails, start Nacos or open the port (Docker: -p 9848:9848; nginx: stream; Kubernetes: a NodePort 1000 above the main one). If it answers, check the address that the client uses, that any proxy forwards this port as TCP and not as HTTP, and the first error in its log. With a 1.x server set ConfigUseRpc and NamingUseRpc to false.', zh: '在客户端主机执行 nc -vz HOST 9848（主端口 +1000）。不通则启动 Nacos 或放行该端口（Docker：-p 9848:9848；nginx：用 stream 转发；Kubernetes：NodePort 须比主端口大 1000）。若能通，检查客户端实际使用的地址、代理是否以 TCP（而非 HTTP）转发该端口，以及客户端日志中的第一条错误。服务端为 1.x 时把 ConfigUseRpc 和 NamingUseRpc 设为 false。'}
    source: {class: 'nacos-sdk-csharp', versions: '>=2.0.0'}
    samples:
      - line: 'Nacos.V2.Exceptions.NacosException: Client not connected,current status: STARTING'
