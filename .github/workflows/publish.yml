# Tests the lab and publishes it to GitHub Pages; EMBEDDING.md tells what a host must send.
name: Publish
on:
  push:
    branches: [main]
permissions:
  contents: read
  pages: write
  id-token: write
jobs:
  publish:
    runs-on: ubuntu-latest
    environment: github-pages
    steps:
      - uses: actions/checkout@v4
      # CI skips no test, and xtask installs packages only as root. The image has Chrome, Firefox and PostgreSQL.
      - run: sudo apt-get update && sudo apt-get install -y webkit2gtk-driver xvfb fonts-noto-core
      # xtask installs RabbitMQ with it.
      - uses: mamba-org/setup-micromamba@v2
      - run: .ci/run
      # The tests built it; this writes it anew only where they did not.
      - run: cargo xtask build
      - uses: actions/upload-pages-artifact@v3
        with:
          path: dist
      - uses: actions/deploy-pages@v4
