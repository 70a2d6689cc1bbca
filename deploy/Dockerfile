# The image of one node, broker, controller or both. Build it from the root of the repository:
#   docker build -f deploy/Dockerfile -t sordini .
# It holds the bundle of `npm run build` (docs/adr/0008). Slim, not Alpine: the tests run on
# glibc. No BuildKit features, so that every builder takes it.

# Only what npm reads, so that a change of the sources does not install everything again.
FROM node:24-slim AS manifests
WORKDIR /checkout
COPY package.json package-lock.json ./
COPY packages packages
COPY tools tools
COPY examples examples
RUN find packages tools examples -type f ! -name package.json -delete

# The libraries of `sordini`, and the bundler. No install script is needed, so none is run.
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
  && install -d -o 1000 /opt/sordini/compile-cache
# A compile cache fits one Node, one path and one user: those of the last stage.
COPY deploy/server.properties deploy/fill-compile-cache.sh ./
USER 1000:1000
RUN NODE_COMPILE_CACHE=/opt/sordini/compile-cache timeout 300 bash fill-compile-cache.sh

FROM node:24-slim
ENV NODE_ENV=production NODE_COMPILE_CACHE=/opt/sordini/compile-cache
WORKDIR /opt/sordini
COPY --from=build --chown=0:0 /opt/sordini ./
COPY deploy/server.properties /mnt/shared/config/server.properties
# A new volume takes over owner and mode of the folder that it covers. Compose files that were
# written for Bitnami's image point log.dirs into /bitnami/kafka.
RUN ln -s /opt/sordini/lib/sordini.js /usr/local/bin/sordini \
  && mkdir -p /var/lib/kafka/data && chown 1000:1000 /var/lib/kafka/data \
  && mkdir -p /bitnami/kafka/data && chown -R 1000:1000 /bitnami

# By number, so that Kubernetes can see that it is not root.
USER 1000:1000
VOLUME /var/lib/kafka/data
EXPOSE 9092 9093

# As a list, without a shell between: the signal reaches the server, which gives its leadership away
# first and ends within 30 s. With Node's flags at once, since `sordini server` replaces its process
# to get them, and the system drops what comes meanwhile for process 1. The server listens from its
# first statement on; until then, for some 40 ms, only `docker run --init` helps.
STOPSIGNAL SIGTERM
CMD ["node", "--external-memory-accounted-in-global-limit", "--initial-old-space-size=128", \
  "--max-semi-space-size=16", \
  "/opt/sordini/lib/server.js", "--config", "/mnt/shared/config/server.properties"]
HEALTHCHECK --interval=2s --timeout=15s --start-period=30s --retries=5 \
  CMD ["sordini", "health", "--config", "/mnt/shared/config/server.properties"]
