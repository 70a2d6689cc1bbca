import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build } from "rolldown";
import { expect, test } from "vitest";
import { relocation } from "../src/relocation.ts";

test.each([
  "console.log(import.meta.dirname);",
  'console.log(new URL("../data/table.json", import.meta.url));',
  'console.log(import.meta.resolve("@sordini/base"));',
])("the build rejects %s", async (line) => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "sordini-relocation-"));
  const input = join(directory.path, "main.js");
  writeFileSync(input, line);
  const built = build({ input, write: false, plugins: [relocation()] });
  await expect(built).rejects.toThrow(`\`${line}\` would break in a bundle`);
});
