import Foundation
import Testing

@Suite("The order of day and month is never guessed")
struct AmbiguousDateTests {
  /// `write FILE DATE…` saves a log with a line for each date, and `dates` prints the days that were read.
  private static let prelude = #"""
    mkdir n
    write() { for date in "${@:2}"; do echo "$date 09:00:01.200 INFO Client connection ${id:-10.3.0.8:9090#true} connect"; done >n/$1; }
    dates() { nacoscope events --routine "$@" | grep -oP '"written":"\K[\d-]+' | uniq | xargs; }
    is_refused() { exits 2 nacoscope "$@"; grep -q -e --layout said; [ $(grep -c ✓ said) = 0 ]; }
    access() { echo "10.0.0.1 - - [$1:09:00:00 +0800] \"PUT /nacos/v1/ns/instance/beat?ip=10.3.0.8&port=9090&serviceName=a HTTP/1.1\" 200 2 1 - -" >n/access_log.log; }

    """#

  static let cases = [
    ShellCase(
      "a log that nothing settles is not read",
      """
      for date in 01/02/2027 01-02-2027 01.02.2027; do
        write naming-server.log $date; is_refused n; is_refused - <n/naming-server.log
      done
      access 15/Mar/2027; is_refused n
      """),
    ShellCase(
      "a layout settles it",
      """
      write naming-server.log 01/02/2027
      echo 'layouts: [{files: "*", pattern: "%d{MM/dd/yyyy HH:mm:ss.SSS} %p %m%n"}]' >l.yml
      [ $(dates --layout l.yml n) = 2027-01-02 ]
      """),
    ShellCase(
      "a day above 12 settles it, however late it comes",
      """
      write naming-server.log $(yes 01/12/2027 | head -2000) 01/13/2027; [ "$(dates n)" = '2027-01-12 2027-01-13' ]
      write naming-server.log 12/01/2027 13/01/2027; [ "$(dates - <n/naming-server.log)" = '2027-01-12 2027-01-13' ]
      write naming-server.log.1 01/02/2027; write naming-server.log 01/13/2027; [ "$(dates n)" = '2027-01-02 2027-01-13' ]
      """),
    ShellCase(
      "the access log settles it",
      """
      write naming-server.log 01/02/2027
      access 02/Jan/2027; [ "$(dates n)" = 2027-01-02 ]
      access 01/Feb/2027; [ "$(dates n)" = 2027-02-01 ]
      """),
    ShellCase(
      "a file's name, an id or a collector's time settles it",
      #"""
      write naming-server.log.2027-01-02.0 01/02/2027; [ "$(dates n)" = 2027-01-02 ]; rm n/*
      id=1798851601000_10.3.0.8_5000 write naming-server.log 01/02/2027; [ "$(dates n)" = 2027-01-02 ]
      write naming-server.log 01/02/2027
      sed 's/.*/{"@timestamp":"2027-01-02T01:00:02Z","message":"&"}/' n/* >export.json; [ "$(dates export.json)" = 2027-01-02 ]
      """#),
    ShellCase(
      "equal numbers are not ambiguous",
      #"write naming-server.log 02/02/2027; [ "$(dates n)" = 2027-02-02 ]"#),
  ]

  @Test(arguments: cases)
  func holds(_ date: ShellCase) throws {
    try ScratchDirectory.with { _ = try ShellCase.run(Self.prelude + date.script, in: $0) }
  }
}
