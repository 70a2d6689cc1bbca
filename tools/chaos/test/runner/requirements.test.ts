import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { faultKind, faultKinds } from "../../src/faults/catalogue.ts";
import { supportedFaults } from "../../src/runner/requirements.ts";

const directory = mkdtempSync(join(tmpdir(), "sordini-requirements-"));
afterAll(() => rmSync(directory, { recursive: true }));

test("each fault is supported or skipped with a reason, and probing leaves no files", async () => {
  const { kinds, skipped } = await supportedFaults(faultKinds, { directory, durability: "fsync" });
  expect(kinds.length + skipped.length).toBe(faultKinds.length);
  expect(kinds.map(({ name }) => name)).toContain("kill");
  for (const { reason } of skipped) expect(reason).not.toBe("");
  expect(readdirSync(directory)).toEqual([]);
});

test("power-loss is skipped with page-cache durability", async () => {
  const wanted = ["kill", "power-loss"].map((name) => faultKind(name));
  const { kinds, skipped } = await supportedFaults(wanted, { directory, durability: "page-cache" });
  expect(kinds.map(({ name }) => name)).toEqual(["kill"]);
  expect(skipped).toMatchObject([{ fault: "power-loss" }]);
});
