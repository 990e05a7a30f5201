name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    name: build (${{ matrix.architecture }})
    strategy:
      fail-fast: false
      matrix:
        include:
          - {architecture: x86_64, runner: ubuntu-24.04}
          - {architecture: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 150
    # The container runs as root, which apt-get and the checks in a chroot need.
    container:
      image: swift:6.3.1-bookworm
      # Tests need orphaned processes reaped.
      options: --init
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Let root use the runner's checkout
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: tools/release/check-tag "$GITHUB_REF_NAME"
      - run: tools/build/install-dependencies
      - name: Test, and build the static program and the package
        run: make release
        env:
          DEBEMAIL: ${{ vars.DEBEMAIL }}
      - name: Install and check the package
        run: |
          dpkg --install dist/*.deb
          compat/check.py --tool /usr/bin/nacoscope
      - uses: actions/upload-artifact@v6
        with:
          name: dist-${{ matrix.architecture }}
          path: dist
          if-no-files-found: error

  # A separate job, so that the build has no write access.
  draft:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          pattern: dist-*
          path: builds
      - name: Check the files and merge the checksums
        run: |
          mkdir dist
          for build in builds/*; do
            (cd "$build" && sha256sum --check SHA256SUMS)
            cat "$build/SHA256SUMS" >>dist/SHA256SUMS
            mv "$build"/nacoscope* dist/
          done
      - name: Create a draft release
        run: >-
          gh release create "$GITHUB_REF_NAME" dist/* --draft --verify-tag --title "nacoscope ${GITHUB_REF_NAME#v}"
          --notes "See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
