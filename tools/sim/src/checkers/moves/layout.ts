import type { NodeId } from "@sordini/base";
import {
  brokerModeOf,
  brokersOf,
  type Image,
  partitionOf,
  partitionsOf,
  type PartitionState,
  topicsOf,
} from "@sordini/metadata";

// These functions check where the replicas are once they have stopped moving. They share no code
// with the balancer. Each returns a description of the problem, or null.

/** A file of a log that is in use, is being deleted, or was quarantined as a stray. */
const logFilePattern = /^\/logs\/([\w-]{22})-(\d+)(?:\.\d+-stray|-delete)?\//;

/** Finds a file of an existing partition that is not assigned to the broker (L11). */
export function findRemovedReplica(
  image: Image,
  { nodeId, paths }: { readonly nodeId: NodeId; readonly paths: readonly string[] },
  isLost: (state: PartitionState) => boolean,
): string | null {
  for (const path of paths) {
    const [, topicId, partition] = logFilePattern.exec(path) ?? [];
    if (topicId === undefined) continue;
    const state = partitionOf(image, { topicId, partition: Number(partition) });
    if (state === undefined || state.replicas.includes(nodeId)) continue;
    // Without an intact leader, the removed replica may be the only copy and must be kept (I78).
    if (state.leader === -1 || isLost(state)) continue;
    const name = `${image.topics.get(topicId)?.name}-${partition}`;
    return `broker ${nodeId} is no longer a replica of ${name}, but still has ${path}`;
  }
  return null;
}

/**
 * Checks the result of a balancing run while all brokers are up (L13). Every partition must span as
 * many hosts and racks as it can, which may make an even distribution impossible. If there are
 * neither several hosts nor several racks, the brokers' counts must differ by at most one, for each
 * topic's replicas, for all replicas and for preferred leaders.
 */
export function findImbalance(image: Image): string | null {
  const active = brokersOf(image).filter(
    ({ brokerId }) => brokerModeOf(image, brokerId) === "active",
  );
  const brokerIds = active.map(({ brokerId }) => brokerId);
  const domains = (["hostId", "rack"] as const)
    .map((field) => ({ field, count: new Set(active.map((broker) => broker[field])).size }))
    .filter(({ count }) => count > 1);
  if (domains.length > 0)
    return domains.flatMap((each) => findShared(image, each) ?? [])[0] ?? null;
  const topics = topicsOf(image);
  const partitions = topics.flatMap((topic) => partitionsOf(topic));
  const placements = new Map<string, readonly NodeId[]>([
    ...topics.map(
      (topic) => [`replicas of ${topic.name}`, replicasOf(partitionsOf(topic))] as const,
    ),
    ["replicas", replicasOf(partitions)],
    ["preferred leaders", partitions.flatMap(({ replicas }) => replicas.slice(0, 1))],
  ]);
  for (const [what, holders] of placements) {
    const counts = brokerIds.map((id) => holders.filter((holder) => holder === id).length);
    if (Math.max(...counts) - Math.min(...counts) <= 1) continue;
    return `brokers ${brokerIds.join(", ")} have ${counts.join(", ")} ${what}`;
  }
  return null;
}

/** Finds a partition whose replicas have fewer different values of `field` than they could. */
function findShared(
  image: Image,
  { field, count }: { readonly field: "hostId" | "rack"; readonly count: number },
): string | null {
  const noun = field === "rack" ? "racks" : "hosts";
  for (const topic of topicsOf(image)) {
    for (const { partition, replicas } of partitionsOf(topic)) {
      const { size } = new Set(replicas.map((id) => image.brokers.get(id)?.[field]));
      if (size >= Math.min(count, replicas.length)) continue;
      return `the replicas ${replicas.join()} of ${topic.name}-${partition} span ${size} ${noun}`;
    }
  }
  return null;
}

function replicasOf(partitions: readonly PartitionState[]): readonly NodeId[] {
  return partitions.flatMap(({ replicas }) => replicas);
}
