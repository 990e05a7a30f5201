import CSQLite
package import Primitives
package import Outputs

/// Writes events to an SQLite file (docs/events.md has the schema).
///
/// Owns the connection and its one prepared statement.
///
/// The file is written under a temporary name and renamed when complete, so it needs no journal, and an interrupted run
/// leaves no partial result.
@safe
package final class EventDatabase {
  package struct Failure: Error, Sendable {
    /// SQLite's error message.
    package var message: String
  }

  private static let batch = 10_000
  /// The SQLite application id: `nevt` in ASCII, as file(1) shows it.
  private static let application = 0x6E65_7674

  /// The database handle, or nil after closing.
  private var connection: OpaquePointer?
  private var insertion: OpaquePointer?
  private var rows = 0

  /// Makes a database at `path`, which must not exist.
  package init(_ path: String) throws(Failure) {
    let flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOMUTEX
    let result = unsafe sqlite3_open_v2(path, &connection, flags, nil)
    guard unsafe connection != nil else { throw Failure(message: "no memory") }
    try check(result)
    for statement in EventDatabase.schema { try run(statement) }
    let marks = EventColumns.names.map { _ in "?" }.joined(separator: ",")
    try prepare("INSERT INTO event(\(EventColumns.names.joined(separator: ","))) VALUES(\(marks))")
  }

  deinit { close() }

  private static let schema: [String] = [
    "PRAGMA journal_mode=OFF", "PRAGMA synchronous=OFF",
    "PRAGMA application_id=\(application)", "PRAGMA user_version=1",
    "CREATE TABLE pattern(id TEXT PRIMARY KEY, says_en TEXT NOT NULL, says_zh TEXT NOT NULL) "
      + "WITHOUT ROWID",
    "CREATE TABLE event(id INTEGER PRIMARY KEY, "
      + EventColumns.names.map {
        $0 + (EventColumns.numbers.contains($0) ? " INTEGER" : " TEXT")
      }.joined(separator: ", ") + ")",
    "BEGIN",
  ]

  private static let indexes =
    ["instance", "client", "service", "node"].map {
      "CREATE INDEX event_\($0) ON event(\($0), at_ms)"
    } + ["CREATE INDEX event_time ON event(at_ms)"]

  /// Appends an event.
  /// - Throws: `Failure`, for example if the disk is full.
  package func write(_ row: EventRow, _ redactor: Redactor) throws(Failure) {
    try insert(EventColumns.values(row, redactor))
    rows += 1
    if rows % EventDatabase.batch == 0 { try run("COMMIT; BEGIN") }
  }

  /// Writes the pattern descriptions, creates the indexes and closes the file.
  package func finish(patterns: [(id: String, says: Bilingual)]) throws(Failure) {
    try prepare("INSERT INTO pattern VALUES(?,?,?)")
    for (id, says) in patterns { try insert([.text(id), .text(says.en), .text(says.zh)]) }
    for index in EventDatabase.indexes { try run(index) }
    try run("COMMIT")
    close()
  }

  /// Closes the database; safe to call twice, since SQLite ignores nil handles.
  private func close() {
    unsafe sqlite3_finalize(insertion.take())
    unsafe sqlite3_close(connection.take())
  }

  /// Prepares the SQL statement that `insert` runs.
  private func prepare(_ sql: String) throws(Failure) {
    unsafe sqlite3_finalize(insertion.take())
    try unsafe check(sqlite3_prepare_v2(connection, sql, -1, &insertion, nil))
  }

  private func insert(_ values: [EventColumns.Value]) throws(Failure) {
    for (place, value) in zip(Int32(1)..., values) {
      switch value {
      case .number(let number): try unsafe check(sqlite3_bind_int64(insertion, place, number))
      case .null: try unsafe check(sqlite3_bind_null(insertion, place))
      case .text(let text):
        try unsafe check(csqlite_bind_text(insertion, place, text, Int32(text.utf8.count)))
      }
    }
    try unsafe check(sqlite3_step(insertion), is: SQLITE_DONE)
    unsafe sqlite3_reset(insertion)
  }

  private func run(_ sql: String) throws(Failure) {
    try unsafe check(sqlite3_exec(connection, sql, nil, nil, nil))
  }

  private func check(_ result: Int32, is good: Int32 = SQLITE_OK) throws(Failure) {
    if result != good { throw Failure(message: unsafe String(cString: sqlite3_errmsg(connection))) }
  }
}
