import { setImmediate } from "node:timers/promises";
import { emptyImage } from "@sordini/metadata";
import type { ReadRequest, ReadResult } from "@sordini/storage";
import { expect, test, vi } from "vitest";
import { CoordinatorLog } from "../src/coordinator/coordinator-log.ts";
import type { LeaderReplica } from "../src/replicas/leader-replica.ts";

test("shards whose reads complete together replay exactly one read in each step", async () => {
  const read = async ({ offset }: ReadRequest): Promise<ReadResult> => {
    return { recordSets: [new Uint8Array(1)], sizeBytes: 1, nextOffset: offset + 1 };
  };
  const followers = { probes: {} };
  const leader = { localStart: 0, logEnd: 2, highWatermark: 2, read, observe: vi.fn(), followers };
  const steps: (() => void)[] = [];
  const [replay, onLoaded] = [vi.fn(), vi.fn()];
  for (let shard = 0; shard < 50; shard++) {
    new CoordinatorLog({
      leader: leader as unknown as LeaderReplica,
      emptyImage: null,
      replay,
      timers: { after: vi.fn() },
      steps: { enqueue: (_, step) => void steps.push(step) },
      view: { image: emptyImage },
      sync: { barrier: vi.fn() },
      hasControllerSession: vi.fn(),
      onLoaded,
      onUnreadable: vi.fn(),
      onCutOff: vi.fn(),
      onAdopting: vi.fn(),
      onEnded: vi.fn(),
    }).start();
  }
  for (let count = 0; count <= 100; count++) {
    await setImmediate();
    expect(replay).toHaveBeenCalledTimes(count);
    steps.shift()?.();
  }
  expect(onLoaded).toHaveBeenCalledTimes(50);
});
