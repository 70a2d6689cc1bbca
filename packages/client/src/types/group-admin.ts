import type { SordiniError } from "../errors.ts";
import type { StartPosition } from "./consumer.ts";
import type { TopicPartition } from "./topic.ts";

// Consumer groups as an administrator sees them; the calls are in `Admin`.

/** "consumer": the coordinator assigns (KIP-848), as for this SDK. "classic": a member does. */
export type GroupType = "classic" | "consumer";

/** A classic group that is not stable prepares or completes a rebalance; the other reconciles. */
export type GroupState =
  | "Empty"
  | "Stable"
  | "PreparingRebalance"
  | "CompletingRebalance"
  | "Reconciling";

/** A list that is absent or empty means all. */
export interface GroupFilter {
  readonly states?: readonly GroupState[] | undefined;
  readonly types?: readonly GroupType[] | undefined;
}

export interface GroupListing {
  readonly group: string;
  readonly type: GroupType;
  readonly state: GroupState;
  /** "consumer", "connect", ...; null for a group that only keeps offsets. */
  readonly protocolType: string | null;
}

export interface GroupDescription extends GroupListing {
  /** Null while a classic group is not stable. */
  readonly assignor: string | null;
  readonly members: readonly MemberDescription[];
}

export interface MemberDescription {
  readonly memberId: string;
  /** Of a static member (KIP-345). */
  readonly instanceId: string | null;
  readonly clientId: string;
  readonly host: string;
  /** Empty while a classic group rebalances, and for other protocol types than "consumer". */
  readonly assignment: readonly TopicPartition[];
  /** What it will have; differs from `assignment` only while the group is "Reconciling". */
  readonly targetAssignment: readonly TopicPartition[];
}

export interface GroupOffset extends TopicPartition {
  /** Of the next record that the group reads. */
  readonly offset: number;
  /** What the member committed with it. */
  readonly metadata: string;
}

export interface GroupLag extends GroupDescription {
  /** Those that are assigned or have a committed offset, in order of topic and number. */
  readonly partitions: readonly GroupPartitionLag[];
}

export interface GroupPartitionLag extends TopicPartition {
  /** Null: none is committed. */
  readonly offset: number | null;
  /** The high watermark; null when there is an `error`. */
  readonly endOffset: number | null;
  /** Offsets left to read, without those that retention has deleted. Null if either above is. */
  readonly lag: number | null;
  /** Null: it is assigned to nobody. */
  readonly memberId: string | null;
  /** Why the end is not known: the partition has no leader, for instance. */
  readonly error: SordiniError | null;
}

/**
 * A time after the last record means the end. A shift counts from the committed offset, and stops
 * at the start and the end of the log. An offset outside of the log is refused.
 */
export type ResetPosition = StartPosition | { readonly shiftBy: number };

/** One position for many partitions, or an offset for each, as `listGroupOffsets` gives them. */
export type GroupReset =
  | {
      readonly to: ResetPosition;
      /** A name means all its partitions. Default: the partitions with a committed offset. */
      readonly topics?: readonly (string | TopicPartition)[] | undefined;
    }
  | { readonly offsets: readonly (TopicPartition & { readonly offset: number })[] };

export interface ResetOffset extends TopicPartition {
  /** Null: none was committed. */
  readonly previousOffset: number | null;
  readonly offset: number;
  /** The high watermark. */
  readonly endOffset: number;
}
