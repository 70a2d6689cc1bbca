import { spawnSync } from "node:child_process";
import fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { writeLaunchers } from "../src/launchers.ts";
import { sordini } from "../src/products.ts";

let folder: string;
const write = (name: string, text: string) => fs.writeFileSync(join(folder, "lib", name), text);

beforeEach(async () => {
  folder = fs.mkdtempSync(join(tmpdir(), "sordini-code-cache-"));
  await writeLaunchers(sordini, folder);
  write(
    "server-main.js",
    'console.log(require("./part.js")()); require("./code-cache.js").cacheExecutedCode();',
  );
  write("part.js", "module.exports = () => 1;");
  return () => fs.rmSync(folder, { recursive: true });
});

/** What the program printed, and how much of part.js the cache had. */
function start({ lib = "lib", temporary = "" } = {}) {
  const env = { TMPDIR: join(folder, temporary), NODE_DEBUG: "sordini" };
  const ran = spawnSync(process.execPath, [join(folder, lib, "server.js")], {
    env,
    encoding: "utf8",
  });
  expect(ran).toMatchObject({ status: 0 });
  return [ran.stdout.trim(), /part\.js: (\w+)/.exec(ran.stderr)?.[1]];
}

const cached = () => fs.globSync(join(folder, "node-compile-cache-*/*/sordini-*"));

test("bytecode is used again, but not for another text of the same length", () => {
  expect(start()).toEqual(["1", "none"]);
  expect(start()).toEqual(["1", "used"]);
  write("part.js", "module.exports = () => 2;");
  expect(start()).toEqual(["2", "none"]);
});

test.each([
  ["cut", (bytes: Buffer) => bytes.subarray(0, 3)],
  ["changed", (bytes: Buffer) => bytes.fill(0x55, 100, 110)],
])("bytecode that was %s is not run, and is replaced", (_, damage) => {
  start();
  for (const file of cached()) fs.writeFileSync(file, damage(fs.readFileSync(file)));
  expect(start()).toEqual(["1", "none"]);
  expect(start()).toEqual(["1", "used"]);
});

test("the program runs where nothing can be cached", () => {
  expect(start({ temporary: "lib/part.js" })).toEqual(["1", undefined]);
  start();
  for (const file of cached()) {
    fs.rmSync(file);
    fs.mkdirSync(file);
  }
  expect(start()).toEqual(["1", "none"]);
  expect(cached()).toHaveLength(2);
});

test("a cache that others could have written is not run", () => {
  start();
  const cache = join(folder, `node-compile-cache-${process.geteuid?.()}`);
  fs.chmodSync(cache, 0o777);
  expect(start()).toEqual(["1", undefined]);
  fs.chmodSync(cache, 0o700);
  fs.renameSync(cache, join(folder, "elsewhere"));
  fs.symlinkSync("elsewhere", cache);
  expect(start()).toEqual(["1", undefined]);
});

test("a stack names the file that runs, not the one of which the bytecode was made", () => {
  write("part.js", '\nmodule.exports = () => new Error("here").stack;');
  start();
  fs.renameSync(join(folder, "lib"), join(folder, "moved"));
  expect(start({ lib: "moved" })).toEqual([expect.stringContaining("moved/part.js:2:"), "used"]);
});
