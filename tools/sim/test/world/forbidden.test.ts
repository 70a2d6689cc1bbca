import { describe, expect, test } from "vitest";
import { withoutRealWorld } from "../../src/world/forbidden.ts";

const uses: readonly (readonly [string, () => unknown])[] = [
  ["Date", () => Date()],
  ["Date", () => new Date()],
  ["Date", () => Date.now()],
  ["setTimeout", () => setTimeout(() => undefined, 0)],
  ["setInterval", () => setInterval(() => undefined, 1)],
  ["setImmediate", () => setImmediate(() => undefined)],
  ["queueMicrotask", () => queueMicrotask(() => undefined)],
  ["random", () => Math.random()],
  ["now", () => performance.now()],
  ["hrtime", () => process.hrtime()],
  ["hrtime", () => process.hrtime.bigint()],
  ["timeout", () => AbortSignal.timeout(1)],
  ["randomUUID", () => crypto.randomUUID()],
  ["getRandomValues", () => crypto.getRandomValues(new Uint8Array(1))],
];

/** Returns the error that `use` causes during a simulation. */
async function messageOf(use: () => unknown): Promise<string> {
  try {
    await withoutRealWorld(async () => use());
    return "nothing was wrong";
  } catch (error) {
    return String(error);
  }
}

describe("during a simulation", () => {
  test.each(uses)("%s throws and names the port to use (%s)", async (name, use) => {
    expect(await messageOf(use)).toContain(`${name} is not deterministic: use the`);
  });

  test("instanceof Date works, because valibot uses it to check ranges", async () => {
    expect(await withoutRealWorld(async () => ({}) instanceof Date)).toBe(false);
  });

  test("the globals are put back afterwards, even after an error", async () => {
    const before = [Date, setTimeout, setImmediate, queueMicrotask, Math.random];
    expect(await withoutRealWorld(async () => 7)).toBe(7);
    await expect(withoutRealWorld(() => Promise.reject(new Error("no")))).rejects.toThrow("no");
    const after = [Date, setTimeout, setImmediate, queueMicrotask, Math.random];
    expect(after.every((each, i) => each === before[i])).toBe(true);
    expect(Object.hasOwn(performance, "now")).toBe(false);
    expect(Date.now()).toBeGreaterThan(0);
    expect(performance.now()).toBeGreaterThan(0);
    expect(crypto.getRandomValues(new Uint8Array(3))).toHaveLength(3);
  });
});
