import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { NodeFiles } from "../../src/files-node.ts";
import { checkRequiredTls } from "../../src/peers/required-tls.ts";

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "sordini-required-tls-"));
});
afterEach(() => rmSync(directory, { recursive: true }));

function check(requiresTls: Record<string, boolean>, allowsDowngrade = false) {
  const listeners = new Map(Object.entries(requiresTls));
  return checkRequiredTls({ files: new NodeFiles(), directory, listeners, allowsDowngrade });
}

async function start(...settings: Parameters<typeof check>): Promise<void> {
  const store = await check(...settings);
  await store();
}

test("a plaintext node writes nothing", async () => {
  await start({ A: false });
  expect(readdirSync(directory)).toEqual([]);
});

test("a listener that has required TLS cannot accept plaintext again", async () => {
  await start({ A: true, B: false });
  await start({ A: true, B: false });
  await expect(start({ A: false, B: false })).rejects.toThrow(
    /required TLS on A before.*sordini.tls.allow.downgrade=true/,
  );
});

test("a listener is remembered while it is not configured", async () => {
  await start({ A: true });
  await start({ B: true });
  await expect(start({ A: false, B: true })).rejects.toThrow("required TLS on A before");
});

test("one start with the explicit setting allows plaintext from then on", async () => {
  await start({ A: true, B: true });
  await start({ A: false, B: true }, true);
  await start({ A: false, B: true });
  await expect(start({ A: false, B: false })).rejects.toThrow("required TLS on B before");
});

test("a start that fails does not count", async () => {
  await check({ A: true });
  await expect(start({ A: false })).resolves.toBeUndefined();
});
