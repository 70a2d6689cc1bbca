import { Budget } from "@sordini/base";
import { expect, test } from "vitest";
import { runWithin } from "../src/index.ts";

test("jobs wait in order for a free slot, and a job that fails frees its slot", async () => {
  const limiter = new Budget<null>({ total: 2 });
  const running: string[] = [];
  const ends = new Map<string, () => void>();
  const run = (name: string, fails = false) =>
    runWithin(limiter, async () => {
      running.push(name);
      await new Promise<void>((resolve) => ends.set(name, resolve));
      if (fails) throw new Error(name);
    });
  const all = [run("a", true), run("b"), run("c"), run("d")];
  const settled = Promise.allSettled(all);
  await Promise.resolve();
  expect(running).toEqual(["a", "b"]);
  ends.get("a")?.();
  await expect(all[0]).rejects.toThrow("a");
  expect(running).toEqual(["a", "b", "c"]);
  for (const name of ["b", "c"]) ends.get(name)?.();
  await all[2];
  expect(running).toEqual(["a", "b", "c", "d"]);
  ends.get("d")?.();
  await settled;
});
