// The module loader of the bundled program, which caches V8 bytecode. V8 compiles a function on its
// first call, so Node's compile cache, which is filled when a file is loaded, contains little. This
// cache is also written after the program has run for a while. A server starts in about 320 ms with
// it, and in 420 ms with Node's cache (medians of nine alternating starts on one core, with both
// caches filled).
import { readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { createRequire, getCompileCacheDir } from "node:module";
import { basename, dirname, join } from "node:path";
import { debuglog } from "node:util";
import { Script } from "node:vm";
import { crc32 } from "node:zlib";

/** How much of a file is cached: nothing, the code run while loading, or all code used so far. */
const extents = { none: 0, loaded: 1, used: 2 } as const;

/**
 * The size of a cache file's header: the extent, and a CRC-32 of the source and the bytecode. V8
 * does not verify a checksum itself.
 */
const headerBytes = 5;

interface Loaded {
  readonly module: { exports: unknown };
  readonly script: Script;
  readonly sourceCrc: number;
  readonly cacheFile: string;
  extent: number;
}

/** Prints only if NODE_DEBUG=sordini is set. */
const debug = debuglog("sordini");
const loaded = new Map<string, Loaded>();

/**
 * Runs the CommonJS file at `path` and the sibling files that it requires. Bytecode is stored in
 * Node's compile cache directory, which is specific to the user, Node version and V8 flags. If
 * Node's cache is disabled, so is this one.
 */
export function run(path: string): void {
  const cache = getCompileCacheDir?.(); // Deno does not have this function.
  const nodeRequire = createRequire(path);
  // Node applies source maps only to modules that its own loader has loaded.
  if (cache === undefined || process.sourceMapsEnabled) return void nodeRequire(path);
  const directory = dirname(path);
  // The files require each other hundreds of times. Building a path each time would start V8's
  // optimizing compiler, which adds 5 MB to the memory of an idle server.
  const load = (name: string): unknown => {
    const known = loaded.get(name);
    if (known !== undefined) return known.module.exports;
    const file = join(directory, name);
    const fresh = compile(file, cache);
    loaded.set(name, fresh);
    fresh.script.runInThisContext()(
      fresh.module.exports,
      requireSibling,
      fresh.module,
      file,
      directory,
    );
    return fresh.module.exports;
  };
  const requireSibling = (name: string): unknown =>
    name.startsWith("./") && name !== "./code-cache.js" ? load(name) : nodeRequire(name);
  process.once("exit", cacheLoadedCode);
  load(`./${basename(path)}`);
}

/** Stores the bytecode of the files that are not cached yet. */
export function cacheLoadedCode(): void {
  writeCache(extents.loaded);
}

/** Stores the bytecode of all functions that have run, unless an earlier process has done so. */
export function cacheExecutedCode(): void {
  writeCache(extents.used);
}

function compile(filename: string, cache: string): Loaded {
  const source = readFileSync(filename);
  const sourceCrc = crc32(source);
  const cacheFile = join(cache, `sordini-${source.length}-${sourceCrc.toString(16)}`);
  const stored = read(cacheFile, sourceCrc);
  const text = source.toString().replace(/^#!/, "//");
  const script = new Script(
    `(function (exports, require, module, __filename, __dirname) {${text}\n})`,
    {
      filename,
      cachedData: stored?.subarray(headerBytes),
    },
  );
  const isAccepted = stored !== null && script.cachedDataRejected === false;
  const extent = isAccepted ? stored.readUInt8(0) : extents.none;
  debug("bytecode of %s: %s", filename, Object.keys(extents)[extent]);
  return { module: { exports: {} }, script, sourceCrc, cacheFile, extent };
}

/** Returns the contents of a cache file, or null if it is missing or corrupt. */
function read(cacheFile: string, sourceCrc: number): Buffer | null {
  const stored = ignoringIoErrors(() => readFileSync(cacheFile));
  if (stored === null || stored.length <= headerBytes) return null;
  return stored.readUInt32BE(1) === crc32(stored.subarray(headerBytes), sourceCrc) ? stored : null;
}

function writeCache(extent: number): void {
  for (const each of loaded.values()) {
    if (each.extent >= extent) continue;
    each.extent = extent;
    const stored = Buffer.concat([Buffer.alloc(headerBytes), each.script.createCachedData()]);
    stored.writeUInt8(extent);
    stored.writeUInt32BE(crc32(stored.subarray(headerBytes), each.sourceCrc), 1);
    // Other processes may be writing the same cache file.
    const temporaryFile = `${each.cacheFile}.${process.pid}`;
    ignoringIoErrors(() => {
      try {
        writeFileSync(temporaryFile, stored, { flag: "wx", mode: 0o600 });
        renameSync(temporaryFile, each.cacheFile);
      } finally {
        rmSync(temporaryFile, { force: true });
      }
    });
  }
}

/** Returns null on an I/O error. A missing, read-only or full cache only slows down the start. */
function ignoringIoErrors<T>(action: () => T): T | null {
  try {
    return action();
  } catch (error) {
    if (error instanceof Error && "syscall" in error) return null;
    throw error;
  }
}
