// Runs in the bundled program, not in the build: it loads the program's files. Node's own cache
// holds what is compiled when a file is read, which is little, since V8 compiles a function when it
// is first called. This one is also taken after the program has run for a while (docs/adr/0008).
import { readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { createRequire, getCompileCacheDir } from "node:module";
import { dirname, join } from "node:path";
import { debuglog } from "node:util";
import { Script } from "node:vm";
import { crc32 } from "node:zlib";

/** How much of a file's bytecode the cache has. */
const extents = { none: 0, loaded: 1, used: 2 } as const;

/**
 * Before the bytecode stand its extent and, since V8 checks none, a CRC-32 of source and bytecode.
 */
const headerBytes = 5;

interface Loaded {
  readonly module: { exports: unknown };
  readonly script: Script;
  readonly sourceCrc: number;
  readonly cacheFile: string;
  extent: number;
}

/** With NODE_DEBUG=sordini. */
const debug = debuglog("sordini");
const loaded = new Map<string, Loaded>();

/**
 * Runs the CommonJS file at `path`, and those beside it that it requires. The cache lies in Node's
 * own, which has a folder for each user, version and set of flags; if that is off, so is this.
 */
export function run(path: string): void {
  const cache = getCompileCacheDir();
  const ofNode = createRequire(path);
  // Node applies source maps only to what it has loaded itself.
  if (cache === undefined || process.sourceMapsEnabled) return void ofNode(path);
  const folder = dirname(path);
  const load = (file: string): unknown => {
    const known = loaded.get(file);
    if (known !== undefined) return known.module.exports;
    const fresh = compile(file, cache);
    loaded.set(file, fresh);
    fresh.script.runInThisContext()(
      fresh.module.exports,
      requireBeside,
      fresh.module,
      file,
      folder,
    );
    return fresh.module.exports;
  };
  const requireBeside = (name: string): unknown =>
    name.startsWith("./") && name !== "./code-cache.js" ? load(join(folder, name)) : ofNode(name);
  process.once("exit", cacheLoadedCode);
  load(path);
}

/** Stores the bytecode of files of which the cache has none. */
export function cacheLoadedCode(): void {
  keep(extents.loaded);
}

/** Stores the bytecode of all functions that have run, unless an earlier process has. */
export function cacheExecutedCode(): void {
  keep(extents.used);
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
  const isTaken = stored !== null && script.cachedDataRejected === false;
  const extent = isTaken ? stored.readUInt8(0) : extents.none;
  debug("bytecode of %s: %s", filename, Object.keys(extents)[extent]);
  return { module: { exports: {} }, script, sourceCrc, cacheFile, extent };
}

/** Null: there is none, or it is damaged. */
function read(cacheFile: string, sourceCrc: number): Buffer | null {
  const stored = unlessRefused(() => readFileSync(cacheFile));
  if (stored === null || stored.length <= headerBytes) return null;
  return stored.readUInt32BE(1) === crc32(stored.subarray(headerBytes), sourceCrc) ? stored : null;
}

function keep(extent: number): void {
  for (const each of loaded.values()) {
    if (each.extent >= extent) continue;
    each.extent = extent;
    const stored = Buffer.concat([Buffer.alloc(headerBytes), each.script.createCachedData()]);
    stored.writeUInt8(extent);
    stored.writeUInt32BE(crc32(stored.subarray(headerBytes), each.sourceCrc), 1);
    const own = `${each.cacheFile}.${process.pid}`; // others start at the same time
    unlessRefused(() => {
      try {
        writeFileSync(own, stored, { flag: "wx", mode: 0o600 });
        renameSync(own, each.cacheFile);
      } finally {
        rmSync(own, { force: true });
      }
    });
  }
}

/** A cache that is missing, read-only or on a full disk costs time and nothing else. */
function unlessRefused<T>(action: () => T): T | null {
  try {
    return action();
  } catch (error) {
    if (error instanceof Error && "syscall" in error) return null;
    throw error;
  }
}
