#!/usr/bin/env bash
# Regenerates tools/benchmarks/hot.profdata, the optimiser's profile of the modules from `Primitives` to `Detectors` (see Package.swift).
#
# A function that changed since then is compiled without a profile: it is correct, but a little slower. So run this before a
# release, not after each change. It builds an instrumented program in .build/profile, which then writes the JSON report and the
# short answer for a small incident, a busy cluster (with another seed than the benchmarks), a repeated fixture with many
# errors, and the corpora of tools/benchmarks/day.py and tools/benchmarks/storms.py.
set -euo pipefail
cd "$(dirname "$0")/../.."

toolchain=$(tools/build/toolchain)
runtime=$(ls "$toolchain"/lib/clang/*/lib/linux/libclang_rt.profile-"$(uname -m)".a | tail -1)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

{
  tools/benchmarks/grow.py --size 512M --seed 7 --out "$work/corpus" >/dev/null
  tools/benchmarks/repeat.py fixtures/expired-while-beating "$work/errors" --width 10 --rounds 40
  for name in 2.5.1 3.0.3 faults; do tools/benchmarks/day.py --corpus $name --generate "$work/$name"; done
  tools/benchmarks/day.py --corpus five-nodes --hours 4 --generate "$work/five-nodes"
  python3 -m Tests.accuracy.scoring --unpack >&2
  tools/benchmarks/widen.py .build/accuracy/wild/3.3.0/partial-faults "$work/wide" --times 20
  tools/benchmarks/storms.py --generate "$work" --megabytes 100
} &
NACOSCOPE_COUNTING_RUNTIME=$runtime tools/build/build-release --scratch-path .build/profile >&2
wait $!
train() {
  LLVM_PROFILE_FILE="$work/%p.profraw" .build/profile/release/nacoscope "$@" --threads 1 --quiet --fail-on never >/dev/null
}
for logs in "$work"/{2.5.1,3.0.3,faults,five-nodes,wide,corpus,errors,error-storm,application-log,many-operations} fixtures/offline-one-node-behind; do
  train "$logs" --format json
  train "$logs" --brief
done
# Without the functions that never ran, and the thunks whose names hold the path of this clone.
"$toolchain/bin/llvm-profdata" merge --sparse --no-function=/ -o tools/benchmarks/hot.profdata "$work"/*.profraw
# `swift build` does not know that these depend on the profile.
rm -rf .build/{,static/}release/{Primitives,Input,Events,Cluster,Detectors}.build
