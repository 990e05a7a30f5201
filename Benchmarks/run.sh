#!/usr/bin/env bash
# Builds the optimised program and prints its speed and memory as markdown tables. See docs/benchmarks.md.
#
#   Benchmarks/run.sh                 on 256 MB, generated once in .build/corpus
#   Benchmarks/run.sh 1G 3G 10G       also the peak memory at these sizes
#   Benchmarks/run.sh --write         with the sizes of docs/benchmarks.md, and into that file
#
#   SIZE=1G, CORPUS=/logs   another size of the busy cluster, or your own logs
#   ROUNDS=9                more rounds
#   CUT=100                 the MB that the slow log tools get; 0 skips them
#   INSTANCES="1000 50000"  also the peak memory at these numbers of instances, on INSTANCES_SIZE of logs (at least 30 s)
#   LIVE=7                  the rounds of following live logs; 0 skips them
#   GROWTH=0, STORMS=0      skip growth.py and consumers.py, or storms.py
#   REGISTRY=0              skips registry.py, which needs curl
#   BASELINE=PROGRAM        another build for day.py and storms.py to compare with
#   NOTE=TEXT               a sentence above the tables
#
# Needs python3, taskset and /usr/bin/time.
set -euo pipefail
shopt -s inherit_errexit
cd "$(dirname "$0")/.."

write=()
sizes=()
for word in "$@"; do
  if [ "$word" = --write ]; then write=(--write docs/benchmarks.md); else sizes+=("$word"); fi
done
size=${SIZE:-256M}
instances=${INSTANCES:-}
rounds=${ROUNDS:-3}
if [ ${#write[@]} -gt 0 ]; then
  size=${SIZE:-1G}
  instances=${INSTANCES-20000 100000}
  [ ${#sizes[@]} -gt 0 ] || sizes=(256M 1G)
fi

for need in taskset:util-linux /usr/bin/time:time python3:python3; do
  if ! command -v "${need%%:*}" >/dev/null 2>&1; then
    echo "${need%%:*} is missing; it comes with the package ${need#*:}" >&2
    exit 1
  fi
done

# made SIZE [INSTANCES]: prints the path of that corpus. Generates it if it is missing or the generator has changed.
made() {
  local at=.build/corpus/$1${2:+-$2-instances} by
  by=$(cat Benchmarks/grow.py Benchmarks/cluster.py Benchmarks/operations.py | sha256sum)
  if [ ! -f "$at/planted.json" ] || [ "$(cat "$at/made-by.json" 2>/dev/null)" != "$by" ]; then
    rm -rf "$at"
    echo "making $at" >&2
    Benchmarks/grow.py --size "$1" ${2:+--instances "$2"} --out "$at" >&2
    echo "$by" >"$at/made-by.json"
  fi
  echo "$at"
}

tools/build/build-release >&2
corpus=${CORPUS:-$(made "$size")}
small=${CORPUS:-$(made "${SIZE:-256M}")}
memory=()
for each in "${sizes[@]}"; do memory+=("$(made "$each")"); done
population=()
for each in $instances; do population+=("$(made "${INSTANCES_SIZE:-256M}" "$each")"); done

Benchmarks/day.py --rounds "$rounds" ${BASELINE:+--baseline "$BASELINE"} "${write[@]}"
Benchmarks/measure.py --rounds "$rounds" --cut "${CUT:-16}" --note "${NOTE:-}" "$corpus" \
  ${memory[@]+--memory "${memory[@]}"} ${population[@]+--instances "${population[@]}"} "${write[@]}"
Benchmarks/patterns.py --rounds "$rounds" "$corpus" "${write[@]}"
Benchmarks/commands.py --rounds "$rounds" "$small" "${write[@]}"
[ "${LIVE:-2}" = 0 ] || Benchmarks/live.py --rounds "${LIVE:-2}" "${write[@]}"
status=0
[ "${GROWTH:-1}" = 0 ] || Benchmarks/growth.py --rounds "$rounds" "${write[@]}" || status=1
[ "${GROWTH:-1}" = 0 ] || Benchmarks/consumers.py --rounds "$rounds" "${write[@]}" || status=1
[ "${STORMS:-1}" = 0 ] || Benchmarks/storms.py --megabytes 100 --rounds "$rounds" ${BASELINE:+--baseline "$BASELINE"} "${write[@]}" || status=1
[ "${REGISTRY:-1}" = 0 ] || Benchmarks/registry.py "${write[@]}" || status=1
# The figures count only if the report is correct.
if [ -f "$corpus/planted.json" ]; then
  report=$(mktemp)
  trap 'rm -f "$report"' EXIT
  .build/release/nacoscope "$corpus"/node* -q --fail-on never --format json -o "$report"
  Benchmarks/planted.py "$corpus" "$report" || status=1
fi
exit "$status"
