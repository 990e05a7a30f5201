#!/usr/bin/env python3
"""Lists the characters of GB18030 as iconv(1) of this system knows them.

Writes Sources/Input/Reading/ChineseText+Generated.swift. Codes for characters that users define themselves are left out.
"""

import pathlib
import subprocess

root = pathlib.Path(__file__).resolve().parents[2]
file = root / "Sources/Input/Reading/ChineseText+Generated.swift"
# Codes of four bytes for the first plane of Unicode.
FOUR = 39420


def read(codes):
    """The character of each code; None where there is none."""
    text = subprocess.run(
        ["iconv", "-c", "-f", "GB18030", "-t", "UTF-8"], input=b"\n".join(codes), stdout=subprocess.PIPE).stdout
    return [ord(line) if line else None for line in text.decode().split("\n")]


def main():
    trails = [*range(0x40, 0x7F), *range(0x80, 0xFF)]
    rows = [read([bytes([lead, trail]) for trail in trails]) for lead in range(0x81, 0xFF)]
    # A code counts in its last digit, then in the third, the second, the first; its character mostly counts along.
    spans = []
    for place, code in enumerate(read([
            bytes([0x81 + place // 12600, 0x30 + place // 1260 % 10, 0x81 + place // 10 % 126, 0x30 + place % 10])
            for place in range(FOUR)])):
        if code is not None and (not spans or code - place != spans[-1][1] - spans[-1][0]):
            spans.append((place, code))
    text = "\n".join(
        "".join("." if 0xE000 <= code < 0xF900 else chr(code) for code in row) for row in rows)
    listed = "\n".join(
        "    " + " ".join(f"({place}, {code})," for place, code in spans[start:start + 7])
        for start in range(0, len(spans), 7))
    file.write_text(
        "// Made by tools/generate/list-chinese.py. Do not edit.\n// swift-format-ignore-file\n\n"
        "extension ChineseText {\n"
        "  /// The characters of two bytes: a line for each first byte from 0x81 on, `.` where there is none.\n"
        f'  static let pairs = """\n{text}\n"""\n\n'
        "  /// Where codes of four bytes, counted from the first, and their characters cease to count along.\n"
        f"  static let spans: [(place: Int, character: UInt32)] = [\n{listed}\n  ]\n}}\n")


main()
