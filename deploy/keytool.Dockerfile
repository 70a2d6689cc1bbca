# This variant is for compose files that create their key stores inside the broker's image. It adds
# OpenSSL and Java's keytool, which the server itself does not use. Build deploy/Dockerfile first:
#   docker build -f deploy/keytool.Dockerfile -t sordini:keytool deploy
ARG BASE=sordini
FROM $BASE
USER 0
RUN mkdir -p /usr/share/man/man1 && apt-get update \
  && apt-get install --yes --no-install-recommends openssl default-jre-headless \
  && rm -rf /var/lib/apt/lists/*
USER 1000:1000
