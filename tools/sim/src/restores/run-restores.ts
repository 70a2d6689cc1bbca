import { type Millis, shuffled } from "@sordini/base";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import type { Action } from "../faults/fault.ts";
import { injectFaults } from "../faults/index.ts";
import { Nemesis } from "../faults/nemesis.ts";
import { Topics } from "../workload/topics.ts";
import { checkRestore } from "./check-restore.ts";
import { RestoreRun, startCluster, stopCluster } from "./restore-run.ts";
import { storeAccidents } from "./store-accidents.ts";

interface RestoreScenario {
  readonly actions: readonly Action[];
  readonly faultsMs: Millis;
  readonly storeAccident?: string;
}

/** How many of the backups from the fault phase are restored. */
const restoresMax = 3;

/**
 * Backs up a busy cluster during faults, and restores the backups into new clusters.
 * Throws InvariantViolation.
 */
export async function runRestores(cluster: SimCluster, scenario: RestoreScenario): Promise<void> {
  const run = new RestoreRun(cluster);
  const accident = storeAccidents.find(({ name }) => name === scenario.storeAccident);
  await run.complete("the start", startCluster(cluster));
  await run.complete("the load", run.startLoad());
  if (!accident?.losesObjects) await run.complete("tiering", run.shortenLocalRetention());
  await backUpDuringFaults(run, scenario);
  const chosen = shuffled(run.chance.rng, run.backups).slice(0, accident ? 1 : restoresMax);
  if (accident !== undefined) {
    cluster.counts.add(`store accident: ${accident.name}`);
    chosen.push(...(await run.complete(`the accident "${accident.name}"`, accident.inject(run))));
  }
  chosen.push(await run.complete("a complete backup", run.takeBackup()));
  stopCluster(cluster);
  for (const backup of chosen) await checkRestore(run, backup);
}

async function backUpDuringFaults(run: RestoreRun, scenario: RestoreScenario): Promise<void> {
  const { cluster, store, chance, operator } = run;
  const nemesis = new Nemesis(cluster, new Topics(cluster));
  const endMs = cluster.nowMs + scenario.faultsMs;
  const requestBackups = async (): Promise<void> => {
    while (cluster.nowMs < endMs) {
      await run.tryBackup();
      await operator.process.sleep(chance.within(0, 600));
      run.refreshCopies();
    }
  };
  store.faultFraction = cluster.shape.storeFaultFraction;
  const requests = requestBackups();
  await injectFaults(nemesis, scenario);
  cluster.world.note("HEAL");
  nemesis.end();
  store.faultFraction = 0;
  await run.complete("the response to a backup request", requests);
}
