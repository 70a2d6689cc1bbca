import { expect, test } from "vitest";
import { Recovery } from "../../src/load/recovery.ts";

const faultMs = 1000;

function observe(recovery: Recovery, partition: number, times: readonly [number, number]): void {
  recovery.observe({ partition, sentAtMs: times[0], acknowledgedAtMs: times[1] });
}

test("the slowest partition determines the recovery time", async () => {
  const recovery = new Recovery([0, 2], faultMs);
  observe(recovery, 2, [1001, 1050]);
  observe(recovery, 0, [1002, 1300]);
  observe(recovery, 0, [1400, 1401]);
  expect(await recovery.within(60_000)).toBe(300);
});

test("records sent before the fault or to other partitions are ignored", async () => {
  const recovery = new Recovery([0], faultMs);
  observe(recovery, 0, [999, 1001]);
  observe(recovery, 1, [1001, 1002]);
  expect(await recovery.within(1)).toBeNull();
  expect(recovery.waiting).toEqual([0]);
  observe(recovery, 0, [1001, 1500]);
  expect(await recovery.within(60_000)).toBe(500);
});

test("the recovery time is 0 if no partition is affected", async () => {
  expect(await new Recovery([], faultMs).within(60_000)).toBe(0);
});
