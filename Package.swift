// swift-tools-version: 6.2
// The modules of nacoscope, in the order in which data flows through them (see ARCHITECTURE.md).
// A target may import only the dependencies listed here.
import PackageDescription

// Linking the Swift runtime statically halves the start-up time and makes calls into it direct.
var runtimeFlags = ["-static-stdlib"]

// NACOSCOPE_STATIC=1 builds a fully static executable (tools/build-release). It uses zlib, because Debian has no static ISA-L.
var isalTarget = Target.systemLibrary(
  name: "CIsal", pkgConfig: "libisal", providers: [.apt(["libisal-dev"])])
var linkerFlags: [String] = []
var compressionLibraries: [LinkerSetting] = []
var cDefines: [CSetting] = []
if Context.environment["NACOSCOPE_STATIC"] != nil {
  runtimeFlags = ["-static-executable"]
  // `CBytes` replaces the allocator of the C library, so a static link sees both definitions.
  linkerFlags += ["-Xlinker", "-z", "-Xlinker", "muldefs"]
  isalTarget = .target(name: "CIsal", path: "Sources/CIsalStatic")
  cDefines = [.define("NACOSCOPE_STATIC")]
  // The libraries that libarchive needs here. Its pkg-config file lists many more.
  compressionLibraries = ["z", "bz2", "lzma", "zstd", "lz4"].map { .linkedLibrary($0) }
}

// Profile-guided optimisation for `Analysis`. Older compilers cannot read a profile recorded with Swift 6.3.
var profileFlags: [String] = []
#if compiler(>=6.3)
  profileFlags = [
    "-Xfrontend", "-ir-profile-use=\(Context.packageDirectory)/Benchmarks/hot.profdata",
  ]
#endif
// Benchmarks/profile.sh builds an instrumented executable. With the static runtime it would receive no arguments (Swift 6.3).
if let profilingRuntime = Context.environment["NACOSCOPE_COUNTING_RUNTIME"] {
  profileFlags = ["-Xfrontend", "-ir-profile-generate"]
  runtimeFlags = []
  linkerFlags = ["-Xlinker", "-u__llvm_profile_runtime", profilingRuntime]
}

let settings: [SwiftSetting] = [
  .swiftLanguageMode(.v6),
  .enableUpcomingFeature("ExistentialAny"),
  .enableUpcomingFeature("InternalImportsByDefault"),
  .enableUpcomingFeature("MemberImportVisibility"),
  .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
  .strictMemorySafety(),
  .treatAllWarnings(as: .error),
  // Run-time exclusivity checks cost 9 % of an analysis, so only debug builds and tests have them.
  .unsafeFlags(runtimeFlags + ["-enforce-exclusivity=unchecked"], .when(configuration: .release)),
]
// Per-file optimisation uses all cores. Only `Analysis` gains from whole-module optimisation, which uses one.
let perFileOptimisation: SwiftSetting = .unsafeFlags(
  ["-no-whole-module-optimization"], .when(configuration: .release))

func module(_ name: String, _ dependencies: [Target.Dependency] = []) -> Target {
  .target(name: name, dependencies: dependencies, swiftSettings: settings + [perFileOptimisation])
}

func tests(_ name: String, _ dependencies: [Target.Dependency]) -> Target {
  .testTarget(name: name, dependencies: dependencies, swiftSettings: settings)
}

let package = Package(
  name: "nacoscope",
  products: [.executable(name: "nacoscope", targets: ["nacoscope"])],
  targets: [
    // C code and system libraries. Each is imported by one module only.
    .target(name: "CBytes", cSettings: cDefines),
    .systemLibrary(
      name: "CPCRE2", pkgConfig: "libpcre2-8", providers: [.apt(["libpcre2-dev"])]),
    .systemLibrary(name: "CYaml", pkgConfig: "yaml-0.1", providers: [.apt(["libyaml-dev"])]),
    isalTarget,
    .systemLibrary(
      name: "CArchive", pkgConfig: "libarchive", providers: [.apt(["libarchive-dev"])]),
    .systemLibrary(name: "CNettle", pkgConfig: "nettle", providers: [.apt(["nettle-dev"])]),
    .systemLibrary(name: "CSQLite", pkgConfig: "sqlite3", providers: [.apt(["libsqlite3-dev"])]),
    .systemLibrary(name: "CJansson", pkgConfig: "jansson", providers: [.apt(["libjansson-dev"])]),

    // The per-line hot path, from bytes to findings. It is one module so that the compiler can inline across its stages.
    .target(
      name: "Analysis",
      dependencies: ["CBytes", "CPCRE2", "CYaml", "CNettle", "CIsal", "CArchive"],
      swiftSettings: settings + [.unsafeFlags(profileFlags, .when(configuration: .release))]),

    // The built-in patterns. `Analysis` does not depend on them, so a pattern edit does not recompile it.
    .target(name: "CPatterns", exclude: ["tables.txt"]),
    module("EmbeddedPatterns", ["Analysis", "CPatterns"]),

    // The modules built on `Analysis`.
    module("Explaining", ["Analysis"]),
    module("Reports", ["Analysis", "Explaining", "CJansson"]),
    module("Export", ["Analysis", "Reports", "CSQLite"]),
    module("Alerts", ["Analysis", "Reports"]),
    module("Pipeline", ["Analysis", "EmbeddedPatterns", "Explaining", "Reports", "Export"]),
    module("Arguments", ["Analysis"]),
    .executableTarget(
      name: "nacoscope",
      dependencies: [
        "Arguments", "Analysis", "Explaining", "Reports", "Export", "Alerts",
        "Pipeline",
      ],
      swiftSettings: settings + [perFileOptimisation],
      linkerSettings: [.unsafeFlags(runtimeFlags + linkerFlags, .when(configuration: .release))]
        + compressionLibraries),

    // Generates tables, code and documentation from patterns/: `swift run generate-patterns`.
    .executableTarget(
      name: "generate-patterns",
      dependencies: ["Analysis"],
      path: "Sources/GeneratePatterns", swiftSettings: settings),

    // Hand-written event scenarios, shared by two test targets.
    .target(
      name: "Scenarios", dependencies: ["Analysis"],
      path: "Tests/Scenarios", swiftSettings: settings),
    .target(name: "ProcessSupport", path: "Tests/ProcessSupport", swiftSettings: settings),

    tests("ArchitectureTests", []),
    tests("BytesTests", ["Analysis"]),
    tests("PcreTests", ["Analysis"]),
    tests("SecretsTests", ["ProcessSupport", "Analysis"]),
    tests("PreprocessingTests", ["ProcessSupport", "Analysis"]),
    tests("InputTests", ["Analysis"]),
    tests("RecordsTests", ["Analysis"]),
    tests("PatternsTests", ["Analysis", "EmbeddedPatterns"]),
    tests("EventsTests", ["Scenarios", "Analysis", "EmbeddedPatterns", "generate-patterns"]),
    tests("TimelinesTests", ["Analysis"]),
    tests("ClusterTests", ["Scenarios", "Analysis"]),
    tests(
      "DetectorsTests",
      ["Scenarios", "Analysis"]),
    tests(
      "ExplainingTests",
      ["Explaining", "Reports", "Analysis", "EmbeddedPatterns"]),
    tests("ExportTests", ["Export", "Reports", "Analysis"]),
    tests(
      "AlertsTests",
      ["Alerts", "Analysis", "Reports"]),
    tests("ReportsTests", ["ProcessSupport", "Reports", "Analysis", "EmbeddedPatterns"]),
    tests(
      "ArgumentsTests",
      [
        "ProcessSupport", "Arguments", "Analysis", "Explaining", "Export", "Pipeline", "Reports",
        "nacoscope",
      ]),
    tests(
      "NacoscopeTests",
      ["ProcessSupport", "Pipeline", "Reports", "Analysis", "nacoscope"]),
  ]
)

// NACOSCOPE_ONLY_TESTS names test targets of `Analysis`. Sanitizer builds use it to skip the modules that those do not need.
if let selectedTests = Context.environment["NACOSCOPE_ONLY_TESTS"]?.split(separator: " ") {
  package.products = []
  package.targets.removeAll {
    let isCTarget = $0.name.hasPrefix("C") && !$0.isTest
    return !isCTarget && !(selectedTests + ["Analysis", "EmbeddedPatterns"]).contains($0.name[...])
  }
}
