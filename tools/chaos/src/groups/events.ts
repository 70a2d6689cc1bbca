// The history of one consumer group on one topic. Times are milliseconds since 1970, the one clock
// that members in several processes and languages share with the brokers.

/** What a member's process prints, one JSON object a line, before it acts on it. */
export type MemberReport =
  /** `epoch` is the generation of a classic group, or the member epoch (KIP-848). */
  | { readonly kind: "assigned"; readonly partitions: readonly number[]; readonly epoch: number }
  /** It has stopped reading these partitions: they were revoked, or lost. */
  | { readonly kind: "released"; readonly partitions: readonly number[] }
  | { readonly kind: "processed"; readonly partition: number; readonly offsets: readonly number[] }
  /** The coordinator has told it that this offset is committed. */
  | { readonly kind: "committed"; readonly partition: number; readonly offset: number }
  /** An error that its library expects programs to live with. */
  | { readonly kind: "error"; readonly message: string };

/** What the run does to a member. */
export interface MemberFault {
  readonly kind: "killed" | "paused" | "resumed";
}

export type MemberEvent = (MemberReport | MemberFault) & {
  readonly atMs: number;
  readonly member: string;
};

/** One disturbance, from its start until the group is stable again. */
export interface Step {
  readonly kind: "calm" | "join" | "leave" | "crash" | "pause" | "resume" | "broker";
  /** The client libraries in the group. */
  readonly lineup: string;
  /** The member to which it was done, if any. */
  readonly victim: string | null;
  readonly fromMs: number;
  readonly toMs: number;
}

/** An offset commit as it stands in `__consumer_offsets`. */
export interface StoredCommit {
  readonly atMs: number;
  readonly partition: number;
  readonly offset: number;
}

export interface GroupHistory {
  /** In order of time. */
  readonly events: readonly MemberEvent[];
  readonly steps: readonly Step[];
  /** In the order of the log. */
  readonly commits: readonly StoredCommit[];
  /** The end offset of each partition; all begin at 0. */
  readonly ends: readonly number[];
}

export const emptyHistory: GroupHistory = { events: [], steps: [], commits: [], ends: [] };
