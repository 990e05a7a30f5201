import Analysis
import Primitives

/// Maps file and setting names used in advice to their names in older Nacos versions.
enum LegacySettingNames {
  private static let all: [(name: String, since: ServerVersion, former: String)] = [
    ("mysql-schema.sql", ServerVersion(2, 1, 2), "nacos-mysql.sql"),
    ("conf/derby-schema.sql", ServerVersion(2, 1, 2), "conf/schema.sql"),
    ("spring.sql.init.platform", ServerVersion(2, 2, 1), "spring.datasource.platform"),
    ("auth.plugin.nacos.token.", ServerVersion(2, 1, 0), "auth.default.token."),
  ]

  /// Rewrites advice with the names that `version` uses, unless it already mentions both names.
  static func rewrite(_ advice: Bilingual, for version: ServerVersion) -> Bilingual {
    all.reduce(advice) { text, setting in
      version >= setting.since || advice.contains { $0.contains(setting.former) }
        ? text : text.map { $0.replacing(setting.name, with: setting.former) }
    }
  }
}
