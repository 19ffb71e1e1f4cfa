name: upstream
on:
  schedule:
    # Gardener releases every two weeks.
    - cron: "41 5 * * 1"
  workflow_dispatch:

permissions: {}

concurrency:
  group: upstream

jobs:
  compare:
    runs-on: ubuntu-24.04
    container: rust:1.100-bookworm
    timeout-minutes: 120
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: stable
          cache: false
      # `.ci/run` installs etcd and kube-apiserver with micromamba.
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: CPCAP_SEED=$GITHUB_RUN_NUMBER .ci/run upstream latest
