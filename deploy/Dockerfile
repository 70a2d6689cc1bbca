# This image runs one node as a broker, a controller or both. Build it from the repository's root:
#   docker build -f deploy/Dockerfile -t sordini .
# It contains the bundle from `npm run build`. The base is slim rather than Alpine because the tests
# run on glibc. The file uses no BuildKit features, so every builder accepts it.

# This stage keeps only the manifests, so that a source change does not repeat the installation.
FROM node:26-slim AS manifests
WORKDIR /checkout
COPY package.json package-lock.json ./
COPY packages packages
COPY tools tools
COPY examples examples
RUN find packages tools examples -type f ! -name package.json -delete

# This stage installs the dependencies of `sordini` and the bundler. They need no install scripts.
FROM node:26-slim AS build
WORKDIR /checkout
COPY --from=manifests /checkout ./
RUN npm ci --omit=dev --ignore-scripts --no-audit --no-fund \
  --workspace sordini --workspace @sordini/release
COPY LICENSE ./
COPY packages packages
COPY tools/release tools/release
RUN npm run build -- --standalone && mv dist/standalone /opt/sordini \
  && rm /opt/sordini/lib/*.map && chmod +x /opt/sordini/lib/sordini.js \
  && find /opt/sordini -name '*.musl.node' -delete \
  && install -d -o 1000 /opt/sordini/compile-cache
# A compile cache is valid for one Node version, path and user, so these match the last stage.
COPY deploy/server.properties deploy/fill-compile-cache.sh ./
USER 1000:1000
RUN NODE_COMPILE_CACHE=/opt/sordini/compile-cache timeout 300 bash fill-compile-cache.sh

FROM node:26-slim
LABEL org.opencontainers.image.title="Sordini" \
  org.opencontainers.image.description="A Kafka-compatible replicated event log" \
  org.opencontainers.image.licenses="Apache-2.0" \
  org.opencontainers.image.base.name="docker.io/library/node:26-slim"
# SORDINI_CONTAINER turns on the defaults and log lines that replace Kafka's images.
ENV NODE_ENV=production NODE_COMPILE_CACHE=/opt/sordini/compile-cache SORDINI_CONTAINER=true \
  PATH=$PATH:/opt/sordini/image/bin
WORKDIR /opt/sordini
COPY --from=build --chown=0:0 /opt/sordini ./
COPY deploy/server.properties /mnt/shared/config/server.properties
COPY deploy/image image
RUN image/install

# The user is numeric so that Kubernetes can verify that it is not root.
USER 1000:1000
VOLUME /var/lib/kafka/data
EXPOSE 9092 9093 8080

# The exec form delivers SIGTERM directly to the server, which transfers its leaderships and exits
# within 30 s. Node's flags are given here because process 1 cannot re-execute itself to set them:
# the kernel would drop its signals in the meantime. The server handles signals from its first
# statement. Only `docker run --init` covers the 40 ms before that.
STOPSIGNAL SIGTERM
CMD ["node", "--external-memory-accounted-in-global-limit", "--initial-old-space-size=128", \
  "--no-allocation-site-pretenuring", "--max-semi-space-size=16", \
  "/opt/sordini/lib/server.js", "--config", "/mnt/shared/config/server.properties"]
# The check reads the settings of the running server, so it also works after a custom start script.
HEALTHCHECK --interval=2s --timeout=15s --start-period=30s --retries=5 \
  CMD ["/opt/sordini/image/health"]
