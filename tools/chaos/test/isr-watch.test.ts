import { expect, test } from "vitest";
import { SmallIsrPeriods } from "../src/runner/isr-watch.ts";

function kindAt(periods: SmallIsrPeriods, atMs: number, partition = 0): string {
  return periods.excuse({ kind: "acknowledged", atMs, name: 0, partition, offset: 0 }).kind;
}

test("only an acknowledgement of a partition with too few replicas in sync is excused", () => {
  const periods = new SmallIsrPeriods();
  const sample = { partition: 0, leader: 1, leaderEpoch: 0 };
  periods.add({ ...sample, isr: [1, 2] }, 1_000);
  periods.add({ ...sample, isr: [1] }, 5_000);
  periods.add({ ...sample, isr: [1] }, 6_000);
  periods.add({ ...sample, isr: [1, 3] }, 7_000);
  const kinds = [4_000, 5_000, 7_000, 7_001].map((atMs) => kindAt(periods, atMs));
  expect(kinds).toEqual(["acknowledged", "failed", "failed", "acknowledged"]);
  expect(kindAt(periods, 6_000, 1)).toBe("acknowledged");
});

test("an offline partition and stale metadata excuse nothing", () => {
  const periods = new SmallIsrPeriods();
  periods.add({ partition: 0, leader: null, leaderEpoch: 1, isr: [1] }, 1_000);
  periods.add({ partition: 0, leader: 2, leaderEpoch: 2, isr: [1, 2] }, 2_000);
  periods.add({ partition: 0, leader: 1, leaderEpoch: 0, isr: [1] }, 3_000);
  expect([1_000, 3_000].map((atMs) => kindAt(periods, atMs))).not.toContain("failed");
});
