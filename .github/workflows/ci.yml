name: CI

on:
  push:
    branches: [main]
  pull_request:
  # For a release.
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  gates:
    runs-on: ubuntu-24.04
    # Longer than the deadline of .ci/run, so that its summary is printed.
    timeout-minutes: 130
    # The container runs as root, which lets .ci/run install the programs that its gates need.
    container:
      image: swift:6.3.1-bookworm
      # Tests need orphaned processes reaped, LeakSanitizer needs ptrace, and Chromium needs shared memory.
      options: --init --cap-add SYS_PTRACE --shm-size 1g
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Let root use the runner's checkout
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: azure/setup-helm@v4
        with:
          version: v4.2.0
      - run: .ci/run ${{ github.event_name != 'pull_request' && '--full' || '' }}
      - name: Compare the instruction counts with the previous release
        if: github.ref_type == 'tag'
        run: tools/release/check-instructions <(tools/benchmarks/instructions.sh)
        shell: bash
        env:
          TOOL: .build/optimised/release/nacoscope

  # A second optimised build does not fit into the deadline of .ci/run.
  static:
    if: github.event_name != 'pull_request'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container: swift:6.3.1-bookworm
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: tools/build/install-dependencies
      - run: make static
      - run: Tests/compat/check.py --tool .build/static/release/nacoscope
