# Publishes a release for a version tag: the site, the packages, and the CLI for Linux, macOS and Windows.
name: Release
on:
  push:
    tags: ['v*']
permissions:
  contents: read
jobs:
  build:
    strategy:
      matrix:
        include:
          # The container has Ubuntu 22.04's glibc, 2.35, so the binary runs on systems that are older than the runner.
          # This job also builds what is the same on every platform.
          - { os: ubuntu-24.04, container: 'buildpack-deps:jammy', options: '' }
          - { os: macos-26, options: --cli }
          - { os: windows-2022, options: --cli }
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - name: Install rustup in the container, and let git read the runner's checkout
        if: matrix.container
        run: |
          curl --proto '=https' --tlsv1.2 -sSf https://sh.rustup.rs | sh -s -- -y --default-toolchain none
          echo "$HOME/.cargo/bin" >> "$GITHUB_PATH"
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: ./.github/actions/toolchain
      - name: Check that the tag is the version
        run: grep -q "^version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
      - run: cargo xtask dist ${{ matrix.options }}
        env:
          DLQ_LAB_SITE: ${{ vars.DLQ_LAB_SITE }}
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.os }}
          path: dist/release
  publish:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
      - name: Join the checksums and publish
        run: |
          cat -- */SHA256SUMS | sort -k 2 > SHA256SUMS
          mv -- */dlq-lab-* .
          sha256sum --check SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag --generate-notes dlq-lab-* SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
