import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { generate } from "../../../../scripts/generate-rpc.ts";

test("the committed code matches what `npm run gen` generates from proto/", () => {
  const directory = mkdtempSync(join(tmpdir(), "sordini-gen-"));
  try {
    generate(directory);
    const differing = ["rpc.js", "rpc.d.ts"].filter((file) => {
      const committed = readFileSync(join(import.meta.dirname, "../../src/rpc/generated", file));
      return !committed.equals(readFileSync(join(directory, file)));
    });
    expect(differing).toEqual([]);
  } finally {
    rmSync(directory, { recursive: true });
  }
});
