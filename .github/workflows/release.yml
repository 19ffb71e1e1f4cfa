# A tag builds, checks and publishes a release. A manual run skips publishing.
# tests/it/system/supply runs the scripts that it calls. Actions are referenced by tag; `zizmor --fix` pins them (.github/zizmor.yml).
name: release
on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+*"]
  workflow_dispatch:

permissions: {}

concurrency:
  group: release-${{ github.ref }}
  cancel-in-progress: false

env:
  # Pinned for reproducible builds.
  RUST: "1.100.1"
  CYCLONEDX: cargo-cyclonedx@0.5.10
  MATURIN: maturin@1.17.3
  CARGO_TERM_COLOR: always

jobs:
  # Checks that the tag matches the crate version and has a changelog section.
  tag:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - if: github.event_name == 'push'
        run: |
          version=$(sed -n 's/^version = "\(.*\)"$/\1/p' Cargo.toml | head -1)
          test "$GITHUB_REF_NAME" = "v$version"
          grep -Fx "## $version" CHANGELOG.md

  # All tests, and advisories on the day of the release.
  ci:
    needs: tag
    permissions:
      contents: read
    uses: ./.github/workflows/ci.yml # zizmor: ignore[self-repository]
    with:
      release: true

  # Builds each binary once, for use in the archives, wheels and image.
  build:
    needs: tag
    strategy:
      matrix:
        include:
          # The container sets the oldest glibc that the binary runs on.
          - { target: x86_64-unknown-linux-gnu, runner: ubuntu-24.04, container: "rust:1.100-bookworm" }
          - { target: aarch64-unknown-linux-gnu, runner: ubuntu-24.04-arm, container: "rust:1.100-bookworm" }
          - { target: x86_64-unknown-linux-musl, runner: ubuntu-24.04, container: "rust:1.100-bookworm" }
          - { target: aarch64-unknown-linux-musl, runner: ubuntu-24.04-arm, container: "rust:1.100-bookworm" }
          - { target: x86_64-apple-darwin, runner: macos-15-intel }
          - { target: aarch64-apple-darwin, runner: macos-15 }
          - { target: x86_64-pc-windows-msvc, runner: windows-2022 }
    runs-on: ${{ matrix.runner }}
    container: ${{ matrix.container }} # zizmor: ignore[unpinned-images]
    timeout-minutes: 60
    permissions:
      contents: read
    defaults:
      run:
        shell: bash
    env:
      TARGET: ${{ matrix.target }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Rust
        run: |
          rustup toolchain install "$RUST" --profile minimal --target "$TARGET"
          rustup default "$RUST"
      - name: C compiler for mimalloc
        if: endsWith(matrix.target, '-musl')
        run: apt-get update && apt-get install --yes --no-install-recommends musl-tools
      - name: Build
        env:
          CC_aarch64_unknown_linux_musl: musl-gcc
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          cargo install --locked "$CYCLONEDX" "$MATURIN"
          binary=$(tools/build --wheel binary/wheels "$TARGET")
          cp -- "$binary" binary/
      - name: Try it
        run: |
          version=$(sed -n 's/^version = "\(.*\)"$/\1/p' Cargo.toml | head -1)
          test "$(binary/cpcap --version)" = "cpcap $version"
          tools/smoke-test binary/cpcap
      - uses: actions/upload-artifact@v7
        with:
          name: binary-${{ matrix.target }}
          path: binary/
          if-no-files-found: error

  # Creates the archives, wheels, checksums and Krew manifest.
  package:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - uses: actions/download-artifact@v8
        with:
          pattern: binary-*
          path: binaries
      - name: Rust
        run: |
          rustup toolchain install "$RUST" --profile minimal
          rustup default "$RUST"
          cargo fetch --locked
          cargo install --locked "$CYCLONEDX"
      - name: Package
        env:
          REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
        run: |
          mkdir packages/out
          for folder in binaries/binary-*; do
            target=${folder#binaries/binary-}
            binary=$(echo "$folder"/cpcap*)
            tools/package archive "$binary" "$target" packages/out
            cp "$folder"/wheels/*.whl packages/out/
            tools/package sbom "$target" > "packages/out/cpcap-$target.cdx.json"
          done
          version=$(sed -n 's/^version = "\(.*\)"$/\1/p' Cargo.toml | head -1)
          tools/package krew packages/out "$REPOSITORY" "v$version" > krew.yaml
          mv krew.yaml packages/out/
          tools/package checksums packages/out > SHA256SUMS
          mv SHA256SUMS packages/out/
          (cd packages/out && sha256sum --check SHA256SUMS)
      - name: Try the wheel
        run: |
          python3 -m venv wheel
          wheel/bin/pip install --no-index --find-links packages/out cpcap
          tools/smoke-test wheel/bin/cpcap
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: packages/out/
          if-no-files-found: error

  # Checks that two rebuilds on a different runner are byte-identical to the release.
  reproducible:
    needs: package
    runs-on: ubuntu-24.04
    container: rust:1.100-bookworm
    timeout-minutes: 90
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: binary-x86_64-unknown-linux-gnu
          path: released
      - run: |
          rustup toolchain install "$RUST" --profile minimal
          rustup default "$RUST"
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          cargo install --locked "$CYCLONEDX" "$MATURIN"
          tools/reproducible --keep again
          cmp released/cpcap again/cpcap

  publish:
    if: github.event_name == 'push'
    needs: [ci, package, reproducible]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment: release
    permissions:
      attestations: write # package provenance
      contents: write # the release
      id-token: write # signs the provenance
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: packages
          path: out
      # A private repository has attestations only with GitHub Enterprise Cloud.
      - uses: actions/attest-build-provenance@v4
        if: ${{ !github.event.repository.private }}
        with:
          subject-path: out/*
      - name: Release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          # The section of this version, without its heading.
          awk -v heading="## ${GITHUB_REF_NAME#v}" '/^## / { on = $0 == heading; next } on' CHANGELOG.md > notes.md
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "$GITHUB_REF_NAME" --notes-file notes.md out/*

  pypi:
    needs: publish
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment: pypi
    permissions:
      id-token: write # PyPI trusted publishing
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: packages
          path: out
      - run: mkdir wheels && mv out/*.whl wheels/
      - uses: pypa/gh-action-pypi-publish@v1.13.0
        with:
          packages-dir: wheels/

  image:
    needs: publish
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment: release
    strategy:
      matrix:
        include:
          - { stage: minimal, suffix: "" }
          - { stage: ci, suffix: -ci }
    permissions:
      attestations: write # image provenance
      contents: read
      id-token: write # signs the provenance
      packages: write # the image
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: packages
          path: out
      # Installing packages in the arm64 image needs emulation.
      - uses: docker/setup-qemu-action@v4
      - name: Image
        id: image
        env:
          STAGE: ${{ matrix.stage }}
          SUFFIX: ${{ matrix.suffix }}
          TOKEN: ${{ github.token }}
        run: |
          mkdir -p binaries/amd64 binaries/arm64
          tar -xzf out/cpcap-x86_64-unknown-linux-musl.tar.gz -C binaries/amd64 --strip-components=1
          tar -xzf out/cpcap-aarch64-unknown-linux-musl.tar.gz -C binaries/arm64 --strip-components=1
          image=ghcr.io/${GITHUB_REPOSITORY,,}
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$TOKEN"
          docker buildx create --use
          docker buildx build --file packages/Dockerfile --build-arg BINARY=released --platform linux/amd64,linux/arm64 \
            --target "$STAGE" --tag "$image:${GITHUB_REF_NAME#v}$SUFFIX" --tag "$image:latest$SUFFIX" --push --metadata-file image.json .
          docker logout ghcr.io
          echo "name=$image" >> "$GITHUB_OUTPUT"
          echo "digest=$(jq -r '."containerimage.digest"' image.json)" >> "$GITHUB_OUTPUT"
      # A private repository has attestations only with GitHub Enterprise Cloud.
      - uses: actions/attest-build-provenance@v4
        if: ${{ !github.event.repository.private }}
        with:
          subject-name: ${{ steps.image.outputs.name }}
          subject-digest: ${{ steps.image.outputs.digest }}
