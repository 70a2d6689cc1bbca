#!/usr/bin/env node
import "./needs-type-stripping.js";
import "./enable-compile-cache.js";

// Plain JavaScript: to strip the types of an entry, Node would load its stripper, which costs every
// start 10 MB and 30 ms. What is loaded from here on comes stripped and compiled from the cache.
void start(); // not awaited: the bundle is CommonJS

async function start() {
  (await import("../src/stop-signals.ts")).listenForStop(); // before the rest, which is slow
  (await import("../src/node-flags.ts")).preloadBuiltins();
  (await import("../src/own-sources.ts")).resolveOwnSources();
  await import("../src/main.ts");
}
