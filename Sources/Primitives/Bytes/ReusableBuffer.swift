import Glibc

/// A growable, uniquely owned buffer of trivial values, reused to pass batches between stages.
///
/// It manages its own memory because `Array` checks for uniqueness on every append.
///
/// Audited: `storage` holds `capacity` initialised elements, every index is checked, and elements need no destruction.
@safe
public struct ReusableBuffer<Element: BitwiseCopyable>: ~Copyable {
  @usableFromInline var storage: UnsafeMutablePointer<Element>
  @usableFromInline var capacity: Int
  @usableFromInline var used = 0

  /// The prefetch distance for writes, in bytes after the last element.
  ///
  /// Another core may have read that memory since the last write.
  @usableFromInline static var ahead: Int { 256 }

  /// Creates an empty buffer.
  public init() {
    capacity = 64
    unsafe storage = ReusableBuffer.allocate(64)
  }

  /// Allocates zeroed memory for `capacity` elements, aligned to a cache line.
  private static func allocate(_ capacity: Int) -> UnsafeMutablePointer<Element> {
    let count = capacity * MemoryLayout<Element>.stride
    let memory = UnsafeMutableRawPointer.allocate(byteCount: count, alignment: 64)
    unsafe memset(memory, 0, count)
    return unsafe memory.bindMemory(to: Element.self, capacity: capacity)
  }

  deinit { unsafe storage.deallocate() }

  /// Number of elements.
  @inlinable @inline(__always) public var count: Int { used }

  /// Appends an element.
  @inlinable @inline(__always)
  public mutating func append(_ element: Element) {
    if used == capacity { grow() }
    unsafe (storage + used).initialize(to: element)
    used &+= 1
  }

  /// Appends an element for the caller to fill in place, and returns its index.
  ///
  /// The element holds zeros or stale data from earlier use.
  @inlinable @inline(__always)
  public mutating func extend() -> Int {
    if used == capacity { grow() }
    used &+= 1
    // An element may span two cache lines.
    unsafe Prefetch.write(UnsafeRawPointer(storage + used), offset: ReusableBuffer.ahead)
    unsafe Prefetch.write(UnsafeRawPointer(storage + used), offset: ReusableBuffer.ahead + 64)
    return used &- 1
  }

  /// Removes the last element without clearing its memory.
  ///
  /// The buffer must not be empty.
  @inlinable @inline(__always)
  public mutating func removeLast() {
    precondition(used > 0)
    used &-= 1
  }

  /// The element at `index`, in place.
  @inlinable
  public subscript(_ index: Int) -> Element {
    @inline(__always) _read {
      precondition(UInt(bitPattern: index) < UInt(bitPattern: used))
      yield unsafe storage[index]
    }
    @inline(__always) _modify {
      precondition(UInt(bitPattern: index) < UInt(bitPattern: used))
      yield unsafe &storage[index]
    }
  }

  /// Prefetches the element at `index`; an index out of bounds is harmless.
  @inlinable @inline(__always)
  public func fetch(_ index: Int) {
    unsafe Prefetch.read(
      UnsafeRawPointer(storage).advanced(by: index &* MemoryLayout<Element>.stride))
  }

  /// Removes all elements and keeps the capacity.
  @inlinable @inline(__always) public mutating func removeAll() { used = 0 }

  @usableFromInline @inline(never)
  mutating func grow() {
    // Grow by half: with doubling, many buffers that just exceed their capacity would use twice the memory they need.
    let more = capacity + capacity / 2
    let wider = unsafe ReusableBuffer.allocate(more)
    unsafe wider.update(from: storage, count: used)
    unsafe storage.deallocate()
    unsafe storage = wider
    capacity = more
  }
}

// The buffer has a single owner and is the only way to reach its elements.
extension ReusableBuffer: @unchecked Sendable where Element: Sendable {}

/// Aligns plain-text columns by display width: Chinese, Japanese and Korean characters and fullwidth forms take two cells.
package enum TextColumns {
  /// Returns the width of a text in terminal cells, ignoring combining marks and colour codes.
  ///
  /// Source: Unicode 16, UAX 11 (East Asian Width: W and F), general categories Mn and Me.
  package static func width(_ text: String) -> Int {
    var width = 0
    var isColour = false
    for scalar in text.unicodeScalars {
      if scalar == "\u{1B}" { isColour = true }
      if !isColour { width += cells(scalar) }
      if scalar == "m" { isColour = false }
    }
    return width
  }

  /// The width of an output line in terminal cells; a Chinese character takes two.
  package static let lineWidth = 110

  /// Pads a text with trailing spaces to `width` cells; longer text is unchanged.
  package static func padded(_ text: String, _ width: Int) -> String {
    text + String(repeating: " ", count: max(0, width - TextColumns.width(text)))
  }

  /// Formats rows as lines of aligned columns, separated by two spaces and without trailing spaces.
  package static func table(_ rows: [[String]]) -> [String] {
    var widths: [Int] = []
    for row in rows {
      for (i, cell) in row.enumerated() {
        if i == widths.count { widths.append(0) }
        widths[i] = max(widths[i], width(cell))
      }
    }
    return rows.map { row in
      var line = ""
      for (i, cell) in row.enumerated() {
        line += i == row.count - 1 ? cell : padded(cell, widths[i] + 2)
      }
      return line.trimmingEnd
    }
  }

  /// Wraps a text into indented lines of at most `width` cells, breaking at spaces and between wide characters.
  package static func wrapped(
    _ text: String, indent: Int, width lineWidth: Int = TextColumns.lineWidth
  ) -> [String] {
    // Blanks and wide characters are words of their own.
    var words: [String] = []
    var isAlone = true
    for character in text {
      let wasAlone = isAlone
      isAlone = character == " " || width(String(character)) > 1
      // A line never starts with closing punctuation or ends with an opening bracket.
      let isJoined =
        words.last.map { $0 == "（" || !character.isASCII && "。，、；：）！？".contains(character) }
        ?? false
      if isAlone || wasAlone, !isJoined { words.append("") }
      words[words.count - 1].append(character)
    }
    var lines = [""]
    var cells = 0
    for word in words {
      let size = width(word)
      if cells + size > lineWidth - indent, cells > 0 {
        lines.append("")
        cells = 0
      }
      if cells > 0 || word != " " {
        lines[lines.count - 1] += word
        cells += size
      }
    }
    if cells == 0, lines.count > 1 { lines.removeLast() }
    return lines.map { String(repeating: " ", count: indent) + $0.trimmingEnd }
  }

  private static func cells(_ scalar: Unicode.Scalar) -> Int {
    switch scalar.value {
    case 0..<0x300: return 1
    case 0x1100...0x115F, 0x2E80...0x303E, 0x3041...0xA4CF, 0xA960...0xA97C, 0xAC00...0xD7A3,
      0xF900...0xFAFF, 0xFE30...0xFE6F, 0xFF00...0xFF60, 0xFFE0...0xFFE6, 0x1F300...0x1F64F,
      0x1F900...0x1F9FF, 0x20000...0x3FFFD:
      return 2
    default: break
    }
    switch scalar.properties.generalCategory {
    case .nonspacingMark, .enclosingMark: return 0
    default: return 1
    }
  }
}

extension String {
  /// The string without trailing spaces.
  fileprivate var trimmingEnd: String {
    var copy = self
    while copy.last == " " { copy.removeLast() }
    return copy
  }
}
