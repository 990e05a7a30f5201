#!/usr/bin/env bash
# Builds the optimised program and prints its speed and memory as markdown tables. See docs/contributing/benchmarks.md.
#
#   tools/benchmarks/run.sh           prints the tables of that page
#   tools/benchmarks/run.sh --write   also updates the page
#   tools/benchmarks/run.sh --all     also runs the other benchmarks, except remote.py
#
#   TOOL=PROGRAM       measures an existing build
#   BASELINE=PROGRAM   another build to compare with
#   ROUNDS=9           more rounds
#   SIZE=1G            another size of the busy cluster, which is generated once in .build/corpus
#
# Needs python3, taskset, /usr/bin/time, ripgrep and 8 GB in TMPDIR.
set -euo pipefail
shopt -s inherit_errexit
cd "$(dirname "$0")/../.."

write=()
all=false
for word in "$@"; do
  case $word in
    --write) write=(--write docs/contributing/benchmarks.md) ;;
    --all) all=true ;;
    *) echo "usage: $0 [--write] [--all]" >&2; exit 2 ;;
  esac
done

for need in taskset:util-linux /usr/bin/time:time python3:python3; do
  if ! command -v "${need%%:*}" >/dev/null 2>&1; then
    echo "${need%%:*} is missing; it comes with the package ${need#*:}" >&2
    exit 1
  fi
done

# made SIZE: prints the path of that corpus. Generates it if it is missing or the generator has changed.
made() {
  local at=.build/corpus/$1 by
  by=$(cat tools/benchmarks/grow.py tools/benchmarks/cluster.py tools/benchmarks/operations.py | sha256sum)
  if [ ! -f "$at/planted.json" ] || [ "$(cat "$at/made-by.json" 2>/dev/null)" != "$by" ]; then
    rm -rf "$at"
    echo "making $at" >&2
    tools/benchmarks/grow.py --size "$1" --out "$at" >&2
    echo "$by" >"$at/made-by.json"
  fi
  echo "$at"
}

[ -n "${TOOL:-}" ] || tools/build/build-release >&2
tool=${TOOL:-.build/release/nacoscope}
corpus=$(made "${SIZE:-256M}")
common=(--tool "$tool" --rounds "${ROUNDS:-3}")
compared=("${common[@]}" ${BASELINE:+--baseline "$BASELINE"} "${write[@]}")

status=0
tools/benchmarks/day.py "${compared[@]}" --tenfold 2.5.1 --also busy "$corpus" || status=1
tools/benchmarks/recurring.py --tool "$tool" "${write[@]}" || status=1
tools/benchmarks/interfaces.py "${common[@]}" "${write[@]}" || status=1
tools/benchmarks/following.py --tool "$tool" "${write[@]}" || status=1
tools/benchmarks/weeks.py --tool "$tool" "${write[@]}" || status=1
tools/benchmarks/storms.py "${compared[@]}" --megabytes 50 || status=1
tools/benchmarks/exports.py --tool "$tool" "${write[@]}" || status=1
if $all; then
  for script in measure patterns commands; do "tools/benchmarks/$script.py" "${common[@]}" "$corpus" || status=1; done
  for script in growth consumers live; do "tools/benchmarks/$script.py" "${common[@]}" || status=1; done
  tools/check/check-page --tool "$tool" --wide || status=1
  tools/benchmarks/registry.py --tool "$tool" || status=1
  for times in 1 100; do tools/benchmarks/alarm.py --tool "$tool" --times $times || status=1; done
fi
# The figures count only if the report is correct.
report=$(mktemp)
trap 'rm -f "$report"' EXIT
"$tool" "$corpus"/node* -q --fail-on never --format json -o "$report"
tools/benchmarks/planted.py "$corpus" "$report" || status=1
exit "$status"
