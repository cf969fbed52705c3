name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  gate:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    container:
      # The slow tests install Debian's packages, as root.
      image: node:26-bookworm
      # They make network namespaces and load XDP programs. The init process collects the processes that they orphan.
      options: --privileged --init
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      # The checkout belongs to the runner's user, so git would refuse it to root.
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: bash .ci/run

  nightly:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        command:
          - npm run test:peers -- --shard 1/4
          - npm run test:peers -- --shard 2/4
          - npm run test:peers -- --shard 3/4
          - npm run test:peers -- --shard 4/4
          # These two take their seed from the clock, and print it for a replay.
          - npm run simulate:fleet -- --minutes 60
          - npm run fuzz -- --minutes 60
    runs-on: ubuntu-latest
    timeout-minutes: 120
    container:
      image: node:26-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v4
        with:
          # The slow tests build earlier commits.
          fetch-depth: 0
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: ${{ matrix.command }}

  audit:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    container: node:26-bookworm
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: npx --yes "$(node --print 'require("./package.json").packageManager')" audit
      - run: npx --yes "$(node --print 'require("./package.json").packageManager')" --dir scripts/manual audit
