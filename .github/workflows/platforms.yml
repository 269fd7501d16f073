# Runs the README's test and build commands on Windows and macOS. Pages awaits only the CI workflow, so a failure here does not stop it.
name: Platforms
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: platforms-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
env:
  CARGO_INCREMENTAL: 0
jobs:
  xtask:
    name: ${{ matrix.command }} on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2022, macos-26]
        command: [test, build]
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
        with:
          cache-key: ${{ matrix.command }}
      # The oldest version that the README names. A runner's own may be older.
      - if: matrix.command == 'test'
        uses: actions/setup-python@v7
        with:
          python-version: '3.11'
      - run: cargo xtask ${{ matrix.command }}
