/** A package that users install. Whatever it imports and does not depend on is bundled into it. */
export interface Product {
  /** Its name on npm, and that of the workspace with its version, description and README. */
  readonly name: string;
  /** Its folder in the build's output. */
  readonly folder: string;
  /** A library is imported and has types; a program owns its process. */
  readonly kind: "library" | "program";
  /** Name of a file in `lib/`, without `.js`, to its source, from the root of the repository. */
  readonly entries: Readonly<Record<string, string>>;
  /** Left for npm to install, at the versions of the lockfile. */
  readonly dependencies: readonly string[];
  /** Modules that it has no use for, each with the text that takes its place. */
  readonly leftOut: Readonly<Record<string, string>>;
  /** The fields of package.json that say how it is entered. */
  readonly entryFields: Readonly<Record<string, unknown>>;
}

// No "import" condition: `require` takes the same module, so there is one SordiniError to catch.
const libraryFields = {
  type: "module",
  main: "./lib/index.js",
  types: "./lib/index.d.ts",
  exports: {
    ".": { types: "./lib/index.d.ts", default: "./lib/index.js" },
    "./package.json": "./package.json",
  },
};

/** The command and the server. Only native code stays outside: each file to load costs a start. */
export const sordini: Product = {
  name: "sordini",
  folder: "sordini",
  kind: "program",
  entries: { sordini: "packages/cli/bin/sordini.js", server: "packages/server/bin/server.js" },
  dependencies: ["@node-rs/crc32", "classic-level"],
  leftOut: {
    // These are there to run TypeScript sources.
    "packages/server/src/own-sources.ts": "export function resolveOwnSources() {}",
    "packages/server/bin/needs-type-stripping.js": "",
    // The launchers see to these.
    "packages/server/bin/enable-compile-cache.js": "",
    "packages/server/src/compile-cache.ts":
      'export { cacheLoadedCode, cacheExecutedCode } from "./code-cache.js";',
  },
  entryFields: {
    type: "commonjs",
    bin: { sordini: "lib/sordini.js" },
    exports: { "./server": "./lib/server.js", "./package.json": "./package.json" },
  },
};

/**
 * The SDK. protobufjs is bundled on purpose: we switch its `Long` off (rpc/src/numbers.ts), and a
 * copy that we shared with the user's program would round that program's 64-bit integers.
 */
export const client: Product = {
  name: "@sordini/client",
  folder: "client",
  kind: "library",
  entries: { index: "packages/client/src/index.ts" },
  dependencies: ["@grpc/grpc-js", "@node-rs/crc32"],
  // Only servers use these. Tree shaking would drop their code, but not the files that they name.
  leftOut: {
    "packages/rpc/src/descriptors.ts": "export let readDescriptorSet;",
    "packages/compression/src/inspector-thread.ts": "export let InspectorThread;",
  },
  entryFields: libraryFields,
};

/** `startCluster`, which spawns the server of `sordini`. */
export const testing: Product = {
  name: "@sordini/testing",
  folder: "testing",
  kind: "library",
  entries: { index: "packages/testing/src/index.ts" },
  dependencies: ["sordini"],
  leftOut: {},
  entryFields: libraryFields,
};

export const products: readonly Product[] = [sordini, client, testing];
