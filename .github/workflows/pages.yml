# Publishes the manual and the web page on GitHub Pages; see docs/reference/building.md.
name: pages
on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency: pages

jobs:
  build:
    runs-on: ubuntu-24.04
    container: debian:12 # the page is built from Debian's source packages
    timeout-minutes: 30
    steps:
      - name: Install git and MkDocs
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git mkdocs
      - uses: actions/checkout@v7
      - name: Build
        run: |
          git config --global --add safe.directory "$PWD"
          scripts/setup --web
          make -s -j"$(nproc)" web manual dist
          cp build/rehome-*.tar.gz build/manual/web # the license of Sofia-SIP requires the source
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/manual

  deploy:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      pages: write
      id-token: write
    environment: github-pages
    steps:
      - uses: actions/deploy-pages@v5
