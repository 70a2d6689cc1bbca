import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client } from "@sordini/client";
import { expect } from "vitest";
import { ClusterLoad } from "../../src/cluster-load.ts";
import { ClusterView } from "../../src/cluster-view.ts";
import { generators } from "../../src/generators/catalogue.ts";
import { HistoryFile, judgeFile } from "../../src/history-file.ts";
import { readEverything, TailReader } from "../../src/reader.ts";
import { rotations } from "../../src/rotations.ts";
import { RunClock } from "../../src/run-clock.ts";

/** What a scenario can ask and wait for. */
export interface Running {
  readonly view: ClusterView;
  /** Until every partition has acknowledged a record that was sent after this call. */
  readonly untilWritable: () => Promise<void>;
  /** Until no broker is fenced and every replica is in sync. */
  readonly untilWhole: () => Promise<void>;
  /** Until a node is in no ISR. */
  readonly untilOutOfSync: (nodeId: number) => Promise<void>;
}

const topic = "judged";
const partitions = 6;
const recordsPerSecond = 2000;
const waitMsMax = 120_000;

/**
 * Runs `scenario` while producers write with acks=all and a consumer reads along. Then the cluster
 * must become whole, and the checkers of the chaos runs judge the history. Resolves to a summary.
 */
export async function underJudgedLoad(
  { bootstrap }: { readonly bootstrap: string },
  scenario: (running: Running) => Promise<void>,
): Promise<string> {
  using folder = mkdtempDisposableSync(join(tmpdir(), "sordini-history-"));
  await using client = new Client({ bootstrap });
  await client.admin().createTopics([{ name: topic, partitions }]);
  const history = new HistoryFile(join(folder.path, "history.jsonl"));
  const where = { topic, partitions, history, clock: new RunClock() };
  const writers = { openGenerator: generators.sordini, bootstraps: rotations(bootstrap, 3) };
  const load = new ClusterLoad({ ...where, ...writers, recordsPerSecond });
  const tail = new TailReader({ ...where, name: "tail", bootstrap });
  const running = runningOf(load, new ClusterView(client.admin(), topic));
  try {
    await load.start();
    tail.start();
    await running.untilWhole();
    await running.untilWritable();
    await scenario(running);
    await running.untilWhole();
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
  expect(await judgeFile(history.path)).toMatchObject({ ...flawless, ...all });
  return `${load.sent} records acknowledged and read; 0 lost, 0 duplicated, 0 reordered`;
}

function runningOf(load: ClusterLoad, view: ClusterView): Running {
  const inSync = async () => (await view.partitions()).flatMap(({ isr }) => isr);
  return {
    view,
    untilWhole: () => view.untilWhole(waitMsMax),
    untilOutOfSync: async (nodeId) => {
      await expect.poll(inSync).not.toContain(nodeId);
    },
    untilWritable: async () => {
      const recovery = load.recoveryOf(load.partitionNumbers);
      expect(await recovery.within(waitMsMax)).not.toBeNull();
      load.forget(recovery);
    },
  };
}
