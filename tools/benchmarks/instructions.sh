#!/usr/bin/env bash
# Instructions per byte of a whole analysis, counted by callgrind over a fixed corpus: a figure without noise.
#
#   tools/benchmarks/instructions.sh [CORPUS…]    prints it, by default for every corpus; tools/release/check-instructions reads the output
#
#   2.5.1    two hours of deployments: pushes and operations
#   3.0.3    half an hour: skipped debug lines and hidden writes
#   faults   an hour with six faults
#   quiet    half a minute of 20,000 instances: only heartbeats, reads and clients that come and go
#   busy     a minute and a half of 5,000 instances with the operations of a busy cluster
#
# Start-up (patterns, discovery) is counted apart, on the corpus's first lines: it does not grow with the input. The count sees no
# cache misses; tools/benchmarks/run.sh measures time. Needs valgrind, python3 and strip (binutils).
set -euo pipefail
cd "$(dirname "$0")/../.."

kinds=("$@")
[ ${#kinds[@]} -gt 0 ] || kinds=(2.5.1 3.0.3 faults quiet busy)

tool=${TOOL:-.build/release/nacoscope}
for need in valgrind strip python3; do
  command -v "$need" >/dev/null 2>&1 || { echo "$need is missing" >&2; exit 1; }
done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# Valgrind cannot read the debugging information of Swift.
cp "$tool" "$work/tool"
strip --strip-debug "$work/tool"

count() {
  valgrind --tool=callgrind --callgrind-out-file=/dev/null "$work/tool" "$1"/node1 "$1"/node2 "$1"/node3 \
    --threads 1 --quiet --fail-on never --output "$work/report.json" 2>&1 |
    sed -n 's/.*Collected : *\([0-9]*\).*/\1/p'
}
status=0
for kind in "${kinds[@]}"; do
  case $kind in
    2.5.1) tools/benchmarks/day.py --corpus "$kind" --hours 2 --generate "$work/corpus" ;;
    3.0.3) tools/benchmarks/day.py --corpus "$kind" --hours 0.5 --generate "$work/corpus" ;;
    faults) tools/benchmarks/day.py --corpus "$kind" --hours 1 --generate "$work/corpus" ;;
    quiet) tools/benchmarks/grow.py --size 10M --busy 0 --seed 1 --out "$work/corpus" ;;
    busy) tools/benchmarks/grow.py --size 40M --instances 5000 --clients 20000 --seed 1 --out "$work/corpus" ;;
    *) echo "unknown corpus $kind; see the top of $0" >&2; exit 2 ;;
  esac >/dev/null
  rm -f "$work/corpus/planted.json"
  # The same files with five lines each.
  cp -r "$work/corpus" "$work/start"
  find "$work/start" -type f -not -name '*.conf' | while read -r file; do
    head -n 5 "$file" >"$work/cut" && mv "$work/cut" "$file"
  done
  start=$(count "$work/start")
  whole=$(count "$work/corpus")
  bytes=$(find "$work/corpus" -type f -printf '%s\n' | awk '{ sum += $1 } END { print sum }')
  threshold=$(awk -v name="$kind" '$1 == name { print $2 }' tools/benchmarks/instructions.threshold)
  rm -rf "$work/corpus" "$work/start"
  awk -v k="$kind" -v s="$start" -v w="$whole" -v b="$bytes" -v t="$threshold" 'BEGIN {
    per = (w - s) / b
    printf "%s: %.2f instructions per byte over %.1f MB (last release %s), start-up %.0f million\n", k, per, b / 1e6, (t == "" ? "missing" : t), s / 1e6
    if (per <= 0) { print "nothing was counted"; exit 1 }
  }' || status=1
done
exit "$status"
