import type { NodeId } from "@sordini/base";
import type { PartitionState } from "./records.ts";

// The high watermark does not advance while the ISR is below `min.insync.replicas`. A replica that
// leaves such an ISR therefore keeps all committed records, and stays eligible to lead (KIP-966).

export type Membership = Pick<PartitionState, "isr" | "elr" | "lastKnownElr">;

/** Returns the in-sync and the eligible replicas, which have all committed records (I16). */
export function completeReplicas({ isr, elr }: Membership): readonly NodeId[] {
  return elr === undefined ? isr : [...isr, ...elr];
}

/** Returns true if the broker has the only in-sync or eligible replica. */
export function isOnlyCompleteReplica(state: Membership, brokerId: NodeId): boolean {
  const complete = completeReplicas(state);
  return complete.length === 1 && complete[0] === brokerId;
}

/**
 * Returns the replicas that a partition without a leader waits for. It needs one of them if they
 * are complete, and all of them otherwise.
 */
export function awaitedReplicas(
  state: Membership & Pick<PartitionState, "replicas" | "reassignment">,
): readonly NodeId[] {
  const complete = completeReplicas(state);
  if (complete.length > 0) return complete;
  return state.lastKnownElr ?? state.reassignment?.original ?? state.replicas;
}

/**
 * Returns the eligible replicas after a change, as fields that are absent if they are empty.
 * `minIsr` is the smallest ISR with which the new leader commits, and `incomplete` lists the
 * replicas that may have lost committed records.
 */
export function eligibilityAfter(
  before: Membership,
  after: Pick<PartitionState, "isr" | "replicas" | "lastKnownElr">,
  { minIsr, incomplete }: { readonly minIsr: number; readonly incomplete: readonly NodeId[] },
): Omit<Membership, "isr"> {
  const { isr, replicas } = after;
  if (isr.length >= minIsr) return {};
  const outside = replicas.filter((id) => !isr.includes(id)).sort((a, b) => a - b);
  const complete = completeReplicas(before);
  const elr = outside.filter((id) => complete.includes(id) && !incomplete.includes(id));
  const lastKnownElr = outside.filter((id) => after.lastKnownElr?.includes(id));
  return { ...(elr.length > 0 && { elr }), ...(lastKnownElr.length > 0 && { lastKnownElr }) };
}
