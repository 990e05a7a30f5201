/// The settings and files of Nacos that were renamed, or that several texts name.
///
/// Texts name one as `{setting:ID}`.
///
/// The names from 3.3 on are those of its manual (System parameters, Plugin migration).
package enum NacosSettings {
  package static let all = renamed.merging(unchanged.map(entry(unchanged:))) { first, _ in first }

  private static let renamed: [String: NacosTerm] = [
    "mysql-schema": NacosTerm("mysql-schema.sql")
      .formerly("nacos-mysql.sql", before: ServerVersion(2, 1, 2)),
    "derby-schema": NacosTerm("derby-schema.sql")
      .formerly("schema.sql", before: ServerVersion(2, 1, 2)),
    "database-kind": plugin(
      "spring.sql.init.platform", as: "datasource-dialect.type", isPreset: false
    )
    .formerly("spring.datasource.platform", before: ServerVersion(2, 2, 1)),
    "token-key": plugin(
      "nacos.core.auth.plugin.nacos.token.secret.key", as: "auth.nacos.token.secret.key"
    )
    .formerly("nacos.core.auth.default.token.secret.key", before: ServerVersion(2, 1)),
    "token-lifetime": plugin(
      "nacos.core.auth.plugin.nacos.token.expire.seconds", as: "auth.nacos.token.expire.seconds"
    )
    .formerly("nacos.core.auth.default.token.expire.seconds", before: ServerVersion(2, 1)),
    "auth-type": plugin("nacos.core.auth.system.type", as: "auth.type"),
    "control-type": plugin(
      "nacos.plugin.control.manager.type", as: "control.type", isPreset: false),
    "ldap": plugin("nacos.core.auth.ldap", as: "auth.ldap"),
    "ldap.basedc": plugin("nacos.core.auth.ldap.basedc", as: "auth.ldap.base-dn"),
    "ldap.filter.prefix": plugin(
      "nacos.core.auth.ldap.filter.prefix", as: "auth.ldap.filter-prefix"),
    "ldap.ignore.partial.result.exception": plugin(
      "nacos.core.auth.ldap.ignore.partial.result.exception",
      as: "auth.ldap.ignore-partial-result-exception"),
    "ldap.password": plugin("nacos.core.auth.ldap.password", as: "auth.ldap.password"),
    "ldap.timeout": plugin("nacos.core.auth.ldap.timeout", as: "auth.ldap.timeout"),
    "ldap.url": plugin("nacos.core.auth.ldap.url", as: "auth.ldap.url"),
    "ldap.userDn": plugin("nacos.core.auth.ldap.userDn", as: "auth.ldap.user-dn"),
    "oidc.client-id": plugin("nacos.core.auth.plugin.oidc.client-id", as: "auth.oidc.client-id"),
    "oidc.client-secret": plugin(
      "nacos.core.auth.plugin.oidc.client-secret", as: "auth.oidc.client-secret"),
    "oidc.issuer-uri": plugin("nacos.core.auth.plugin.oidc.issuer-uri", as: "auth.oidc.issuer-uri"),
    "oidc.roles-claim": plugin(
      "nacos.core.auth.plugin.oidc.roles-claim", as: "auth.oidc.roles-claim"),
    "db.num": database("db.num"),
    "db.password": database("db.password"),
    "db.password.0": database("db.password.0"),
    "db.pool.config": database("db.pool.config"),
    "db.pool.config.connectionTimeout": database(
      "db.pool.config.connectionTimeout", as: "db.pool.config.connection-timeout"),
    "db.pool.config.driverClassName": database(
      "db.pool.config.driverClassName", as: "db.pool.config.driver-class-name"),
    "db.pool.config.maxLifetime": database(
      "db.pool.config.maxLifetime", as: "db.pool.config.max-lifetime"),
    "db.pool.config.maximumPoolSize": database(
      "db.pool.config.maximumPoolSize", as: "db.pool.config.maximum-pool-size"),
    "db.pool.config.password": database("db.pool.config.password"),
    "db.pool.config.username": database("db.pool.config.username"),
    "db.url.0": database("db.url.0"),
    "db.user": database("db.user"),
    "db.user.0": database("db.user.0"),
  ]

  /// The id of each is its name without the leading `nacos.` or `nacos.core.`.
  private static let unchanged = [
    "nacos.core.api.compatibility.admin.enabled",
    "nacos.core.api.compatibility.client.enabled",
    "nacos.core.api.compatibility.console.enabled",
    "nacos.core.auth.enabled",
    "nacos.core.auth.server.identity.key",
    "nacos.core.auth.server.identity.value",
    "nacos.config.fuzzy.watch.max.pattern.count",
    "nacos.config.fuzzy.watch.max.pattern.match.config.count",
    "nacos.config.namespace.compatible.mode",
    "nacos.config.retention.days",
    "nacos.config.server-addr",
    "nacos.console.contextPath",
    "nacos.console.port",
    "nacos.console.ui.enabled",
    "nacos.deployment.type",
    "nacos.discovery.server-addr",
    "nacos.extension.ai.enabled",
    "nacos.inetutils.ip-address",
    "nacos.inetutils.prefer-hostname-over-ip",
    "nacos.istio.mcp.server.enabled",
    "nacos.logging.default.config.enabled",
    "nacos.naming.clean.expired-metadata.expired-time",
    "nacos.naming.fuzzy.watch.max.pattern.match.service.count",
    "nacos.core.param.check.enabled",
    "nacos.plugin.datasource.log.enabled",
    "nacos.prometheus.metrics.enabled",
    "nacos.remote.client.grpc.maxinbound.message.size",
    "nacos.remote.client.rpc.tls.enable",
    "nacos.remote.client.rpc.tls.trustCollectionChainPath",
    "nacos.remote.server.grpc.cluster.max-inbound-message-size",
    "nacos.remote.server.grpc.maxinbound.message.size",
    "nacos.remote.server.grpc.sdk.max-inbound-message-size",
    "nacos.remote.server.rpc.tls",
    "nacos.remote.server.rpc.tls.compatibility",
    "nacos.remote.server.rpc.tls.enableTls",
    "nacos.server.contextPath",
    "nacos.server.ip",
    "nacos.server.main.port",
  ]

  private static func entry(unchanged name: String) -> (String, NacosTerm) {
    (String(name.trimmingPrefix("nacos.").trimmingPrefix("core.")), NacosTerm(name))
  }

  /// A setting that 3.3 moved below `nacos.plugin`.
  ///
  /// The new name wins, even if it is empty.
  ///
  /// `isPreset` says that an installation may have the new name without its operator knowing.
  private static func plugin(_ name: String, as new: String, isPreset: Bool = true) -> NacosTerm {
    NacosTerm(name).renamed(
      "nacos.plugin." + new, since: ServerVersion(3, 3), keepsAlias: true, breaksAdvice: isPreset)
  }

  private static func database(_ name: String, as new: String? = nil) -> NacosTerm {
    plugin(name, as: "datasource." + (new ?? name), isPreset: false)
  }
}
