name: Release

on:
  push:
    tags: ["v*"]
  release:
    types: [published]

permissions:
  contents: read

jobs:
  gates:
    if: github.event_name == 'push'
    uses: ./.github/workflows/ci.yml

  build:
    name: build (${{ matrix.architecture }})
    if: github.event_name == 'push'
    strategy:
      fail-fast: false
      matrix:
        include:
          - {architecture: x86_64, runner: ubuntu-24.04}
          - {architecture: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 180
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
          Tests/compat/check.py --tool /usr/bin/nacoscope
      - uses: actions/upload-artifact@v6
        with:
          name: dist-${{ matrix.architecture }}
          path: dist
          if-no-files-found: error

  # A separate job, so that the build has no write access.
  draft:
    needs: [gates, build]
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
        run: |
          image=ghcr.io/${GH_REPO,,} version=${GITHUB_REF_NAME#v}
          gh release create "$GITHUB_REF_NAME" dist/* --draft --verify-tag --title "nacoscope $version" --notes-file - <<END
          See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md).

              docker pull $image:$version
              helm install nacoscope oci://$image/charts/nacoscope --version $version -n NAMESPACE_OF_NACOS
          END
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

  # A registry has no drafts, so these jobs wait until the release is published. They use its files.
  image:
    name: image (${{ matrix.architecture }})
    if: github.event_name == 'release'
    strategy:
      matrix:
        include:
          - {architecture: amd64, runner: ubuntu-24.04}
          - {architecture: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 15
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: tools/release/check-tag "$GITHUB_REF_NAME"
      - name: Get the released program
        run: |
          gh release download "$GITHUB_REF_NAME" --dir dist --pattern "*-linux-$(uname -m).tar.gz" --pattern SHA256SUMS
          cd dist
          sha256sum --check --ignore-missing SHA256SUMS
          tar --extract --strip-components=1 --file ./*.tar.gz
          cp share/doc/nacoscope/NOTICES bin/
        env:
          GH_TOKEN: ${{ github.token }}
      - name: Build and try the image
        run: |
          docker build --tag nacoscope --file packaging/Dockerfile dist/bin \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" \
            --label "org.opencontainers.image.version=${GITHUB_REF_NAME#v}"
          docker run --rm --volume "$PWD/fixtures:/fixtures:ro" nacoscope /fixtures/clicked-node-behind --fail-on never
          docker run --rm --entrypoint sh nacoscope -c 'curl --version && kubectl version --client'
      - name: Push the image
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}:${GITHUB_REF_NAME#v}-${{ matrix.architecture }}
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          docker tag nacoscope "$image"
          docker push "$image"
        env:
          TOKEN: ${{ github.token }}

  publish:
    needs: image
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: azure/setup-helm@v4
        with:
          version: v4.2.0
      - run: tools/check/check-chart
      - name: Give both images one tag, and push the chart
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,} version=${GITHUB_REF_NAME#v}
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          docker buildx imagetools create --tag "$image:$version" "$image:$version-amd64" "$image:$version-arm64"
          tools/release/make-chart "$image" dist
          helm push "dist/nacoscope-$version.tgz" "oci://$image/charts"
        env:
          TOKEN: ${{ github.token }}
