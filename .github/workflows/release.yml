# Attaches the files of `make release-files` to the release of a tag; see docs/reference/building.md.
name: release
on:
  push:
    tags: ['v[0-9]*']

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    container: debian:12 # the oldest system on which the package must install
    timeout-minutes: 60
    steps:
      - name: Install git, the JDK, MkDocs and pip
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git default-jdk-headless mkdocs \
            python3-pip python3-setuptools python3-wheel
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Check the tag
        run: |
          tag=v$(sed -n 's/^VERSION := //p' Makefile)
          [ "$GITHUB_REF_NAME" = "$tag" ] ||
            { echo "::error::The tag is $GITHUB_REF_NAME, but VERSION in the Makefile requires $tag."; exit 1; }
      - name: Build
        run: |
          git config --global --add safe.directory "$PWD"
          scripts/setup --web
          scripts/setup --tapi
          make release-files
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: build/release

  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - run: |
          sha256sum --check SHA256SUMS
          gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1 && exec gh release upload "$GITHUB_REF_NAME" --clobber ./*
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "Rehome ${GITHUB_REF_NAME#v}" \
            --notes "docs/guides/install.md describes these files." ./*
