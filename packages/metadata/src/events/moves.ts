import type { ClusterEvent, EventType, NodeId } from "@sordini/base";
import { originalReplicas, targetReplicas } from "../reassignments.ts";
import { byWhom, type CommittedChange, type PartitionChange } from "./committed-change.ts";

/**
 * Returns the event for a move that started, was redirected or ended, or null if none did. A move
 * that copies nothing, such as a new order of the replicas, completes without having started.
 */
export function describeMove(delta: PartitionChange, change: CommittedChange): ClusterEvent | null {
  const { topic, before, after } = delta;
  const { partition } = after;
  const event = (type: EventType, message: string) => ({ type, topic, partition, message });
  const name = `${topic}-${partition}`;
  const original = originalReplicas(before);
  const target = targetReplicas(after);
  const route = `from ${listOf(original)} to ${listOf(target)}`;
  const hasNewTarget = !isSameList(targetReplicas(before), target);
  const reason = change.origin.reasonForMove?.(topic, partition);
  const why = reason === undefined ? byWhom(change) : ` by the balancer: ${reason}`;
  if (after.reassignment !== undefined) {
    if (!hasNewTarget) return null;
    const action = before.reassignment === undefined ? "started" : "redirected";
    return event("move.started", `A move of ${name} ${route} was ${action}${why}`);
  }
  if (before.reassignment === undefined && !hasNewTarget) return null;
  if (isSameList(original, target)) {
    const abandoned = listOf(targetReplicas(before));
    return event("move.cancelled", `The move of ${name} to ${abandoned} was cancelled${why}`);
  }
  const message = `Partition ${name} has moved ${route}`;
  return event("move.completed", hasNewTarget && why ? `${message}, as requested${why}` : message);
}

function isSameList(a: readonly NodeId[], b: readonly NodeId[]): boolean {
  return a.length === b.length && a.every((broker, index) => broker === b[index]);
}

export function listOf(brokers: readonly NodeId[]): string {
  return `[${brokers.join(", ")}]`;
}
