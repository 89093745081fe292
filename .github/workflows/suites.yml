name: Suites

on:
  workflow_call:
    inputs:
      suites:
        description: Names of suites of tests/all, as a JSON array
        type: string
        required: true

permissions:
  contents: read

jobs:
  suite:
    name: ${{ matrix.suite }}
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        suite: ${{ fromJSON(inputs.suites) }}
    container:
      # The suites install Debian's packages. Some create namespaces, and overlay mounts below /tmp
      image: debian:12
      options: --init --privileged --tmpfs /tmp:exec
    steps:
      - name: Install the JDK, and the programs that the actions need
        run: apt-get update -qq && apt-get install -qq bzip2 ca-certificates curl git openjdk-17-jdk-headless procps unzip
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The api and released suites build the last release
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-node@v6
        with:
          node-version: 20
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: tests/all --install "$SUITE"
        env:
          SUITE: ${{ matrix.suite }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: ${{ matrix.suite }}
          path: |
            tests/target/*.log
            **/target/surefire-reports
            **/target/failsafe-reports
