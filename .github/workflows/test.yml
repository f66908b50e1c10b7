name: test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * 6'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  default:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 20
          cache: npm
      - run: npm run scheduler-cases
      - run: npm test
      - run: npm run test:integration

  longer:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        suite: [system, long]
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    # These suites need root, Debian 12's packages and namespaces. Their overlay mounts cannot sit on the container's own.
    container:
      image: node:20-bookworm
      options: --privileged --init --volume /tmp --volume /var/tmp --volume /root/.cache
    steps:
      - uses: actions/checkout@v7
        with:
          # The upgrade tests build earlier releases.
          fetch-depth: 0
      - run: git config --global --add safe.directory '*'
      - run: .ci/install
      - run: npm run scheduler-cases
      - run: npm run test:${{ matrix.suite }}
