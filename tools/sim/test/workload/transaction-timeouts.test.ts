import { expect, test } from "vitest";
import type { Millis } from "@sordini/base";
import { deadlines } from "../../src/run/simulation.ts";
import { Ledger } from "../../src/workload/transactions/ledger.ts";
import { Service } from "../../src/workload/transactions/service.ts";
import { SmallCluster } from "../cluster/small-cluster.ts";

/** Draws a transaction timeout every second, like a service whose instances keep failing. */
class RestartingService extends Service {
  readonly timeoutsMs: Millis[] = [];

  protected override async next(): Promise<void> {
    this.timeoutsMs.push(this.drawTimeoutMs());
    await this.supervisor.process.sleep(1_000);
  }
}

test("transaction timeouts grow after the faults, but stay within the deadline of L6", async () => {
  const { world, cluster } = new SmallCluster({ transactionTimeoutMs: 500 });
  const ledger = new Ledger(cluster);
  const service = new RestartingService({ cluster, ledger, transactionalId: "writer" });
  const { msMax } = deadlines.transactions;

  service.stopChurn();
  service.start();
  await world.run(world.nowMs + 2 * msMax, () => false);

  expect(service.timeoutsMs.slice(0, 3)).toEqual([500, 1_500, 2_500]);
  // The other half of the deadline is for the abort and its markers.
  expect(Math.max(...service.timeoutsMs)).toBeLessThanOrEqual(msMax / 2);
});
