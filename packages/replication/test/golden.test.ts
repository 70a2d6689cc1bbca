import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { runScript } from "./script.ts";

// Runs every script in testdata. `vitest --update` rewrites their outputs; review the diff.
const directory = new URL("../testdata/", import.meta.url);

for (const name of readdirSync(directory).sort()) {
  test(name, async () => {
    const file = fileURLToPath(new URL(name, directory));
    await expect(runScript(readFileSync(file, "utf8"))).toMatchFileSnapshot(file);
  });
}
