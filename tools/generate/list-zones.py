#!/usr/bin/env python3
"""Lists the zones whose clocks have followed one rule since Nacos exists, of the zone data of this system.

Writes Sources/nacoscope/Options/ZoneRules+Generated.swift, for systems without zone data.
"""

import collections
import datetime
import io
import pathlib
import zoneinfo

root = pathlib.Path(__file__).resolve().parents[2]
file = root / "Sources/nacoscope/Options/ZoneRules+Generated.swift"
data = pathlib.Path("/usr/share/zoneinfo")
# Nacos 0.1 is of July 2018; what changes after the last day is no news to anybody by then.
FIRST, LAST = datetime.datetime(2018, 1, 1), datetime.datetime(2037, 1, 1)


def from_rule(rule):
    """A zone that has always followed a rule: a file of RFC 8536 with nothing but its footer."""
    counts = b"".join(count.to_bytes(4, "big") for count in (0, 0, 0, 0, 1, 4))
    part = b"TZif2" + bytes(15) + counts + bytes(6) + b"UTC\0"
    return zoneinfo.ZoneInfo.from_file(io.BytesIO(part * 2 + b"\n" + rule.encode() + b"\n"))


def main():
    moments = [FIRST + datetime.timedelta(hours=hours) for hours in range(0, (LAST - FIRST).days * 24, 12)]
    moments = [moment.replace(tzinfo=datetime.timezone.utc) for moment in moments]
    names = collections.defaultdict(list)
    for name in sorted(zoneinfo.available_timezones()):
        if name in ("Factory", "localtime", "posixrules"):
            continue
        rule = (data / name).read_bytes().rstrip(b"\n").rpartition(b"\n")[2].decode()
        zone, plain = zoneinfo.ZoneInfo(name), from_rule(rule)
        if all(moment.astimezone(zone).utcoffset() == moment.astimezone(plain).utcoffset() for moment in moments):
            names[rule].append(name)
    lines = []
    for rule in sorted(names):
        lines.append(rule)
        for name in names[rule]:
            if len(lines[-1]) + len(name) > 90:
                lines.append(" ")
            lines[-1] += " " + name
    text = "".join(f"    {line}\n" for line in lines)
    file.write_text(
        "// Made by tools/generate/list-zones.py of the tz database. Do not edit.\n\n"
        "extension ZoneWord {\n"
        "  /// Rules (`ZoneRule`), each with the zones that follow nothing else since 2018; lines that begin with a blank go on.\n"
        f'  static let rules = """\n{text}    """\n}}\n')


main()
