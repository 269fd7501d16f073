# Runs every check and test on pushes and pull requests: the stages of `cargo xtask ci --full`, as parallel jobs.
name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
env:
  CARGO_INCREMENTAL: 0
jobs:
  xtask:
    name: ${{ matrix.stages }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        # Stages that need the same build share a job.
        stages: [lint, vectors native journey, judges databases, brokers, types wasm bench, page manual, site code tools, embed hosts browsers]
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
        with:
          cache-key: ${{ matrix.stages }}
      # `cargo xtask setup` installs RabbitMQ with it.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
          micromamba-binary-path: ${{ runner.temp }}/bin/micromamba
      - run: echo "$RUNNER_TEMP/bin" >> "$GITHUB_PATH"
      - run: cargo xtask setup
      - run: cargo xtask ci --full ${{ matrix.stages }}
      # Has the trace of each page test that was retried.
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-${{ matrix.stages }}
          path: test-results
          if-no-files-found: ignore
