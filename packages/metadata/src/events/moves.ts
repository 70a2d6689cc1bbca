import type { NodeId } from "@sordini/base";
import type { ClusterEvent, EventType } from "@sordini/model";
import { isSameReplicaList, originalReplicas, targetReplicas } from "../reassignments.ts";
import { byPrincipal, type CommittedChange, type PartitionTransition } from "./committed-change.ts";

/**
 * Returns the event for a move that started, was redirected or ended, or null if none did. A move
 * that copies nothing, such as a new order of the replicas, completes without having started.
 */
export function describeMove(
  delta: PartitionTransition,
  change: CommittedChange,
): ClusterEvent | null {
  const { topic, before, after } = delta;
  const { partition } = after;
  const event = (type: EventType, message: string) => ({ type, topic, partition, message });
  const name = `${topic}-${partition}`;
  const original = originalReplicas(before);
  const target = targetReplicas(after);
  const route = `from ${formatBrokerIds(original)} to ${formatBrokerIds(target)}`;
  const hasNewTarget = !isSameReplicaList(targetReplicas(before), target);
  const reason = balancerReasonOf(delta, change);
  const why = reason === undefined ? byPrincipal(change) : ` by the balancer: ${reason}`;
  if (after.reassignment !== undefined) {
    if (!hasNewTarget) return null;
    const action = before.reassignment === undefined ? "started" : "redirected";
    return event("move.started", `A move of ${name} ${route} was ${action}${why}`);
  }
  if (before.reassignment === undefined && !hasNewTarget) return null;
  if (isSameReplicaList(original, target)) {
    if (!hasNewTarget) {
      const replicas = formatBrokerIds(original);
      return event(
        "move.cancelled",
        `Partition ${name} is back on its original replicas ${replicas}`,
      );
    }
    const abandoned = formatBrokerIds(targetReplicas(before));
    return event("move.cancelled", `The move of ${name} to ${abandoned} was cancelled${why}`);
  }
  const message = `Partition ${name} has moved ${route}`;
  return event("move.completed", hasNewTarget && why ? `${message}, as requested${why}` : message);
}

/** Returns the reason that the balancer has given for the move, or undefined if it gave none. */
function balancerReasonOf(
  { topic, after }: PartitionTransition,
  { command }: CommittedChange,
): string | undefined {
  if (command.kind !== "alterReassignments") return undefined;
  const { partition } = after;
  return command.partitions.find((each) => each.partition === partition && each.topic === topic)
    ?.reason;
}

/** Formats broker ids as `[1, 2, 3]`. */
export function formatBrokerIds(brokers: readonly NodeId[]): string {
  return `[${brokers.join(", ")}]`;
}
