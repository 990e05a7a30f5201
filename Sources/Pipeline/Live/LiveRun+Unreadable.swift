package import Input
import Primitives

// Paths that cannot be read, which are known before any report.
extension LiveRun {
  /// The errors of local paths that are missing, cannot be opened or have a format that cannot be followed.
  package var unreadablePaths: [InputError] {
    (errors + follow.unrecognised).filter { error in
      (error.isUnsupportedFormat || error.kind.mayBecomeReadable)
        && !plan.sources.contains { source in
          source.mirror.map {
            $0.text == error.source || Path(error.source).relative(to: $0) != nil
          }
            ?? false
        }
    }
  }

  /// Whether each source is an archive or another file that cannot be followed, so that waiting is pointless.
  package var hasOnlyUnsupportedSources: Bool {
    sources.isEmpty && !plan.sources.isEmpty
      && plan.sources.allSatisfy { source in
        errors.contains {
          $0.isUnsupportedFormat && Path($0.source).normalized == Path(source.path).normalized
        }
      }
  }
}

extension InputError.Kind {
  fileprivate var mayBecomeReadable: Bool {
    switch self {
    case .notFound, .unreadable, .brokenLink, .linkLoop: true
    case .wholeNode(_, let reason): reason.mayBecomeReadable
    default: false
    }
  }
}
