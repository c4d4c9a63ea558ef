# Runs the tests that take too long for every change: all tests in Firefox and WebKit, reveal.js, Lighthouse, real etcd,
# the long suite, new random input, and the newest release of Go.
name: Weekly

on:
  schedule:
    - cron: "17 3 * * 1" # Mondays, 03:17 UTC
  workflow_dispatch:

permissions:
  contents: read

jobs:
  make:
    name: make ${{ matrix.targets }}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    # The targets install their browsers from Debian's packages. Ubuntu has no firefox-esr.
    container:
      image: buildpack-deps:bookworm
      options: --init --shm-size=2g # Browsers leave child processes behind, and need more than 64 MB of shared memory.
    strategy:
      fail-fast: false
      matrix:
        targets:
          - test-browsers BROWSERS=firefox
          - test-browsers BROWSERS=webkit
          - test-slides test-lighthouse
          - test-etcd
          - --keep-going test-long
          - fuzz
    env:
      HOME: /root # Firefox refuses to run as root if another user owns the home folder.
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Let Git read the checkout, which belongs to the runner's user
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: make ${{ matrix.targets }}

  newest-go:
    name: make test install with the newest Go
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: stable
      - run: make test install
