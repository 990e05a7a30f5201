// swift-tools-version: 6.2
// The modules of nacoscope, in the order in which data flows through them (see docs/contributing/ARCHITECTURE.md).
// A target may import only the dependencies listed here.
import PackageDescription

// Linking the Swift runtime statically halves the start-up time and makes calls into it direct.
var runtimeFlags = ["-static-stdlib"]
// Two modules that export their function bodies both define the library functions that they specialise. A static link also
// sees two allocators, because `CBytes` replaces that of the C library.
var linkerFlags = ["-Xlinker", "-z", "-Xlinker", "muldefs"]

// NACOSCOPE_STATIC=1 builds a fully static executable (tools/build/build-release). It uses zlib, because Debian has no static ISA-L.
var isalTarget = Target.systemLibrary(
  name: "CIsal", pkgConfig: "libisal", providers: [.apt(["libisal-dev"])])
var compressionLibraries: [LinkerSetting] = []
var cDefines: [CSetting] = []
if Context.environment["NACOSCOPE_STATIC"] != nil {
  runtimeFlags = ["-static-executable"]
  isalTarget = .target(name: "CIsal", path: "Sources/CIsalStatic")
  cDefines = [.define("NACOSCOPE_STATIC")]
  // The libraries that libarchive needs here. Its pkg-config file lists many more.
  compressionLibraries = ["z", "bz2", "lzma", "zstd", "lz4"].map { .linkedLibrary($0) }
}

// Profile-guided optimisation for the modules that every line passes through. Older compilers cannot read a profile
// recorded with Swift 6.3.
var profileFlags: [String] = []
#if compiler(>=6.3)
  profileFlags = [
    "-Xfrontend", "-ir-profile-use=\(Context.packageDirectory)/tools/benchmarks/hot.profdata",
  ]
#endif
// tools/benchmarks/profile.sh builds an instrumented executable. With the static runtime it would receive no arguments (Swift 6.3).
let profilingRuntime = Context.environment["NACOSCOPE_COUNTING_RUNTIME"]
if let profilingRuntime {
  profileFlags = ["-Xfrontend", "-ir-profile-generate"]
  runtimeFlags = []
  linkerFlags += ["-Xlinker", "-u__llvm_profile_runtime", profilingRuntime]
}

// NACOSCOPE_QUICK selects the quick build (tools/build/swift-quick). It optimises only the way from bytes to findings, and the
// tests link the same modules. They need the shared runtime.
let isQuick = Context.environment["NACOSCOPE_QUICK"] != nil
if isQuick { runtimeFlags = [] }
// It compiles file by file, so that an edit costs little. CI starts from nothing, and gets a faster program from whole modules.
let isIncremental = isQuick && Context.environment["NACOSCOPE_QUICK"] != "whole"
if isIncremental { profileFlags = [] }
// Run-time exclusivity checks cost 9 % of an analysis, so only the builds for development have them.
let checkFlags =
  (isQuick ? ["-enable-testing"] : []) + (isIncremental ? [] : ["-enforce-exclusivity=unchecked"])

let settings: [SwiftSetting] = [
  .swiftLanguageMode(.v6),
  .enableUpcomingFeature("ExistentialAny"),
  .enableUpcomingFeature("InternalImportsByDefault"),
  .enableUpcomingFeature("MemberImportVisibility"),
  .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
  .strictMemorySafety(),
  .treatAllWarnings(as: .error),
  .unsafeFlags(runtimeFlags + checkFlags, .when(configuration: .release)),
]
// Per-file optimisation uses all cores. Whole-module optimisation uses one, but inlines across files.
// A later build then recompiles only the files that a change affects.
let perFile = ["-no-whole-module-optimization", "-enable-batch-mode", "-incremental"]
let unoptimised = (isQuick && !isIncremental ? [] : perFile) + ["-Onone"]
// While a profile is recorded, optimising the modules that have none would only take time.
let unprofiledFlags = isQuick || profilingRuntime != nil ? unoptimised : perFile
let hotFlags = isIncremental ? perFile : profileFlags
// `Cluster` and the rules read each event through many small functions, which only this flag inlines across modules.
let inlinedFlags = isQuick ? hotFlags : hotFlags + ["-enable-cmo-everything"]

func releaseSettings(_ flags: [String]) -> [SwiftSetting] {
  settings + [.unsafeFlags(flags, .when(configuration: .release))]
}

func module(
  _ name: String, _ dependencies: [Target.Dependency], flags: [String] = unprofiledFlags
) -> Target {
  .target(name: name, dependencies: dependencies, swiftSettings: releaseSettings(flags))
}

func tests(_ name: String, _ dependencies: [Target.Dependency]) -> Target {
  .testTarget(name: name, dependencies: dependencies, swiftSettings: releaseSettings(unoptimised))
}

// SwiftPM rebuilds a module only when a direct dependency changes, so each user of `Outputs` lists what that re-exports.
let wording: [Target.Dependency] = ["Diagnosis", "Questions", "Live", "Documents", "Wording"]
// What a test needs to make facts by hand, and to read them in an output.
let reporting: [Target.Dependency] =
  ["Primitives", "Input", "Events", "Cluster", "Detectors", "JSON", "Outputs"] + wording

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

    // The way from bytes to findings. `Primitives` exports its function bodies, so that the others inline them.
    // The incremental build would not link with that.
    module(
      "Primitives", ["CBytes", "CPCRE2", "CYaml", "CNettle"],
      flags: isIncremental ? [] : profileFlags + ["-enable-cmo-everything"]),
    // `Input` compiles beside the next three: none of them may import it.
    module("Input", ["Primitives", "CIsal", "CArchive"], flags: hotFlags),
    module("Events", ["Primitives"], flags: inlinedFlags),
    module("Cluster", ["Primitives", "Events"], flags: hotFlags),
    module(
      "Detectors", ["Primitives", "Events", "Cluster"],
      flags: isQuick ? hotFlags : perFile + profileFlags),

    // The built-in patterns. The modules above do not depend on them, so a pattern edit does not recompile those.
    .target(name: "CPatterns", exclude: ["tables.txt"]),
    module("EmbeddedPatterns", ["Primitives", "Events", "CPatterns"]),

    module("Explaining", ["Primitives", "Input", "Events", "Detectors"]),
    module("JSON", ["Primitives", "CJansson"]),
    // What decides cannot import a sentence, and what words cannot import the analysis (Sources/Diagnosis/Vocabulary.swift).
    module(
      "Diagnosis", ["Primitives", "Input", "Events", "Cluster", "Detectors", "Explaining", "JSON"]),
    module("Questions", ["Primitives", "Events", "Cluster", "Detectors", "Diagnosis"]),
    module("Live", ["Primitives", "Events", "Cluster", "Detectors", "Diagnosis", "Questions"]),
    module("Documents", ["Primitives"]),
    module("Wording", ["Primitives", "Diagnosis", "Questions", "Live", "Documents"]),
    module("Outputs", ["Primitives", "Input", "Explaining", "JSON"] + wording),
    module("Export", ["Primitives", "Events", "Outputs", "CSQLite"] + wording),
    module("Alerts", ["Primitives", "Input", "Outputs"] + wording),
    module(
      "Pipeline",
      [
        "Primitives", "Input", "Events", "Cluster", "Detectors", "EmbeddedPatterns", "Explaining",
        "JSON", "Outputs", "Export",
      ] + wording),
    module("Arguments", ["Primitives"]),

    // The world outside the analysis: this process, other machines, and logs that are still growing.
    module("Console", ["Primitives", "Input", "Arguments"] + wording),
    module(
      "Remote",
      ["Primitives", "Input", "Events", "Cluster", "Arguments", "Outputs", "Console"] + wording),
    module(
      "NacosAPI",
      [
        "Primitives", "Input", "Events", "Detectors", "JSON", "Outputs", "Alerts", "Pipeline",
        "Arguments", "Console", "Remote",
      ] + wording),
    module(
      "Following",
      [
        "Primitives", "Input", "Events", "Cluster", "Outputs", "Alerts", "Pipeline", "Arguments",
        "Console", "Remote", "NacosAPI",
      ] + wording),
    .executableTarget(
      name: "nacoscope",
      dependencies: [
        "Primitives", "Input", "Events", "Cluster", "Detectors", "Explaining", "JSON", "Outputs",
        "Export", "Pipeline", "Arguments", "Console", "Remote", "NacosAPI", "Following",
      ] + wording,
      swiftSettings: releaseSettings(unprofiledFlags),
      linkerSettings: [.unsafeFlags(runtimeFlags + linkerFlags, .when(configuration: .release))]
        + compressionLibraries),

    // Generates tables, code and documentation from patterns/ and texts/: `make patterns`.
    .executableTarget(
      name: "generate-patterns",
      dependencies: ["Primitives", "Input", "Events", "Detectors"],
      path: "Sources/GeneratePatterns", swiftSettings: releaseSettings(unoptimised),
      linkerSettings: [.unsafeFlags(linkerFlags, .when(configuration: .release))]),

    // What several test targets share. It has three parts, so that the tests of an early module build no later one.
    .target(
      name: "TestSupport", path: "Tests/Support", exclude: ["Samples", "Scenarios"],
      swiftSettings: releaseSettings(unoptimised)),
    .target(
      name: "Scenarios", dependencies: ["Primitives", "Events", "Cluster"],
      path: "Tests/Support/Scenarios", swiftSettings: releaseSettings(unoptimised)),
    // Only a test target is left out of a release build, in which `@testable` would fail.
    .testTarget(
      name: "Samples", dependencies: reporting, path: "Tests/Support/Samples",
      swiftSettings: releaseSettings(unoptimised)),

    tests("ArchitectureTests", []),
    tests("PrimitivesTests", ["TestSupport", "Primitives"]),
    tests("InputTests", ["TestSupport", "Primitives", "Input"]),
    tests(
      "EventsTests",
      ["TestSupport", "Scenarios", "Primitives", "Events", "Cluster", "EmbeddedPatterns"]),
    tests("ClusterTests", ["Scenarios", "Primitives", "Events", "Cluster"]),
    tests(
      "DetectorsTests", ["Scenarios", "Primitives", "Events", "Cluster", "Detectors", "Diagnosis"]),
    tests(
      "ExplainingTests", ["Primitives", "Input", "Events", "EmbeddedPatterns", "Explaining"]),
    tests("DiagnosisTests", ["Samples", "Scenarios"] + reporting),
    tests("LiveTests", ["Samples"] + reporting),
    tests("DocumentsTests", ["TestSupport", "Samples"] + reporting),
    tests("WordingTests", ["Samples", "EmbeddedPatterns"] + reporting),
    tests("OutputsTests", ["TestSupport", "Samples", "Explaining"] + reporting),
    tests("ExportTests", ["Primitives", "Events", "Outputs", "Export"] + wording),
    tests(
      "AlertsTests", ["Primitives", "Input", "Detectors", "JSON", "Outputs", "Alerts"] + wording),
    tests("ArgumentsTests", ["Primitives", "Arguments"]),
    tests("ConsoleTests", ["Primitives", "Input", "Console"]),
    tests("NacosAPITests", ["NacosAPI"]),
    tests("FollowingTests", ["Console", "Remote", "Following"] + reporting),
    // The built program, and whole runs of its commands.
    tests(
      "NacoscopeTests",
      [
        "TestSupport", "Explaining", "Export", "Pipeline", "Arguments", "Console", "Remote",
        "Following", "nacoscope", "generate-patterns",
      ] + reporting),
  ]
)

// SwiftPM builds every target before any test. tools/check/run-tests names the test targets that its filter selects, and all
// targets that those do not need are left out.
if let selected = Context.environment["NACOSCOPE_ONLY_TESTS"]?.split(whereSeparator: \.isWhitespace)
{
  var needed = Set(selected.map(String.init))
  // A target's dependencies are listed before it.
  for target in package.targets.reversed() where needed.contains(target.name) {
    for case .byNameItem(let name, _) in target.dependencies { needed.insert(name) }
  }
  package.targets.removeAll { !needed.contains($0.name) }
  if !needed.contains("nacoscope") { package.products = [] }
}
