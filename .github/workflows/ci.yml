# Tests every change. A tag such as v1.2.3 also publishes the packages, the image and the chart.
# CONTRIBUTING.md explains how to make a release.
name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

defaults:
  run:
    shell: bash

env:
  NAMESPACE: ghcr.io/sordini

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 24, cache: npm }
      - run: .ci/run

  # This job does what a new user does, in a path with a space. Git's default on Windows is CRLF.
  test-platforms:
    strategy:
      fail-fast: false
      matrix:
        runner: [windows-2025, macos-15]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 40
    defaults:
      run:
        shell: pwsh # Git's bash would supply tools that users of Windows do not have.
        working-directory: my checkout
    steps:
      - uses: actions/checkout@v5
        with: { path: my checkout }
      - uses: actions/setup-node@v5
        with: { node-version: 24 }
      - run: npm ci
      - run: npm run demo
      - run: npm run build
      - run: npm test

  # A release repeats the nightly tests of what it publishes.
  test-artifacts:
    if: github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 24, cache: npm }
      - uses: azure/setup-helm@v4
      - run: npm ci
      - name: Check that the tag names the version of the packages
        run: |
          version=$(npx sordini --version)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but the packages have version $version."
            exit 1
          fi
      - run: npm run task chaos:kubernetes # Without a cluster, it checks how the chart renders.
      - run: npm run task test:packed
      - run: npm run chaos:docker

  publish-packages:
    if: github.ref_type == 'tag'
    needs: [test, test-platforms, test-artifacts]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    environment: release
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 24, registry-url: "https://registry.npmjs.org" }
      - run: npm ci
      - run: npm run build
      - name: Publish each package after its dependencies, unless an earlier attempt did
        env:
          NODE_AUTH_TOKEN: ${{ secrets.NPM_TOKEN }}
        run: |
          version=${GITHUB_REF_NAME#v}
          if [[ $version == *-* ]]; then channel=next; else channel=latest; fi
          for directory in sordini client streams testing; do
            name=$(node -p "require('./dist/$directory/package.json').name")
            if [ "$(npm view "$name@$version" version)" = "$version" ]; then continue; fi
            npm publish "./dist/$directory" --access public --tag "$channel"
          done

  # Each architecture is built on its own machine, because the build runs the server.
  publish-image:
    if: github.ref_type == 'tag'
    needs: [test, test-platforms, test-artifacts]
    strategy:
      matrix:
        include:
          - { runner: ubuntu-24.04, architecture: amd64 }
          - { runner: ubuntu-24.04-arm, architecture: arm64 }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 20
    environment: release
    permissions: { contents: read, packages: write }
    steps:
      - uses: actions/checkout@v5
      - uses: docker/login-action@v3
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - name: Build and push the image
        env:
          ARCHITECTURE: ${{ matrix.architecture }}
        run: |
          image=$NAMESPACE/sordini:${GITHUB_REF_NAME#v}-$ARCHITECTURE
          docker build --file deploy/Dockerfile --tag "$image" .
          docker push "$image"

  # The chart is published last, so that it never refers to a missing image.
  publish-chart:
    needs: publish-image
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    environment: release
    permissions: { contents: read, packages: write }
    steps:
      - uses: actions/checkout@v5
      - uses: azure/setup-helm@v4
      - uses: docker/login-action@v3
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - name: Combine the architectures under one tag
        run: |
          version=${GITHUB_REF_NAME#v}
          image=$NAMESPACE/sordini
          tags=(--tag "$image:$version")
          if [[ $version != *-* ]]; then tags+=(--tag "$image:latest"); fi
          docker buildx imagetools create "${tags[@]}" "$image:$version"-{amd64,arm64}
      - name: Package and push the chart
        run: |
          version=${GITHUB_REF_NAME#v}
          helm package deploy/helm/sordini --version "$version" --app-version "$version"
          helm push "sordini-$version.tgz" "oci://$NAMESPACE/charts"
