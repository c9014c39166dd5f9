name: CI

on:
  push:
    branches: [main]
  pull_request:
  # These two run `.ci/long`. The night's run begins at 01:17 in Vietnam.
  schedule:
    - cron: "17 18 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  run:
    if: github.event_name == 'push' || github.event_name == 'pull_request'
    name: ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        part: [checks, quick, year, premerge --shard=1/3, premerge --shard=2/3, premerge --shard=3/3]
    runs-on: ubuntu-24.04
    # The scripts install Debian's Chromium, as root. Ubuntu offers it only as a snap.
    container: &debian
      image: node:26-bookworm
      options: --init
    timeout-minutes: 30
    steps:
      - &checkout
        uses: actions/checkout@v7
        with:
          persist-credentials: false
      # The tests ask git for the project's files, and the checkout belongs to another user.
      - &trust-checkout
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run ${{ matrix.part }}

  long:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    container: *debian
    timeout-minutes: 180
    steps:
      - *checkout
      - *trust-checkout
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: .ci/long
