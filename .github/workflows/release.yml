# The second half of the procedure in RELEASING.md, which also lists the secrets.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: write

concurrency:
  group: release

jobs:
  publish:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          gpg-private-key: ${{ secrets.GPG_PRIVATE_KEY }}
          gpg-passphrase: MAVEN_GPG_PASSPHRASE
      - name: Name the version
        run: echo "VERSION=${GITHUB_REF_NAME#v}" >>"$GITHUB_ENV"
      - name: Publish to target/repository, and try it
        run: deploy/release/try "-Dgpg.keyname=$GPG_KEYNAME"
        env:
          GPG_KEYNAME: ${{ secrets.GPG_KEYNAME }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}
      - name: Pack it
        run: |
          ls "target/repository/io/rpcnet/rpcnet-parent/$VERSION"
          (cd target/repository && zip -r "../rpcnet-$VERSION.zip" io -x '*/maven-metadata.xml*')
      - name: Upload it to Maven Central, if there is a token
        run: |
          [ -n "$CENTRAL_TOKEN" ] || exit 0
          curl -fsS -H "Authorization: Bearer $CENTRAL_TOKEN" -F "bundle=@target/rpcnet-$VERSION.zip" \
            https://central.sonatype.com/api/v1/publisher/upload
        env:
          CENTRAL_TOKEN: ${{ secrets.CENTRAL_TOKEN }}
      - name: Make a release on GitHub
        run: gh release create "v$VERSION" "target/rpcnet-$VERSION.zip" --verify-tag --notes 'See CHANGELOG.md.'
        env:
          GH_TOKEN: ${{ github.token }}
