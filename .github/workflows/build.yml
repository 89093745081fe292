name: Build

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: build-${{ github.ref }}
  cancel-in-progress: true

jobs:
  verify:
    name: JDK ${{ matrix.java }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        java: [17, 25]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - run: ./mvnw verify
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: tests-on-jdk-${{ matrix.java }}
          path: |
            **/target/surefire-reports
            **/target/failsafe-reports

  suites:
    uses: ./.github/workflows/suites.yml
    with:
      suites: '["jdk25-core", "api", "browser", "slow", "boot-4.2"]'
