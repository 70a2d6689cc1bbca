#!/usr/bin/env node
import "@sordini/server/needs-type-stripping";
// Before anything else is loaded: with the cache warm, a command starts in a third of the time.
import "@sordini/server/enable-compile-cache";

void start(); // not awaited: the bundle is CommonJS

async function start() {
  // A server may be process 1 of a container and must hear of its end from the first moment on.
  if (process.argv[2] === "server") (await import("@sordini/server/stop-signals")).listenForStop();
  (await import("@sordini/server/own-sources")).resolveOwnSources();
  await import("../src/main.ts");
}
