name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
    inputs:
      full:
        description: Every check and every mutant
        type: boolean
        default: true

permissions:
  contents: read

jobs:
  stage:
    if: github.event_name != 'schedule'
    strategy:
      fail-fast: false
      matrix:
        stage: [tests, lint, simulator, storage, mutants, packages, examples, peers, servers, services, upgrades, systems]
    runs-on: ubuntu-latest
    timeout-minutes: ${{ inputs.full && 360 || 120 }}
    container:
      # The peers are Debian's packages. Some checks make namespaces and mounts, and leave orphans.
      image: node:26-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v5
        with:
          # Earlier releases are built from the history.
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory '*'
      - run: bash .ci/run ${{ matrix.stage }} ${{ inputs.full && '--full' || '' }}

  explore:
    if: github.event_name == 'schedule' || inputs.full
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: npm run check explore -- --minutes 60

  tests:
    if: github.event_name != 'schedule'
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: npm test
      - run: npm run test:long
