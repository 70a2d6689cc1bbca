import type { NodeId } from "@sordini/base";
import type { PartitionState } from "@sordini/metadata";
import { InvariantViolation } from "../cluster-view.ts";
import { originalReplicas, removalEpochOf } from "../definitions.ts";

/** Two consecutive committed states of a partition. */
export interface PartitionStep {
  readonly name: string;
  readonly was: PartitionState;
  readonly now: PartitionState;
}

/**
 * Checks that a partition gives up a replica only when it can do without it (I58), and that the
 * metadata records exactly those removals (I59). That the members of the ISR really hold every
 * committed record is I16, which `LeaderCandidates` checks.
 */
export function checkReplicaChange(step: PartitionStep, minInsync: number): void {
  const { name, was, now } = step;
  const removed = was.replicas.filter((id) => !now.replicas.includes(id));
  const change = `${name} went from ${describe(was)} to ${describe(now)}`;
  const unsafe = findUnsafeRemoval(step, { removed, minInsync });
  if (unsafe !== null) throw new InvariantViolation("I58", `${change}, but ${unsafe}`);
  for (const id of new Set([...was.replicas, ...now.replicas])) {
    const recorded = removalEpochOf(now, id);
    const isRight = removed.includes(id)
      ? recorded === now.leaderEpoch && recorded > was.leaderEpoch
      : recorded === removalEpochOf(was, id);
    if (isRight) continue;
    const epochs = `from leader epoch ${was.leaderEpoch} to ${now.leaderEpoch}`;
    const text = `${change} and ${epochs}, but the removal epoch of ${id} is ${recorded}`;
    throw new InvariantViolation("I59", text);
  }
}

function findUnsafeRemoval(
  { was, now }: PartitionStep,
  { removed, minInsync }: { readonly removed: readonly NodeId[]; readonly minInsync: number },
): string | null {
  const original = originalReplicas(was);
  const completes = removed.some((id) => original.includes(id));
  // A replica that was still being copied has never counted, so it may leave at any time.
  if (!completes && !removed.some((id) => was.isr.includes(id))) return null;
  if (now.leader < 0) return "it has no leader";
  const needed = Math.min(minInsync, now.replicas.length);
  if (now.isr.length < needed) return `it needs ${needed} replicas in sync`;
  if (!completes) return null;
  const isSmaller = now.replicas.length < original.length;
  const required = now.replicas.filter((id) => isSmaller || !original.includes(id));
  const missing = required.find((id) => !now.isr.includes(id));
  return missing === undefined ? null : `replica ${missing} is not in sync`;
}

function describe({ replicas, isr }: PartitionState): string {
  return `replicas ${replicas.join()} (ISR ${isr.join()})`;
}
