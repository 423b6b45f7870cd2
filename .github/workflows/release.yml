# A tag `v1.2.3` becomes a release: static binaries for six platforms with their dependency list inside, archives with
# sums and provenance, and krew's manifest. Started by hand it does the same without publishing anything.
name: release
on:
  push:
    tags: ['v*']
  workflow_dispatch:
permissions: {}
jobs:
  build:
    strategy:
      fail-fast: true
      matrix:
        include:
          - { os: linux, arch: amd64, target: x86_64-unknown-linux-musl, runner: ubuntu-24.04 }
          - { os: linux, arch: arm64, target: aarch64-unknown-linux-musl, runner: ubuntu-24.04-arm }
          - { os: darwin, arch: amd64, target: x86_64-apple-darwin, runner: macos-15 }
          - { os: darwin, arch: arm64, target: aarch64-apple-darwin, runner: macos-15 }
          - { os: windows, arch: amd64, target: x86_64-pc-windows-msvc, runner: windows-2025 }
          - { os: windows, arch: arm64, target: aarch64-pc-windows-msvc, runner: windows-2025 }
    runs-on: ${{ matrix.runner }}
    permissions:
      contents: read
    defaults:
      run:
        shell: bash
    env:
      # Reports link the pages of this repository.
      ROOKDOCTOR_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
      CC_x86_64_unknown_linux_musl: musl-gcc
      CC_aarch64_unknown_linux_musl: musl-gcc
      # On Windows the C runtime is linked in as well.
      RUSTFLAGS: ${{ matrix.os == 'windows' && '-C target-feature=+crt-static' || '' }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: The tag is the version
        if: github.ref_type == 'tag'
        env:
          TAG: ${{ github.ref_name }}
        run: test "$TAG" = "v$(sed -n 's/^version = "\(.*\)"$/\1/p' Cargo.toml | head -1)"
      - name: The C compiler for static binaries
        if: matrix.os == 'linux'
        run: sudo apt-get update -q && sudo apt-get install -qy musl-tools
      - run: rustup toolchain install stable --profile minimal --target ${{ matrix.target }}
      - name: The translation is complete
        if: matrix.target == 'x86_64-unknown-linux-musl'
        run: cargo +stable test --locked --test it the_catalogue_is_complete -- --ignored
      - run: cargo +stable install --locked cargo-auditable --version 0.7.5
        env:
          RUSTFLAGS: ''
      - run: cargo +stable auditable build --profile dist --locked --target ${{ matrix.target }} --bin kubectl-rookdoctor
      - name: It depends on no library
        if: matrix.os == 'linux'
        run: |
          file target/${{ matrix.target }}/dist/kubectl-rookdoctor
          if readelf -d target/${{ matrix.target }}/dist/kubectl-rookdoctor | grep NEEDED; then exit 1; fi
      - name: It runs
        # A Mac and a Windows of the other kind are only built for.
        if: matrix.os == 'linux' || matrix.target == 'aarch64-apple-darwin' || matrix.target == 'x86_64-pc-windows-msvc'
        run: target/${{ matrix.target }}/dist/kubectl-rookdoctor version
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.os }}_${{ matrix.arch }}
          path: |
            target/${{ matrix.target }}/dist/kubectl-rookdoctor
            target/${{ matrix.target }}/dist/kubectl-rookdoctor.exe
          if-no-files-found: error

  release:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v4
        with:
          path: binaries
      - name: Archives, sums, and krew's manifest
        run: |
          for folder in binaries/*; do
            platform=${folder##*/}
            .ci/archive "$folder"/kubectl-rookdoctor* "${platform%_*}" "${platform#*_}" dist
          done
          cat dist/*.sha256 > dist/SHA256SUMS
          .ci/krew-manifest "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" dist > dist/rookdoctor.yaml
      - name: What one machine can try
        run: |
          chmod +x binaries/linux_amd64/kubectl-rookdoctor
          .ci/release-dry-run binaries/linux_amd64/kubectl-rookdoctor
          docker build -f .ci/Containerfile --build-arg BINARY=binaries/linux_amd64/kubectl-rookdoctor -t rookdoctor .
          docker run --rm rookdoctor version
      - uses: actions/attest-build-provenance@v2
        if: github.ref_type == 'tag'
        with:
          subject-path: dist/*.tar.gz
      - uses: actions/upload-artifact@v4
        with:
          name: dist
          path: dist
      - name: The release as a draft, which a person publishes
        if: github.ref_type == 'tag'
        env:
          GH_TOKEN: ${{ github.token }}
          TAG: ${{ github.ref_name }}
        run: |
          gh release create "$TAG" --draft --verify-tag --title "$TAG" --notes "See CHANGELOG.md." \
            dist/*.tar.gz dist/SHA256SUMS dist/rookdoctor.yaml
