import { rmSync } from "node:fs";
import { dirname } from "node:path";
import { Client } from "@sordini/client";
import { expect, test } from "vitest";
import { LiveView, runChaos, type TimedOptions } from "../../../src/index.ts";
import { hasProcfs } from "../../../src/runner/requirements.ts";
import type { WorkloadContext } from "../../../src/runner/workload.ts";
import { TransactionsWorkload } from "../../../src/workloads/transactions/workload.ts";

const silent = new LiveView({ write: () => undefined });
const options: TimedOptions = {
  minutes: 0.4,
  faults: ["kill", "pause", "partition"],
  recordsPerSecond: 100,
  seed: 11,
  durability: "fsync",
  client: "sordini",
};
const timeout = 180_000;

test.skipIf(!hasProcfs())("transactions stay atomic under faults", { timeout }, async () => {
  const report = await runChaos(options, silent, new TransactionsWorkload());
  expect(report.violations).toEqual([]);
  expect(report.episodes).toBeGreaterThan(0);
  expect(report.workloads[0]?.figures).toMatchObject({
    committed: expect.toSatisfy((count: number) => count > 20),
    successors: expect.toSatisfy((count: number) => count > 0),
  });
  rmSync(dirname(report.historyPath), { recursive: true });
});

/** Keeps a transaction open while the workload finishes. */
class HangingWorkload extends TransactionsWorkload {
  #bootstrap = "";

  override start(context: WorkloadContext): Promise<void> {
    this.#bootstrap = context.cluster.bootstrap;
    return super.start(context);
  }

  override async finish(): Promise<void> {
    await using client = new Client({ bootstrap: this.#bootstrap });
    await using tx = await client.producer({ transactionalId: "hanging" }).transaction();
    await tx.send("chaos-transactions", { value: "open" });
    await super.finish();
  }
}

test("a transaction that is still open at the end fails the run", { timeout }, async () => {
  const calm = { ...options, minutes: 0.05, faults: [] };
  const report = await runChaos(calm, silent, new HangingWorkload());
  expect(report.violations).toContainEqual(expect.stringContaining("no transaction hangs"));
  expect(report.violations).toContain("the transactions were not read to their end");
  rmSync(dirname(report.historyPath), { recursive: true });
});
