#!/usr/bin/env python3
"""Holds a report on a grown corpus against what grow.py planted in it: fast and wrong is not fast.

    planted.py CORPUS REPORT.json

Every planted offline, online, delete and deregistration must be listed with its subject, node and time. Of a click that no log
tells, because the node that was asked executed it itself, the request must be listed, and named rightly if it is named. The
delete must have its heartbeat-after-offline, the silence its instance-expired, each flapping service its service-flapping; and
nothing else may be a warning: pods that are deployed and connections that break are none. Exit 1 where that fails.
Needs python3 only.
"""
import json, sys
from datetime import datetime
from pathlib import Path

NEAR_MS = 3000
WARNS = {"warning", "critical"}


def millis(text):
    return int(datetime.fromisoformat(text.replace("Z", "+00:00")).timestamp() * 1000)


def address(subject):
    return f"{subject.get('ip')}:{subject.get('port')}" if subject else None


def near(operation, at):
    """Whether an operation was asked at that time; an access stamp is the second in which it ended."""
    interval = (operation.get("requestedAt") or operation.get("executedAt") or {}).get("interval") or {}
    ends = [millis(interval[k]) for k in ("from", "to") if interval.get(k)]
    return bool(ends) and min(ends) - NEAR_MS <= at <= max(ends) + NEAR_MS


def main():
    corpus, report = Path(sys.argv[1]), json.loads(Path(sys.argv[2]).read_text())
    truth = json.loads((corpus / "planted.json").read_text())
    if "flapping" not in truth:
        sys.exit(f"{corpus} was made by an older grow.py: delete it and generate it again")
    planted, flapping = truth["planted"], set(truth["flapping"])
    wrong, listed, unnamed = [], {}, {}
    for o in report["operations"]:
        listed.setdefault(address(o["subject"]), []).append(o)
        if (o.get("requestedAt") or {}).get("node"):
            unnamed.setdefault((o["requestedAt"]["node"], (o.get("by") or {}).get("address")), []).append(o)
    found = {(f["rule"], address(f["subject"])) for f in report["findings"]}

    def operation(kinds, row, at):
        rows = [o for o in listed.get(row["instance"], ()) if o["kind"] in kinds and near(o, at)]
        if not rows:
            wrong.append(f"no {'/'.join(sorted(kinds))} of {row['instance']} at {at}")
        elif (rows[0].get("requestedAt") or {}).get("node") not in (None, row["asked"]):
            wrong.append(f"{rows[0]['kind']} of {row['instance']}: asked at {rows[0]['requestedAt']['node']}, not {row['asked']}")

    def click(kind, row):
        if row["asked"] != row["owner"]:
            return operation({kind}, row, row[kind])
        # The lines about a gRPC client do not have the port of its instance.
        names = (row["instance"], address({"ip": row["instance"].partition(":")[0]}))
        rows = [o for o in unnamed.get((row["asked"], row["by"]), ()) if near(o, row[kind])]
        if not rows:
            wrong.append(f"no request for the {kind} of {row['instance']} at {row[kind]}")
        elif not any(o["kind"] == "write" or o["kind"] == kind and address(o["subject"]) in names for o in rows):
            wrong.append(f"{kind} of {row['instance']}: told as {rows[0]['kind']} of {address(rows[0]['subject'])}")

    def finding(rule, row):
        if (rule, row["instance"]) not in found:
            wrong.append(f"no {rule} of {row['instance']}")

    for row in planted:
        if row["kind"] == "offline":
            operation({"offline"}, row, row["at"])
            operation({"online"}, row, row["online"])
        elif row["kind"] == "delete":
            operation({"delete", "deregister"}, row, row["at"])
            finding("heartbeat-after-offline", row)
        elif row["kind"] == "silence":
            finding("instance-expired", row)
        elif row["kind"] == "deploy":
            for kind in ("offline", "online"):
                if kind in row:
                    click(kind, row)
            if row["protocol"] == "http":
                operation({"deregister"}, dict(row, asked=row["through"]), row["stopped"])
    troubled = {row["instance"] for row in planted if row["kind"] not in ("deploy", "reconnect")}
    reported = {f["subject"]["service"] for f in report["findings"] if f["rule"] == "service-flapping"}
    wrong += [f"no service-flapping of {service}" for service in sorted(flapping - reported)]
    for f in report["findings"]:
        if f["rule"] == "service-flapping" and f["subject"]["service"] in flapping:
            continue
        if f["severity"] in WARNS and address(f["subject"]) not in troubled:
            wrong.append(f"false alarm: {f['severity']} {f['rule']} {json.dumps(f['subject'])[:120]}")
    print(f"{len(planted)} planted, {len(flapping)} flapping services, {len(report['findings'])} findings, {len(wrong)} wrong")
    for line in wrong[:20]:
        print("  " + line)
    sys.exit(1 if wrong else 0)


if __name__ == "__main__":
    main()
