# SPDX-License-Identifier: GPL-3.0-or-later
# "Releasing" in CONTRIBUTING.md lists the repository settings that a release needs.
name: CI

on:
  push:
    branches: [main]
    tags: ['v[0-9]*']
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

defaults:
  run:
    shell: bash

jobs:
  native:
    uses: ./.github/workflows/debian.yml
    with:
      name: native
      command: tests/run --no-skips

  browser:
    uses: ./.github/workflows/debian.yml
    with:
      name: browser
      command: tests/run --web

  sanitizers:
    uses: ./.github/workflows/debian.yml
    with:
      name: sanitizers
      command: tests/run --asan --exhaustive
      minutes: 180

  lint:
    uses: ./.github/workflows/debian.yml
    with:
      name: lint
      command: tests/run --lint

  includes:
    uses: ./.github/workflows/debian.yml
    with:
      name: includes
      command: tests/run --includes

  package:
    uses: ./.github/workflows/debian.yml
    with:
      name: package
      command: .github/build_release build/dist
      artifact: build/dist

  release:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: [native, browser, sanitizers, lint, includes, package]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: package

      # The release exists already if this is a rerun, or if the tag was created on the website.
      - name: Attach the files to the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          files=(./*.deb ./*.tar.gz lockstep.html SHA256SUMS)
          if gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" --clobber "${files[@]}"
          else
            gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes \
              --title "Lockstep ${GITHUB_REF_NAME#v}" "${files[@]}"
          fi

  pages:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: release
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    concurrency: pages
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: package

      - uses: actions/upload-pages-artifact@v4
        with:
          path: site

      - id: deploy
        uses: actions/deploy-pages@v4
