import { execFileSync } from "node:child_process";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { bundle } from "../src/bundle.ts";
import { client } from "../src/products.ts";

test("no chunk's exports are a dictionary, whose functions V8 could not inline", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "sordini-bundle-"));
  await bundle(client, directory.path);
  const program = `
    require("./lib/index.js");
    const chunks = Object.values(require.cache).filter(({ id }) => id.endsWith("-chunk.js"));
    console.log(JSON.stringify(chunks.map(({ exports }) => %HasFastProperties(exports))));`;
  const output = execFileSync(process.execPath, ["--allow-natives-syntax", "--eval", program], {
    cwd: directory.path,
    encoding: "utf8",
  });
  expect(new Set(JSON.parse(output) as boolean[])).toEqual(new Set([true]));
});
