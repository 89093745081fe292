# The suites of tests/all that build.yml does not run.
name: Weekly

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  suites:
    uses: ./.github/workflows/suites.yml
    with:
      suites: >-
        ["build", "jdk25", "released", "interop", "swagger-ui", "gradle", "aws", "logs", "fuzz", "hostile", "soak",
        "simulation", "prometheus", "drills", "compose", "hosts", "kubernetes", "image", "systemd", "release"]
