import { spawnSync } from "node:child_process";
import fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { writeLaunchers } from "../src/launchers.ts";
import { sordini } from "../src/products.ts";

let directory: string;
const write = (name: string, text: string) => fs.writeFileSync(join(directory, "lib", name), text);

beforeEach(async () => {
  directory = fs.mkdtempSync(join(tmpdir(), "sordini-code-cache-"));
  await writeLaunchers(sordini, directory);
  write(
    "server-main.js",
    'console.log(require("./part.js")()); require("./code-cache.js").cacheExecutedCode();',
  );
  write("part.js", "module.exports = () => 1;");
  return () => fs.rmSync(directory, { recursive: true });
});

/** Runs the program, and returns its output and the extent to which part.js was cached. */
function start({ lib = "lib", temporary = "" } = {}) {
  const env = { TMPDIR: join(directory, temporary), NODE_DEBUG: "sordini" };
  const ran = spawnSync(process.execPath, [join(directory, lib, "server.js")], {
    env,
    encoding: "utf8",
  });
  expect(ran).toMatchObject({ status: 0 });
  return [ran.stdout.trim(), /part\.js: (\w+)/.exec(ran.stderr)?.[1]];
}

const cached = () => fs.globSync(join(directory, "node-compile-cache-*/*/sordini-*"));

test("cached bytecode is reused, but not for different source of the same length", () => {
  expect(start()).toEqual(["1", "none"]);
  expect(start()).toEqual(["1", "used"]);
  write("part.js", "module.exports = () => 2;");
  expect(start()).toEqual(["2", "none"]);
});

test.each([
  ["truncated", (bytes: Buffer) => bytes.subarray(0, 3)],
  ["overwritten", (bytes: Buffer) => bytes.fill(0x55, 100, 110)],
])("bytecode that was %s is not run, and is replaced", (_, corrupt) => {
  start();
  for (const file of cached()) fs.writeFileSync(file, corrupt(fs.readFileSync(file)));
  expect(start()).toEqual(["1", "none"]);
  expect(start()).toEqual(["1", "used"]);
});

test("the program runs even if the cache cannot be written", () => {
  expect(start({ temporary: "lib/part.js" })).toEqual(["1", undefined]);
  start();
  for (const file of cached()) {
    fs.rmSync(file);
    fs.mkdirSync(file);
  }
  expect(start()).toEqual(["1", "none"]);
  expect(cached()).toHaveLength(2);
});

test("a cache that other users could have written is ignored", () => {
  start();
  const cache = join(directory, `node-compile-cache-${process.geteuid?.()}`);
  fs.chmodSync(cache, 0o777);
  expect(start()).toEqual(["1", undefined]);
  fs.chmodSync(cache, 0o700);
  fs.renameSync(cache, join(directory, "elsewhere"));
  fs.symlinkSync("elsewhere", cache);
  expect(start()).toEqual(["1", undefined]);
});

test("stack traces show the current path of a file that moved after it was cached", () => {
  write("part.js", '\nmodule.exports = () => new Error("here").stack;');
  start();
  fs.renameSync(join(directory, "lib"), join(directory, "moved"));
  expect(start({ lib: "moved" })).toEqual([expect.stringContaining("moved/part.js:2:"), "used"]);
});
