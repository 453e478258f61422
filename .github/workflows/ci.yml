# The checks are in .ci/, so that any CI service, or a developer, can run the same ones.
name: CI

on:
  push:
  pull_request:
  schedule:
    - cron: "17 2 * * *"

permissions:
  contents: read

jobs:
  checks:
    strategy:
      fail-fast: false
      matrix:
        script: >-
          ${{ fromJSON(github.event_name == 'schedule' && '["nightly"]'
          || '["run drift", "run lint", "run test", "run browser", "run rest", "run core", "run long"]') }}
    runs-on: ubuntu-latest
    container:
      # This is Debian 12 with Python and git, without which the checkout would have no history.
      image: python:3.14-bookworm
      # Tests mount disks and create network namespaces. --init reaps the servers that they kill.
      options: --init --privileged --shm-size 10g
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      # The runner's user owns the checkout, and the container's root reads its history.
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/${{ matrix.script }}

  container:
    strategy:
      fail-fast: false
      matrix:
        machine: [ubuntu-latest, ubuntu-24.04-arm]
    runs-on: ${{ matrix.machine }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: .ci/container
