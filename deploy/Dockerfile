# This image runs one node as a broker, a controller or both. Build it from the repository's root:
#   docker build -f deploy/Dockerfile -t sordini .
# It contains the bundle from `npm run build` (docs/adr/0008). The base is slim rather than Alpine
# because the tests run on glibc. The file uses no BuildKit features, so every builder accepts it.

# This stage keeps only the manifests, so that a source change does not repeat the installation.
FROM node:24-slim AS manifests
WORKDIR /checkout
COPY package.json package-lock.json ./
COPY packages packages
COPY tools tools
COPY examples examples
RUN find packages tools examples -type f ! -name package.json -delete

# This stage installs the dependencies of `sordini` and the bundler. They need no install scripts.
FROM node:24-slim AS build
WORKDIR /checkout
COPY --from=manifests /checkout ./
RUN npm ci --omit=dev --ignore-scripts --no-audit --no-fund \
  --workspace sordini --workspace @sordini/release
COPY LICENSE ./
COPY packages packages
COPY tools/release tools/release
RUN npm run build -- --standalone && mv dist/standalone /opt/sordini \
  && rm /opt/sordini/lib/*.map && chmod +x /opt/sordini/lib/sordini.js \
  && find /opt/sordini/node_modules -name '*.musl.node' -delete \
  && install -d -o 1000 /opt/sordini/compile-cache
# A compile cache is valid for one Node version, path and user, so these match the last stage.
COPY deploy/server.properties deploy/fill-compile-cache.sh ./
USER 1000:1000
RUN NODE_COMPILE_CACHE=/opt/sordini/compile-cache timeout 300 bash fill-compile-cache.sh

FROM node:24-slim
ENV NODE_ENV=production NODE_COMPILE_CACHE=/opt/sordini/compile-cache
WORKDIR /opt/sordini
COPY --from=build --chown=0:0 /opt/sordini ./
COPY deploy/server.properties /mnt/shared/config/server.properties
# A new volume inherits the owner and mode of its mount point. Compose files written for Bitnami's
# image set log.dirs to a path in /bitnami/kafka.
RUN ln -s /opt/sordini/lib/sordini.js /usr/local/bin/sordini \
  && mkdir -p /var/lib/kafka/data && chown 1000:1000 /var/lib/kafka/data \
  && mkdir -p /bitnami/kafka/data && chown -R 1000:1000 /bitnami

# The user is numeric so that Kubernetes can verify that it is not root.
USER 1000:1000
VOLUME /var/lib/kafka/data
EXPOSE 9092 9093 8080

# The exec form delivers SIGTERM directly to the server, which transfers its leaderships and exits
# within 30 s. Node's flags are given here because `sordini server` re-executes itself to set them,
# and the kernel drops signals to process 1 in the meantime. The server handles signals from its
# first statement. Only `docker run --init` covers the 40 ms before that.
STOPSIGNAL SIGTERM
CMD ["node", "--external-memory-accounted-in-global-limit", "--initial-old-space-size=128", \
  "--max-semi-space-size=16", \
  "/opt/sordini/lib/server.js", "--config", "/mnt/shared/config/server.properties"]
HEALTHCHECK --interval=2s --timeout=15s --start-period=30s --retries=5 \
  CMD ["sordini", "health", "--config", "/mnt/shared/config/server.properties"]
