import { expect, test } from "vitest";
import { partitionUpdatesPerTickMax } from "../src/limits.ts";
import { startShutdownSnapshots } from "../src/maintenance/shutdown-snapshots.ts";

test("a shutdown starts a bounded number of snapshots in each event-loop tick", async () => {
  const startedPerTick: number[] = [];
  let started = 0;
  const endTick = (): void => {
    startedPerTick.push(started);
    started = 0;
  };
  const beforeShutdown = (): Promise<void> => {
    started += 1;
    return new Promise(() => undefined);
  };
  const soon = (callback: () => void): void => {
    setImmediate(() => {
      endTick();
      callback();
    });
  };
  const partitions = Array.from({ length: 2 * partitionUpdatesPerTickMax + 1 }, () => ({
    beforeShutdown,
  }));
  const writes = await startShutdownSnapshots(partitions, { soon });
  endTick();
  expect(startedPerTick).toEqual([partitionUpdatesPerTickMax, partitionUpdatesPerTickMax, 1]);
  expect(writes).toHaveLength(partitions.length);
});
