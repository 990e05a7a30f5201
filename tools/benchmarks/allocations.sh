#!/usr/bin/env bash
# Allocations per record of the steady state: what is seen again must cost none.
#
#   tools/benchmarks/allocations.sh           prints them
#   tools/benchmarks/allocations.sh --gate    fails when one is over what tools/benchmarks/allocations.threshold says
#
# DHAT counts every malloc of the whole process, by who asked, over a corpus and over one that goes on for twice as long:
# the same seed, the same instances and services. What the second costs more, divided by its additional records, is what a
# record costs after everything was seen: all in all, and on its way from the file to the event alone (Input, Records,
# Patterns, Events). Needs valgrind, python3 and strip (binutils).
set -euo pipefail
cd "$(dirname "$0")/../.."

tool=${TOOL:-.build/release/nacoscope}
for need in valgrind strip python3; do
  command -v "$need" >/dev/null 2>&1 || { echo "$need is missing" >&2; exit 1; }
done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# Valgrind cannot read the debugging information of Swift.
cp "$tool" "$work/tool"
strip --strip-debug "$work/tool"

# Few instances, so that both corpora hold every heartbeat many times; no operations, which are new each time.
small=6M large=12M
for size in $small $large; do
  tools/benchmarks/grow.py --size $size --seed 1 --instances 500 --clients 2000 --services 50 --busy 0 --out "$work/$size" >/dev/null
done

# counted SIZE LOG: the allocations, those before the event, and the records of one run, over all logs or that one of each
# node.
counted() {
  local sources=() node
  for node in node1 node2 node3; do
    case $2 in
      all) sources+=("$work/$1/$node") ;;
      access) sources+=("$work/$1/$node/access") ;;
      *) sources+=("$node=$work/$1/$node/$2.log") ;;
    esac
  done
  # A former report would be looked at before it is replaced.
  rm -f "$work/report.json"
  # So few clients leave again and again, which would be told of each.
  valgrind --tool=dhat --dhat-out-file="$work/dhat.json" "$work/tool" "${sources[@]}" \
    --threads 1 --skip service-flapping --quiet --fail-on never --output "$work/report.json" >/dev/null 2>&1
  python3 - "$work/dhat.json" "$work/report.json" <<'END'
import json, re, sys
from pathlib import Path
profile, report = (json.load(open(name)) for name in sys.argv[1:])

# Mangled names begin with module and type; the folder of a type is its layer. What optimisation moved into the loop that calls
# it is told by the classes of the loop.
declared = re.compile(r"^(?:package |public |final |indirect )*(?:struct|class|enum) (\w+)", re.M)
layers = {}
modules = ["Primitives", "Input", "Events", "Cluster", "Detectors"]
for module in modules:
    for file in Path("Sources", module).rglob("*.swift"):
        is_one_layer = module in ("Input", "Cluster", "Detectors") and file.parts[2] != "Preprocessing"
        for name in declared.findall(file.read_text()):
            layers[name] = module if is_one_layer else file.parts[2]
prefixes = "|".join(f"{len(module)}{module}" for module in modules)

def layer(frame):
    mangled = re.search(r": \$s(?:%s)(\d+)(\w+)" % prefixes, frame)
    return layers.get(mangled[2][:int(mangled[1])]) if mangled else None

def within(names, classes):
    return [layer(f) in names or bool(re.search(r": \$s(%s)" % classes, f)) for f in profile["ftbl"]]

early = within({"Input", "Recognition", "Records", "Patterns", "Extraction"}, "8Pipeline(10FileSource)")
late = within({"Timelines", "Cluster", "Detectors"}, "4JSON|9Diagnosis|9Questions|4Live|9Documents|7Wording|7Outputs|8Pipeline8Analyzer")
# The first lines of a file are looked at more closely, however long it is.
first = [bool(re.search(r": \$s5Input(?:14LineNormalizer|9FileProbe)", f)) for f in profile["ftbl"]]
points = [p for p in profile["pps"] if not any(first[i] for i in p["fs"])]
print(sum(p["tbk"] for p in points))
print(sum(p["tbk"] for p in points if any(early[i] for i in p["fs"]) and not any(late[i] for i in p["fs"])))
print(sum(log["records"] for node in report["nodes"] for log in node["logs"]))
END
}

status=0
for log in access protocol-distro naming-distro naming-server naming-push all; do
  read -r -d '' a1 e1 n1 a2 e2 n2 < <(counted $small $log; counted $large $log; printf '\0') || true
  read -r most first < <(awk -v name="$log" '$1 == name { print $2, $3 }' tools/benchmarks/allocations.threshold)
  awk -v name="$log" -v a=$((a2 - a1)) -v e=$((e2 - e1)) -v n=$((n2 - n1)) -v start="$e1" -v most="$most" -v first="$first" \
    -v gate="${1:-}" 'BEGIN {
    # At its start every extraction allocates: where none was seen, it was not looked at.
    if (n < 2000 || start == 0) { print name ": nothing was counted"; exit 1 }
    printf "%-16s %.4f allocations per record (at most %s), %.4f before the event (at most %s): %d and %d for %d records\n",
      name, a / n, most, e / n, first, a, e, n
    if (gate == "--gate" && (a / n > most || e / n > first)) { print "more than that"; exit 1 }
  }' || status=1
done
exit "$status"
