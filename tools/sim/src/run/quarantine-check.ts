import { partitionOf, partitionsOf, topicsOf } from "@sordini/metadata";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import { type CommittedRange, findDestroyedOffset } from "../checkers/kept-records.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import { MoveRecovery } from "./move-recovery.ts";
import { Recovery } from "./recovery.ts";
import type { Simulation } from "./simulation.ts";

/**
 * Replaces the remaining phases after an election outside the fault model. The new leader may lack
 * committed records, so the clients and the state checkers stop. The cluster must still get in
 * sync, and keep each of those records in a log or in a quarantine (I80).
 */
export async function checkQuarantines(simulation: Simulation): Promise<void> {
  const { cluster, nemesis, workloads } = simulation;
  const committed = committedRanges(simulation);
  workloads.stop();
  cluster.stopClientsAndCheckers();
  nemesis.end();
  workloads.store?.endFaults();
  const moves = workloads.operator && new MoveRecovery(simulation, workloads.operator);
  moves?.begin();
  await new Recovery(simulation).awaitInSync();
  await moves?.awaitRemovals();
  const disks = cluster.brokerIds.map((id) => cluster.node(id).disk.files);
  for (const range of committed) {
    const offset = findDestroyedOffset(disks, withoutDeleted(cluster, range));
    if (offset === null) continue;
    const name = `${cluster.image.topics.get(range.id.topicId)?.name}-${range.id.partition}`;
    const text = `the committed offset ${offset} of ${name} is in no log and in no quarantine`;
    throw new InvariantViolation("I80", text);
  }
}

function committedRanges({ cluster, replication, exemptions }: Simulation): CommittedRange[] {
  const states = topicsOf(cluster.image).flatMap((topic) => partitionsOf(topic));
  return states.flatMap((state) => {
    const model = replication.committedOf(state);
    if (model === undefined || exemptions.isLost(state)) return [];
    return { id: state, from: model.localStart, to: model.highWatermark, epochs: model.epochs };
  });
}

/** Leaves out a deleted topic, and the offsets that the leader has deleted or compacted since. */
function withoutDeleted(cluster: SimCluster, range: CommittedRange): CommittedRange {
  const state = partitionOf(cluster.image, range.id);
  if (state === undefined) return { ...range, from: range.to };
  const log = cluster.machines.get(state.leader)?.logDirectory?.get(state);
  return { ...range, from: Math.max(range.from, log?.logStart ?? 0, log?.cleanedEnd ?? 0) };
}
