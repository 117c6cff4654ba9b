# A tag such as v0.1.0 builds the program for three systems and attaches archives and wheels to a draft release.
name: Release

on:
  push:
    tags: ['v[0-9]*']

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  build:
    name: ${{ matrix.target }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        include:
          # musl, so that the program does not need the glibc version of the runner. It is static, so one wheel fits any Linux.
          - { os: ubuntu-latest, target: x86_64-unknown-linux-musl, program: dsbench, tags: manylinux_2_17 musllinux_1_1 }
          - { os: macos-latest, target: aarch64-apple-darwin, program: dsbench }
          - { os: windows-latest, target: x86_64-pc-windows-msvc, program: dsbench.exe }
    env:
      TAGS: ${{ matrix.tags }}
      TARGET: ${{ matrix.target }}
      PROGRAM: target/${{ matrix.target }}/dist/${{ matrix.program }}
    steps:
      - name: Keep the line ends of the templates that are compiled in
        run: git config --global core.autocrlf false
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: Install Rust
        run: |
          rustup toolchain install stable --profile minimal --target "$TARGET" --no-self-update
          rustup default stable
      - uses: actions/setup-python@v5
        with:
          python-version: '3.12'
      - name: Build the program and its wheel
        run: |
          python3 -m pip install maturin==1.17.1
          # shellcheck disable=SC2086 # Each tag is an argument.
          maturin build --profile dist --target "$TARGET" --out archives ${TAGS:+--compatibility $TAGS}
          .ci/wheel archives/*.whl
      - name: Check that the program runs and has the version of the tag
        run: |
          test "$("$PROGRAM" --version)" = "dsbench ${GITHUB_REF_NAME#v}"
          "$PROGRAM" derive templates/demo.brief.toml
      - name: Pack
        run: |
          name="dsbench-$GITHUB_REF_NAME-$TARGET"
          mkdir "$name"
          cp "$PROGRAM" README.md CHANGELOG.md LICENSE "$name"
          if [ "$RUNNER_OS" = Windows ]; then
            7z a "archives/$name.zip" "$name"
          else
            tar -czf "archives/$name.tar.gz" "$name"
          fi
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.target }}
          path: archives/
          if-no-files-found: error

  draft:
    name: Draft the release
    needs: build
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          merge-multiple: true
      - run: sha256sum dsbench-* > SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --generate-notes dsbench-* SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
