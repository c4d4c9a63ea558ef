# Runs the targets of .ci/run in parallel jobs.
name: Checks

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: checks-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  make:
    name: make ${{ matrix.targets }}
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        targets:
          - test
          - check
          - test-full
          - test-race
          - check-js test-a11y check-workflows
    env:
      # Use the runner's Chrome, because Ubuntu's chromium package is a snap. The tests start it without its sandbox, so
      # Ubuntu's restriction of user namespaces doesn't affect them.
      CHROME_PATH: google-chrome
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Install the font that the layout tests are measured with
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends fonts-dejavu-core fonts-inter
      - run: make ${{ matrix.targets }}

  journeys:
    name: make test-journeys
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    # The browsers come from Debian's packages. Ubuntu has no firefox-esr.
    container:
      image: buildpack-deps:bookworm
      options: --init --shm-size=2g # Browsers leave child processes behind, and need more than 64 MB of shared memory.
    env:
      HOME: /root # Firefox refuses to run as root if another user owns the home folder.
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
      - run: make install-browsers test-journeys
