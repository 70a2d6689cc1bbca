import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { rerender } from "./script.ts";

const directory = new URL("../testdata/", import.meta.url);

describe("golden scripts", () => {
  for (const file of readdirSync(directory)) {
    test(file, async () => {
      const source = readFileSync(new URL(file, directory), "utf8");
      await expect(rerender(source)).toMatchFileSnapshot(fileURLToPath(new URL(file, directory)));
    });
  }
});
