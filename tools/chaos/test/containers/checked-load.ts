import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client } from "@sordini/client";
import { expect } from "vitest";
import { ClusterView } from "../../src/cluster/cluster-view.ts";
import { rotations } from "../../src/cluster/rotations.ts";
import { ClusterLoad } from "../../src/load/cluster-load.ts";
import { generators } from "../../src/load/generators/catalogue.ts";
import { HistoryFile, checkHistoryFile } from "../../src/load/history-file.ts";
import { readEverything, TailReader } from "../../src/load/reader.ts";
import { RunClock } from "../../src/support/run-clock.ts";

/** The queries and wait conditions that a scenario can use. */
export interface Running {
  readonly view: ClusterView;
  /** Waits until every partition has acknowledged a record that was sent after this call. */
  readonly untilWritable: () => Promise<void>;
  /** Waits until no broker is fenced and every replica is in sync. */
  readonly untilInSync: () => Promise<void>;
  /** Waits until the node has left every ISR. */
  readonly untilOutOfSync: (nodeId: number) => Promise<void>;
}

const topic = "checked";
const partitions = 6;
const recordsPerSecond = 2000;
const waitMsMax = 120_000;

/**
 * Runs `scenario` while producers write with acks=all and a consumer tails the topic. Then waits
 * for the cluster to recover, runs the chaos checkers on the history, and returns a summary.
 */
export async function underCheckedLoad(
  { bootstrap }: { readonly bootstrap: string },
  scenario: (running: Running) => Promise<void>,
): Promise<string> {
  using directory = mkdtempDisposableSync(join(tmpdir(), "sordini-history-"));
  await using client = new Client({ bootstrap });
  await client.admin().createTopics([{ name: topic, partitions }]);
  const history = new HistoryFile(join(directory.path, "history.jsonl"));
  const where = { topic, partitions, history, clock: new RunClock() };
  const writers = { openGenerator: generators.sordini, bootstraps: rotations(bootstrap, 3) };
  const load = new ClusterLoad({ ...where, ...writers, recordsPerSecond });
  const tail = new TailReader({ ...where, name: "tail", bootstrap });
  const running = runningOf(load, new ClusterView(client.admin(), topic));
  try {
    await load.start();
    tail.start();
    await running.untilInSync();
    await running.untilWritable();
    await scenario(running);
    await running.untilInSync();
    await running.untilWritable();
    await load.stop();
    await readEverything({ ...where, name: "last", bootstrap });
  } finally {
    await Promise.all([tail.stop(), load.close()]);
    history.close();
  }
  expect(load.lastFailure).toBe("");
  const flawless = { violations: [], lost: 0, duplicated: 0, reordered: 0 };
  const all = { acknowledged: load.sent, read: load.sent };
  expect(await checkHistoryFile(history.path)).toMatchObject({ ...flawless, ...all });
  return `${load.sent} records acknowledged and read; 0 lost, 0 duplicated, 0 reordered`;
}

function runningOf(load: ClusterLoad, view: ClusterView): Running {
  const inSync = async () => (await view.partitions()).flatMap(({ isr }) => isr);
  return {
    view,
    untilInSync: () => view.untilInSync(waitMsMax),
    untilOutOfSync: async (nodeId) => {
      await expect.poll(inSync).not.toContain(nodeId);
    },
    untilWritable: async () => {
      const recovery = load.recoveryOf(load.partitionNumbers);
      expect(await recovery.within(waitMsMax)).not.toBeNull();
      load.stopTracking(recovery);
    },
  };
}
