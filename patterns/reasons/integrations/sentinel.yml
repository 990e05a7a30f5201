# Sentinel rules that are stored in Nacos.
patterns:
  - id: reasons-about-applications.sentinel-no-rules
    says: {en: 'Sentinel finds no rules in Nacos, so it limits nothing', zh: 'Sentinel 在 Nacos 中没有读到规则，限流不生效'}
    reason: '^.*(?:converter|Converter) can not convert rules because source is empty'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'Sentinel finds no rules in Nacos, so it limits nothing', zh: 'Sentinel 在 Nacos 中没有读到规则，限流不生效'}
      cause: {en: 'The configuration named in spring.cloud.sentinel.datasource does not exist there or is empty. If you have made no rules, this is normal.', zh: 'spring.cloud.sentinel.datasource 指向的配置不存在或为空。若未配置规则，属正常现象。'}
      remedy: {en: 'If you want rules, compare data-id, group-id and namespace (its ID, empty for public) below spring.cloud.sentinel.datasource.NAME.nacos with the console. If the server asks for a login, add username and password.', zh: '若需要规则，将 spring.cloud.sentinel.datasource.名称.nacos 下的 data-id、group-id、namespace（填命名空间 ID，public 留空）与控制台核对。服务端开启鉴权时还需在此设置 username 和 password。'}
      see: https://github.com/alibaba/Sentinel/issues/2267
    source: {class: 'SentinelConverter', versions: 'all'}
    samples:
      - line: 'c.a.c.s.d.converter.SentinelConverter    : converter can not convert rules because source is empty'
      - line: 'Sentinel XmlConverter can not convert rules because source is empty'
  - id: reasons-applications.sentinel-source
    says: {en: 'Sentinel does not read its rules from a data source', zh: 'Sentinel 无法从数据源读取规则'}
    reason: '^.*\[Sentinel Starter\] DataSource (?<name>[\w.-]{1,100}) (?:build error|dataType)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'Sentinel does not read its rules from {name}', zh: 'Sentinel 无法从 {name} 读取规则'}
      cause: {en: 'The dependency com.alibaba.csp:sentinel-datasource-nacos is missing, or data-type, rule-type or data-id is not set. Spring Cloud Alibaba 2.2.2.RELEASE also fails where no username is set.', zh: '缺少依赖 com.alibaba.csp:sentinel-datasource-nacos，或没有配置 data-type、rule-type、data-id。Spring Cloud Alibaba 2.2.2.RELEASE 未设置 username 时也会失败。'}
      remedy: {en: 'Set server-addr, data-id, data-type and rule-type below spring.cloud.sentinel.datasource.{name}.nacos, and add the dependency. With 2.2.2.RELEASE change to 2.2.3.RELEASE or later.', zh: '在 spring.cloud.sentinel.datasource.{name}.nacos 下配置 server-addr、data-id、data-type 和 rule-type，并添加该依赖。使用 2.2.2.RELEASE 时请升级到 2.2.3.RELEASE 或更高版本。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/1717
    source: {class: 'SentinelDataSourceHandler', versions: 'all'}
    samples:
      - line: '[Sentinel Starter] DataSource flow-rules build error: Error creating bean with name ''flow-rules-sentinel-nacos-datasource'''
        fields: {name: 'flow-rules'}
      - line: '[Sentinel Starter] DataSource flow-rules dataType: yaml is not support now. please using these types: [json, xml]'
        fields: {name: 'flow-rules'}
  - id: reasons-java-rpc.sentinel-rules-text
    says: {en: 'Sentinel cannot use the rules that are in Nacos', zh: 'Sentinel 无法使用 Nacos 中的规则'}
    reason: '^.*(?:sentinel rule convert error|convert error: convert \d{1,6} rules but)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'Sentinel cannot use the rules that are in Nacos', zh: 'Sentinel 无法使用 Nacos 中的规则'}
      cause: {en: 'The rules are not a JSON list, or do not match rule-type.', zh: '内容不是 JSON 数组，或与 rule-type 不符。'}
      remedy: {en: 'The configuration has to be a list, in square brackets, each rule with resource, grade and count. rule-type has to fit: flow, degrade, param-flow, system, authority, gw-flow.', zh: '配置内容必须是数组，用方括号括起，每条规则包含 resource、grade、count。rule-type 需匹配：flow、degrade、param-flow、system、authority、gw-flow。'}
      see: https://github.com/alibaba/Sentinel/issues/1147
    source: {class: 'Sentinel', versions: 'all'}
    samples:
      - line: 'sentinel rule convert error: Unexpected character'
      - line: 'java.lang.RuntimeException: convert error: convert 0 rules but there are 1 rules from datasource. RuleClass: FlowRule'
  - id: reasons-java-rpc.sentinel-rules-unread
    before: [reasons-java-rpc.health-check]
    says: {en: 'Sentinel could not read its rules from Nacos', zh: 'Sentinel 未能从 Nacos 读取规则'}
    reason: '^.*\[NacosDataSource\] Error (?:when loading initial config|occurred when initializing)'
    trouble:
      severity: notice
      topics: [nacos]
      wraps: true
      title: {en: 'Sentinel could not read its rules from Nacos', zh: 'Sentinel 未能从 Nacos 读取规则'}
      cause: {en: 'The exception below says why: mostly no connection or a missing login.', zh: '下方的异常说明了原因，通常是无法连接或缺少登录。'}
      remedy: {en: 'Below spring.cloud.sentinel.datasource.NAME.nacos set server-addr, username and password. Not all versions take them from other settings of Nacos.', zh: '在 spring.cloud.sentinel.datasource.名称.nacos 下设置 server-addr、username 和 password，部分版本不会沿用其他 Nacos 配置。'}
    source: {class: 'Sentinel', versions: 'all'}
    samples:
      - line: '[NacosDataSource] Error when loading initial config'
      - line: '[NacosDataSource] Error occurred when initializing Nacos data source'
  - id: reasons-java-rpc.sentinel-rules-empty
    says: {en: 'Nacos has no configuration with the rules of Sentinel', zh: 'Nacos 中没有 Sentinel 规则配置'}
    reason: '^.*\[NacosDataSource\] WARN: initial config is null'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos has no configuration with the rules of Sentinel', zh: 'Nacos 中没有 Sentinel 规则配置'}
      cause: {en: 'data-id, group-id or namespace differ from those in the console.', zh: 'data-id、group-id 或 namespace 与控制台中不一致。'}
      remedy: {en: 'Compare them below spring.cloud.sentinel.datasource. Give the namespace by its ID.', zh: '核对 spring.cloud.sentinel.datasource 下的配置，namespace 应填 ID。'}
    source: {class: 'Sentinel', versions: 'all'}
    samples:
      - line: '[NacosDataSource] WARN: initial config is null, you may have to check your data source'
