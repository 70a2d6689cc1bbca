#!/usr/bin/env node
import "./needs-type-stripping.js";
import "./enable-compile-cache.js";

// This file is plain JavaScript because a TypeScript entry point makes Node load its type stripper,
// which adds 10 MB and 30 ms to every start. Later modules come from the compile cache.
void start(); // The bundle is CommonJS, which has no top-level await.

async function start() {
  (await import("../src/stop-signals.ts")).listenForStop(); // First, because the rest loads slowly.
  (await import("../src/node-flags.ts")).preloadBuiltins();
  (await import("../src/own-sources.ts")).resolveOwnSources();
  await import("../src/main.ts");
}
