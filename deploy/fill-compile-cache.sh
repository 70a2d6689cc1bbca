#!/usr/bin/env bash
# The image build runs this script. It exercises the code that containers run, so that Node stores
# its bytecode in $NODE_COMPILE_CACHE. If the bundle cannot serve requests, the build fails here.
set -euo pipefail
sordini=/opt/sordini/lib/sordini.js
export KAFKA_LOG_DIRS=/tmp/data KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://127.0.0.1:9092

$sordini server --config server.properties &
server=$!
# The CLI has a cache of its own, because its V8 flags differ from the server's. `health` would add
# a second copy of gRPC and the storage code to it, and a healthy container never runs that command.
until NODE_DISABLE_COMPILE_CACHE=1 $sordini health; do kill -0 $server; done
$sordini topic list

# The Kafka listener is loaded on first use, so send ApiVersions v0 and wait for the response.
exec 3<>/dev/tcp/127.0.0.1/9092
printf '\0\0\0\x0a\0\x12\0\0\0\0\0\x01\0\0' >&3
head -c 1 <&3 >/dev/null

# A scrape loads the rest of the HTTP listener, and must succeed.
exec 4<>/dev/tcp/127.0.0.1/8080
printf 'GET /metrics HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' >&4
grep -c '^sordini_node_info' <&4 >/dev/null

kill $server
wait $server
chmod -R a+rX "$NODE_COMPILE_CACHE"
