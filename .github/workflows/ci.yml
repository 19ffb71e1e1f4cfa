name: ci
on:
  pull_request:
  push:
    branches: [main]
  schedule:
    # Runs the long steps, and finds advisories, which can be published without any change to this repository.
    - cron: "23 4 * * *"
  # release.yml runs this whole workflow.
  workflow_call:
    inputs:
      release:
        description: Also run the long steps, with every sweep whole.
        type: boolean
        default: false

permissions: {}

env:
  # Each build starts cold, where incremental compilation only costs time.
  CARGO_INCREMENTAL: "0"

concurrency:
  # Avoid `github.workflow`: in a called workflow it is the caller's name, so a release would wait for itself.
  # The event keeps a push from replacing a pending nightly run.
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        steps: >-
          ${{ fromJSON((github.event_name == 'schedule' || inputs.release)
          && '["lint test scripts docs extended", "compatibility platforms packages", "exhaustive", "installations"]'
          || '["lint test scripts docs extended", "compatibility platforms packages"]') }}
    runs-on: ubuntu-24.04
    container: rust:1.100-bookworm
    timeout-minutes: 120
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The step `compatibility` builds the last release.
          fetch-depth: 0
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - run: rustup component add clippy rustfmt
      # git rejects a checkout that the container user does not own.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # `.ci/run` installs Helm and Kustomize with micromamba.
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - name: Identify the last release
        id: last-release
        run: |
          commit=$(git rev-parse --verify "$(sed -n 's/^readonly last_release=//p' .ci/run)^{commit}")
          echo "commit=$commit" >> "$GITHUB_OUTPUT"
      # A release trusts no cache, and builds the binary again.
      - name: Cache the binary of the last release
        if: ${{ contains(matrix.steps, 'compatibility') && !inputs.release }}
        uses: actions/cache@v6
        with:
          path: ~/.cache/cpcap/revisions
          key: last-release-${{ runner.os }}-${{ runner.arch }}-${{ steps.last-release.outputs.commit }}
      - run: xargs .ci/run <<< "$STEPS"
        shell: bash
        env:
          STEPS: ${{ matrix.steps }}
          CPCAP_SWEEP_SEED: ${{ inputs.release && 'all' || '' }}

  other-systems:
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-15, windows-2022]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: cargo build --locked
      - run: tools/smoke-test target/debug/cpcap
        shell: bash

  # cargo-deny clones the RustSec advisory database.
  advisories:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: tools/install
      - run: target/tools/bin/cargo-deny --locked check
