#!/usr/bin/env bash
# Makes Benchmarks/hot.profdata anew: how often each path of `Analysis` is taken, for the optimiser (Package.swift).
#
# A function that changed since is compiled as if nothing were known of it: it is right, and a little slower. So run this
# before a release, not after each change. It builds a program that counts, below .build/profile, and lets it analyse the example
# incident, 1 GB that Benchmarks/grow.py makes with a seed of its own, the many operations and errors of two repeated
# fixtures, and the corpora of Benchmarks/storms.py. Seven minutes on two cores.
set -euo pipefail
cd "$(dirname "$0")/.."

toolchain=$(tools/toolchain)
runtime=$(ls "$toolchain"/lib/clang/*/lib/linux/libclang_rt.profile-"$(uname -m)".a | tail -1)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

{
  Benchmarks/grow.py --size 1G --seed 7 --out "$work/corpus" >/dev/null
  Benchmarks/repeat.py fixtures/rolling-deploy "$work/deployments" --width 20 --rounds 60
  Benchmarks/repeat.py fixtures/expired-while-beating "$work/errors" --width 10 --rounds 40
  Benchmarks/storms.py --generate "$work" --megabytes 100
} &
NACOSCOPE_COUNTING_RUNTIME=$runtime tools/build-release --scratch-path .build/profile >&2
wait $!
for logs in "$work"/{corpus,deployments,errors,error-storm,application-log} fixtures/offline-one-node-behind; do
  LLVM_PROFILE_FILE="$work/%p.profraw" .build/profile/release/nacoscope "$logs" --threads 1 --quiet --fail-on never \
    --format json >/dev/null
done
# Without the functions that never ran, and the few whose names hold the path of this clone.
"$toolchain/bin/llvm-profdata" merge --sparse --no-function=/ -o Benchmarks/hot.profdata "$work"/*.profraw
# `swift build` does not know that these depend on the profile.
rm -rf .build/release/Analysis.build .build/static/release/Analysis.build
