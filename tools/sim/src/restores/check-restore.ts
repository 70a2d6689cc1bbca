import { SordiniError } from "@sordini/client";
import { restoreTargetOf } from "@sordini/client/internal";
import { ObjectStoreError } from "@sordini/object-storage";
import { planRestore, RestoreError, runRestore } from "@sordini/object-storage/restore";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import { checkOneInstant } from "../checkers/one-instant.ts";
import { withValidReplication } from "../cluster/draw-shape.ts";
import type { Shape } from "../cluster/shape.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import { SimObjectStore } from "../cluster/sim-object-store.ts";
import { SdkClient } from "./load.ts";
import { readState } from "./read-state.ts";
import {
  type RestoreRun,
  sourcePortsOf,
  startCluster,
  stopCluster,
  type TakenBackup,
} from "./restore-run.ts";
import { checkStreamsApp } from "./streams-app.ts";

const ignore = (): void => undefined;

/** Restores a backup into a new cluster with the production code, and checks that cluster. */
export async function checkRestore(run: RestoreRun, backup: TakenBackup): Promise<void> {
  const { world, counts, shape } = run.cluster;
  const objectStore = new SimObjectStore(world, counts);
  for (const [name, bytes] of backup.objects) objectStore.objects.set(name, bytes);
  const target = run.newCluster(drawTargetShape(run), objectStore);
  await run.complete("a new cluster", startCluster(target));
  const restore = () => restoreInto(target, { run, objectStore, backupId: backup.id });
  if (run.chance.isHit(0.3)) {
    void restore();
    await world.run(world.nowMs + run.chance.within(0, run.chance.pick([100, 500])));
    world.note("FAULT the new cluster and its restore lose power");
    target.stopClientsAndCheckers();
    for (const node of target.nodes()) node.losePower("reset");
    await run.complete("the restart of the new cluster", startCluster(target));
  }
  await run.complete(`the restore of ${backup.id}`, restore());
  const client = new SdkClient(target);
  const state = await run.complete("the restored state", readState(client, run.load));
  checkOneInstant(run.load.operations, state, backup);
  if (shape.streamsHosts > 0) await run.complete("the restored app", checkStreamsApp(client));
  counts.add("whole clusters restored");
  counts.add("restored items checked", state.size);
  stopCluster(target);
}

/** Most new clusters have one node, which is much cheaper to run. */
function drawTargetShape({ cluster: { shape }, chance }: RestoreRun): Shape {
  return withValidReplication({
    ...shape,
    brokers: chance.isHit(0.15) ? shape.brokers : 1,
    controllers: 1,
    combined: true,
    delayedCallFraction: 0,
  });
}

interface Restore {
  readonly run: RestoreRun;
  readonly objectStore: SimObjectStore;
  readonly backupId: string;
}

/** Runs the restore again after each transient error. */
async function restoreInto(target: SimCluster, { run, objectStore, backupId }: Restore) {
  const { sdk, process } = new SdkClient(target);
  const ports = { ...sourcePortsOf(objectStore, process), target: restoreTargetOf(sdk) };
  for (;;) {
    try {
      const plan = await planRestore(ports, { backupId });
      await runRestore(ports, plan, { onProgress: ignore, onNote: ignore });
      return;
    } catch (error) {
      if (error instanceof RestoreError || error instanceof ObjectStoreError) {
        const text = `the complete backup ${backupId} does not restore: ${error.message}`;
        throw new InvariantViolation("I102", text);
      }
      if (!(error instanceof SordiniError && error.retriable)) throw error;
      run.lastError = error.message;
      await process.sleep(200);
    }
  }
}
