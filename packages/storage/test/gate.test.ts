import { expect, test } from "vitest";
import { Gate } from "../src/index.ts";

test("a gate lets so many in at once, and whoever fails makes room too", async () => {
  const gate = new Gate(2);
  const running: string[] = [];
  const ends = new Map<string, () => void>();
  const pass = (name: string, fails = false) =>
    gate.pass(async () => {
      running.push(name);
      await new Promise<void>((resolve) => ends.set(name, resolve));
      if (fails) throw new Error(name);
    });
  const all = [pass("a", true), pass("b"), pass("c"), pass("d")];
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
