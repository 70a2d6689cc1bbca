import { expect, inject, test } from "vitest";
import { fuzz } from "./fuzz.ts";

test("corrupt requests are decoded or rejected in bounded time and memory", async () => {
  const { read, refused } = await fuzz({ runs: 10_000, seed: inject("seed") });
  expect(read).toBeGreaterThan(1_000);
  expect(refused).toBeGreaterThan(1_000);
});
