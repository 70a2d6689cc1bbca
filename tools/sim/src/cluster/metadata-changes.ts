import { type Image, type PartitionState, targetReplicas } from "@sordini/metadata";
import type { Counts } from "./counts.ts";

/** Counts the net changes of topics and partitions between two images. */
export function countChanges(before: Image, after: Image, counts: Counts): void {
  if (before.topics === after.topics) return;
  for (const [topicId, topic] of after.topics) {
    const former = before.topics.get(topicId);
    if (former === undefined) counts.add("topic created");
    if (former === topic) continue;
    for (const state of topic.partitions.values()) {
      const old = former?.partitions.get(state.partition);
      if (old === undefined || old === state) continue;
      countPartition(old, state, counts);
      const move = describeMove(old, state);
      if (move !== null) counts.add(topic.internal ? `${move} in internal topics` : move);
    }
  }
  for (const topicId of before.topics.keys()) {
    if (!after.topics.has(topicId)) counts.add("topic deleted");
  }
}

function countPartition(before: PartitionState, after: PartitionState, counts: Counts): void {
  if (before.leader !== after.leader) counts.add("partition leader changed");
  if (before.recoveryEpoch !== after.recoveryEpoch) counts.add("logs compared");
  if (after.isr.some((id) => !before.isr.includes(id))) counts.add("ISR grown");
  if (before.isr.some((id) => !after.isr.includes(id))) counts.add("ISR shrunk");
}

/** Returns what happened to the move of a partition, or null if nothing did. */
function describeMove(before: PartitionState, after: PartitionState): string | null {
  const target = targetReplicas(after).join();
  const hasSameTarget = target === targetReplicas(before).join();
  if (before.reassignment === undefined) return hasSameTarget ? null : "moves started";
  if (after.reassignment !== undefined) return hasSameTarget ? null : "moves redirected";
  if (target === before.reassignment.original.join()) return "moves cancelled";
  const hasSameSize = after.replicas.length === before.reassignment.original.length;
  return hasSameSize ? "moves completed" : "replication factors changed";
}
