// The history of one consumer group on one topic. Times are Unix milliseconds, because the wall
// clock is the only clock that the brokers and all member processes share.

/** An event that a member process prints as a JSON line before it acts on the event. */
export type MemberReport =
  /** `epoch` is the generation of a classic group, or the member epoch (KIP-848). */
  | { readonly kind: "assigned"; readonly partitions: readonly number[]; readonly epoch: number }
  /** The member has stopped reading these partitions, because they were revoked or lost. */
  | { readonly kind: "released"; readonly partitions: readonly number[] }
  | { readonly kind: "processed"; readonly partition: number; readonly offsets: readonly number[] }
  /** The coordinator has confirmed that this offset is committed. */
  | { readonly kind: "committed"; readonly partition: number; readonly offset: number }
  /** A non-fatal error of the client library. */
  | { readonly kind: "error"; readonly message: string };

/** A fault that the run injected into a member. */
export interface MemberFault {
  readonly kind: "killed" | "paused" | "resumed";
}

export type MemberEvent = (MemberReport | MemberFault) & {
  readonly atMs: number;
  readonly member: string;
};

/**
 * One disturbance, from its start until the group is stable again. A `broker` step is a fault of
 * the cluster that can stall or move the coordinator. It may overlap with the steps of members.
 */
export interface Step {
  readonly kind: "calm" | "join" | "leave" | "crash" | "pause" | "resume" | "broker";
  /** The client libraries in the group. */
  readonly lineup: string;
  /** The member that the step targeted, if any. */
  readonly victim: string | null;
  readonly fromMs: number;
  readonly toMs: number;
}

/** An offset commit as stored in `__consumer_offsets`. */
export interface StoredCommit {
  readonly atMs: number;
  readonly partition: number;
  readonly offset: number;
}

export interface GroupHistory {
  /** The events in time order. */
  readonly events: readonly MemberEvent[];
  readonly steps: readonly Step[];
  /** The commits in log order. */
  readonly commits: readonly StoredCommit[];
  /** The end offset of each partition. All partitions start at offset 0. */
  readonly ends: readonly number[];
}

export const emptyHistory: GroupHistory = { events: [], steps: [], commits: [], ends: [] };
