#!/usr/bin/env bash
# Tests the Helm chart and its guide on a temporary kind cluster, with an image of this checkout.
set -euo pipefail
cd "$(dirname "$0")/../.."
cluster=sordini-nightly-$$
directory=$(mktemp -d)
# The guide uses the current context, so a separate kubeconfig keeps it away from other clusters.
export KUBECONFIG=$directory/kubeconfig REPOSITORY=sordini-under-test TAG=nightly
trap 'kind delete cluster --name "$cluster"; rm -r "$directory"' EXIT

docker build --file deploy/Dockerfile --tag "$REPOSITORY:$TAG" .
kind create cluster --name "$cluster" --wait 5m
kind load docker-image "$REPOSITORY:$TAG" --name "$cluster"
npm run task chaos:kubernetes -- --context "kind-$cluster" --image "$REPOSITORY:$TAG" --strict
USE_KUBECTL_CONTEXT=yes npm run task docs:examples -- operations/kubernetes
