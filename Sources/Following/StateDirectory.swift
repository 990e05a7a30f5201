import Arguments
import Console
import Glibc
import Input
import Primitives

/// The `--state` directory, where `follow` saves its state for the next run, locked by one process at a time.
///
/// Damaged state does not prevent startup: repeated alerts are better than none.
final class StateDirectory {
  /// The directory lock, held for the lifetime of this object.
  private var lock: FileLock?
  var file: StateFile
  /// The state loaded at startup, by section name.
  private(set) var sections: [String: [UInt8]] = [:]

  /// Opens the directory, creating it if necessary.
  /// - Throws: `UsageError` if it cannot be created or another process has locked it.
  init(_ directory: String, _ processEnvironment: ProcessEnvironment) throws(UsageError) {
    guard SmallFile.makeDirectory(Path(directory)) else {
      throw UsageError(FollowWords.noStateDirectory(directory: directory))
    }
    file = StateFile("nacoscope.state", in: directory, processEnvironment)
    do throws(SystemError) {
      lock = try FileLock(Path(directory).appending(Path("nacoscope.lock")))
    } catch {
      // An unwritable directory is reported later, when the first finding is saved.
      if error.number == EWOULDBLOCK {
        throw UsageError(FollowWords.stateInUse(directory: directory))
      }
    }
    file.read(or: FollowWords.findingsRepeated) { sections = $0 }
  }
}

/// A file of named binary sections that persists between runs.
struct StateFile {
  private let path: Path
  private let processEnvironment: ProcessEnvironment
  /// The error of the last write, stored so that it is reported only once.
  private(set) var lastError: CheckpointError?

  init(_ name: String, in directory: String, _ processEnvironment: ProcessEnvironment) {
    path = Path(directory).appending(Path(name))
    self.processEnvironment = processEnvironment
  }

  /// Passes the sections saved by the previous run to `body`.
  ///
  /// An unusable file is renamed for inspection and reported, with `loss` describing the consequence.
  func read(or loss: Bilingual, _ body: ([String: [UInt8]]) throws(CheckpointError) -> Void) {
    do throws(CheckpointError) {
      if let state = try Checkpoint.read(path) { try body(state.sections) }
    } catch {
      let place = path.text + ".damaged"
      let isMoved = unsafe rename(path.text, place) == 0
      processEnvironment.printError(
        isMoved
          ? FollowWords.stateMoved(reason: error.words, place: place, loss: loss)
          : FollowWords.stateUnused(reason: error.words, loss: loss))
    }
  }

  /// Writes the sections and reports a failure unless it repeats the previous one.
  mutating func write(_ sections: [String: [UInt8]]) {
    do throws(CheckpointError) {
      try Checkpoint(sections: sections).write(to: path)
      lastError = nil
    } catch {
      if lastError != error { processEnvironment.printError(error.words) }
      lastError = error
    }
  }
}

/// Notifies systemd that the service is ready, alive or stopping.
///
/// Source: sd_notify(3): datagrams go to the socket in `NOTIFY_SOCKET`; a leading `@` means an abstract socket.
struct SystemdNotifier {
  private let address: String?
  private var lastPingMs: Int64 = 0
  private var isReady = false

  /// The interval between watchdog pings, in ms; well below any watchdog timeout.
  private static let pingIntervalMs: Int64 = 5_000

  init(_ environment: (String) -> String?) {
    address = environment("NOTIFY_SOCKET").flatMap {
      $0.hasPrefix("/") || $0.hasPrefix("@") ? $0 : nil
    }
  }

  mutating func notifyAlive(_ now: Int64) {
    guard address != nil, !isReady || now - lastPingMs >= SystemdNotifier.pingIntervalMs else {
      return
    }
    send(isReady ? "WATCHDOG=1" : "READY=1")
    isReady = true
    lastPingMs = now
  }

  func notifyStopping() { send("STOPPING=1") }

  private func send(_ message: String) {
    guard let address, address.utf8.count < 108 else { return }
    let descriptor = socket(AF_UNIX, Int32(SOCK_DGRAM.rawValue) | Int32(SOCK_CLOEXEC.rawValue), 0)
    guard descriptor >= 0 else { return }
    defer { close(descriptor) }
    var place = sockaddr_un()
    place.sun_family = sa_family_t(AF_UNIX)
    var name = Array(address.utf8)
    if name[0] == UInt8(ascii: "@") { name[0] = 0 }
    unsafe withUnsafeMutableBytes(of: &place.sun_path) { unsafe $0.copyBytes(from: name) }
    let length = socklen_t(MemoryLayout<sa_family_t>.size + name.count + (name[0] == 0 ? 0 : 1))
    let bytes = Array(message.utf8)
    _ = unsafe withUnsafePointer(to: &place) { place in
      unsafe place.withMemoryRebound(to: sockaddr.self, capacity: 1) { place in
        unsafe sendto(descriptor, bytes, bytes.count, Int32(MSG_NOSIGNAL), place, length)
      }
    }
  }
}
