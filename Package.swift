// swift-tools-version: 6.2
// The rooms of nacoscope, in the order the data meets them (ARCHITECTURE.md). An arrow only points
// upstream: what a target lists here is all it may import.
import PackageDescription

// The runtime inside the program: half the start-up, and calls into it that need no table.
var runtime = ["-static-stdlib"]

// With NACOSCOPE_STATIC=1 tools/build-release makes a program that needs no library of its machine. Debian has no static ISA-L: zlib does its work there.
var isal = Target.systemLibrary(
  name: "CIsal", pkgConfig: "libisal", providers: [.apt(["libisal-dev"])])
var linked: [String] = []
var packed: [LinkerSetting] = []
var meant: [CSetting] = []
if Context.environment["NACOSCOPE_STATIC"] != nil {
  runtime = ["-static-executable"]
  // The allocator of `CBytes` stands in front of that of the C library, which here is in the same program.
  linked += ["-Xlinker", "-z", "-Xlinker", "muldefs"]
  isal = .target(name: "CIsal", path: "Sources/CIsalStatic")
  meant = [.define("NACOSCOPE_STATIC")]
  // What libarchive needs; its own description names far more.
  packed = ["z", "bz2", "lzma", "zstd", "lz4"].map { .linkedLibrary($0) }
}

// Which paths of `Analysis` are hot, for the optimiser. A compiler reads the profiles of older ones only.
var profile: [String] = []
#if compiler(>=6.3)
  profile = ["-Xfrontend", "-ir-profile-use=\(Context.packageDirectory)/Benchmarks/hot.profdata"]
#endif
// Benchmarks/profile.sh builds a program that counts them. Beside the static runtime it would get no arguments (Swift 6.3).
if let counting = Context.environment["NACOSCOPE_COUNTING_RUNTIME"] {
  profile = ["-Xfrontend", "-ir-profile-generate"]
  runtime = []
  linked = ["-Xlinker", "-u__llvm_profile_runtime", counting]
}

let settings: [SwiftSetting] = [
  .swiftLanguageMode(.v6),
  .enableUpcomingFeature("ExistentialAny"),
  .enableUpcomingFeature("InternalImportsByDefault"),
  .enableUpcomingFeature("MemberImportVisibility"),
  .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
  .strictMemorySafety(),
  .treatAllWarnings(as: .error),
  // Without the check at run time that nothing is changed while it is read, which the tests make (measured: 9 % of a whole analysis).
  .unsafeFlags(runtime + ["-enforce-exclusivity=unchecked"], .when(configuration: .release)),
]
// Optimised file by file, on all cores. Only what every line passes gains from being optimised as a whole, on one core.
let byFile: SwiftSetting = .unsafeFlags(
  ["-no-whole-module-optimization"], .when(configuration: .release))

func room(_ name: String, _ dependencies: [Target.Dependency] = []) -> Target {
  .target(name: name, dependencies: dependencies, swiftSettings: settings + [byFile])
}

func tests(_ name: String, _ dependencies: [Target.Dependency]) -> Target {
  .testTarget(name: name, dependencies: dependencies, swiftSettings: settings)
}

let package = Package(
  name: "nacoscope",
  products: [.executable(name: "nacoscope", targets: ["nacoscope"])],
  targets: [
    // Outside things, each seen by one room only.
    .target(name: "CBytes", cSettings: meant),
    .systemLibrary(
      name: "CPCRE2", pkgConfig: "libpcre2-8", providers: [.apt(["libpcre2-dev"])]),
    .systemLibrary(name: "CYaml", pkgConfig: "yaml-0.1", providers: [.apt(["libyaml-dev"])]),
    isal,
    .systemLibrary(
      name: "CArchive", pkgConfig: "libarchive", providers: [.apt(["libarchive-dev"])]),
    .systemLibrary(name: "CNettle", pkgConfig: "nettle", providers: [.apt(["nettle-dev"])]),
    .systemLibrary(name: "CSQLite", pkgConfig: "sqlite3", providers: [.apt(["libsqlite3-dev"])]),
    .systemLibrary(name: "CJansson", pkgConfig: "jansson", providers: [.apt(["libjansson-dev"])]),

    // What every line passes, from bytes to findings: one module, through which the compiler sees.
    .target(
      name: "Analysis",
      dependencies: ["CBytes", "CPCRE2", "CYaml", "CNettle", "CIsal", "CArchive"],
      swiftSettings: settings + [.unsafeFlags(profile, .when(configuration: .release))]),

    // The built-in patterns. `Analysis` does not depend on them, so a pattern edit does not recompile it.
    .target(name: "CPatterns", exclude: ["tables.txt"]),
    room("EmbeddedPatterns", ["Analysis", "CPatterns"]),

    // The data's way.
    room("Explaining", ["Analysis"]),
    room("Reports", ["Analysis", "Explaining", "CJansson"]),
    room("Export", ["Analysis", "Reports", "CSQLite"]),
    room("Alerts", ["Analysis", "Reports"]),
    room("Pipeline", ["Analysis", "EmbeddedPatterns", "Explaining", "Reports", "Export"]),
    room("Arguments", ["Analysis"]),
    .executableTarget(
      name: "nacoscope",
      dependencies: [
        "Arguments", "Analysis", "Explaining", "Reports", "Export", "Alerts",
        "Pipeline",
      ],
      swiftSettings: settings + [byFile],
      linkerSettings: [.unsafeFlags(runtime + linked, .when(configuration: .release))] + packed),

    // Writes what is made of the pattern files: `swift run generate-patterns`.
    .executableTarget(
      name: "generate-patterns",
      dependencies: ["Analysis"],
      path: "Sources/GeneratePatterns", swiftSettings: settings),

    // Hand-made events, shared by the tests of two rooms.
    .target(
      name: "Scenes", dependencies: ["Analysis"],
      path: "Tests/Scenes", swiftSettings: settings),

    tests("BytesTests", ["Analysis"]),
    tests("PcreTests", ["Analysis"]),
    tests("SecretsTests", ["Analysis"]),
    tests("WrappingTests", ["Analysis"]),
    tests("IntakeTests", ["Analysis"]),
    tests("RecordsTests", ["Analysis"]),
    tests("PatternsTests", ["Analysis", "EmbeddedPatterns"]),
    tests("EventsTests", ["Analysis", "EmbeddedPatterns", "generate-patterns"]),
    tests("TimelinesTests", ["Analysis"]),
    tests("ClusterTests", ["Scenes", "Analysis"]),
    tests(
      "DetectorsTests",
      ["Scenes", "Analysis"]),
    tests(
      "ExplainingTests",
      ["Explaining", "Reports", "Analysis", "EmbeddedPatterns"]),
    tests("ExportTests", ["Export", "Reports", "Analysis"]),
    tests(
      "AlertsTests",
      ["Alerts", "Analysis", "Reports"]),
    tests("ReportsTests", ["Reports", "Analysis", "EmbeddedPatterns"]),
    tests(
      "ArgumentsTests",
      [
        "Arguments", "Analysis", "Explaining", "Export", "Pipeline", "Reports",
        "nacoscope",
      ]),
    tests(
      "NacoscopeTests",
      ["Pipeline", "Reports", "Analysis", "nacoscope"]),
  ]
)

// With the names of tests of `Analysis` in NACOSCOPE_ONLY_TESTS nothing downstream is built: the sanitizer needs none of it.
if let only = Context.environment["NACOSCOPE_ONLY_TESTS"]?.split(separator: " ") {
  package.products = []
  package.targets.removeAll {
    let isLibrary = $0.name.hasPrefix("C") && !$0.isTest
    return !isLibrary && !(only + ["Analysis", "EmbeddedPatterns"]).contains($0.name[...])
  }
}
