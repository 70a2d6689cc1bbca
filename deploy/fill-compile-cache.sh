#!/usr/bin/env bash
# Part of the image's build: runs once what containers will run, so that Node leaves its bytecode in
# $NODE_COMPILE_CACHE. A bundle that cannot serve fails the build here.
set -euo pipefail
sordini=/opt/sordini/lib/sordini.js
export KAFKA_LOG_DIRS=/tmp/data KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://127.0.0.1:9092

$sordini server --config server.properties &
server=$!
until $sordini health --config server.properties; do kill -0 $server; done
$sordini topic list

# Kafka's protocol is loaded for its first client: ApiVersions v0, and the first byte of the answer.
exec 3<>/dev/tcp/127.0.0.1/9092
printf '\0\0\0\x0a\0\x12\0\0\0\0\0\x01\0\0' >&3
head -c 1 <&3 >/dev/null

kill $server
wait $server
chmod -R a+rX "$NODE_COMPILE_CACHE"
