# The pinned Rust and Node.js versions of every workflow, with their caches.
name: Toolchain
description: Installs Rust and Node.js, and restores their caches
inputs:
  cache-key:
    description: Separates the Rust caches of the jobs of a matrix
    default: ''
runs:
  using: composite
  steps:
    - run: rustup toolchain install 1.100.1 --profile minimal --component clippy,rustfmt && rustup default 1.100.1
      shell: bash
    - uses: Swatinem/rust-cache@v2
      with:
        key: ${{ inputs.cache-key }}
    - uses: actions/setup-node@v7
      with:
        node-version: 26
        cache: npm
