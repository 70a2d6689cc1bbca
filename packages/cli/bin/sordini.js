#!/usr/bin/env node
import "@sordini/server/needs-type-stripping";
// This import comes early because a warm compile cache cuts startup time by two thirds.
import "@sordini/server/enable-compile-cache";

void start(); // The bundle is CommonJS, so there is no top-level await.

async function start() {
  const [command, tool] = process.argv.slice(2);
  const isServer = command === "server" || (command === "kafka" && tool === "server-start");
  if (isServer) {
    // As process 1 of a container, a server must handle stop signals from the very start.
    if (process.pid === 1) (await import("@sordini/server/stop-signals")).listenForStop();
    (await import("@sordini/server/prepare-process")).prepareServerProcess();
  }
  (await import("@sordini/server/own-sources")).resolveOwnSources();
  await import("../src/main.ts");
}
