name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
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
      - run: tools/check-tag "$GITHUB_REF_NAME"
      - run: tools/install-dependencies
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
          name: dist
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
          name: dist
      - run: sha256sum --check SHA256SUMS
      - name: Create a draft release
        run: >-
          gh release create "$GITHUB_REF_NAME" ./* --draft --verify-tag --title "nacoscope ${GITHUB_REF_NAME#v}"
          --notes "See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
