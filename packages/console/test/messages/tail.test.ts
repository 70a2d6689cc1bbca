import { expect, onTestFinished, test, vi } from "vitest";
import { tailLeaderMs } from "../../src/api/messages/limits.ts";
import type { Measured } from "../../src/api/messages/snapshot.ts";
import { impatientWaits } from "../../src/api/messages/tail.ts";

const measured: Measured[] = [{ partition: 0, start: 0, end: 1, heldBackOffsets: 0 }];
const unwanted = () => Promise.reject(new Error("The lookup was repeated."));

async function overdueLookup() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const nextWait = impatientWaits();
  const lookup = Promise.withResolvers<Measured[]>();
  const first = nextWait()("leader", () => lookup.promise);
  await vi.advanceTimersByTimeAsync(tailLeaderMs);
  expect(await first).toBeNull();
  return { nextWait, lookup };
}

test("a tail waits only once for a silent leader, and takes its late response", async () => {
  const { nextWait, lookup } = await overdueLookup();
  expect(await nextWait()("leader", unwanted)).toBeNull();
  lookup.resolve(measured);
  await lookup.promise;
  expect(await nextWait()("leader", unwanted)).toBe(measured);
  await expect(nextWait()("leader", unwanted)).rejects.toThrow("repeated");
});

test("a tail repeats a lookup that has failed late", async () => {
  const { nextWait, lookup } = await overdueLookup();
  lookup.reject(new Error("timed out"));
  await Promise.allSettled([lookup.promise]);
  expect(await nextWait()("leader", async () => measured)).toBe(measured);
});

test("a leader that returns after an election is not taken at its old response", async () => {
  const { nextWait, lookup } = await overdueLookup();
  await nextWait()("successor", async () => measured);
  lookup.resolve([]);
  await lookup.promise;
  expect(await nextWait()("leader", async () => measured)).toBe(measured);
});
