import type { GroupState, GroupType } from "@sordini/model";
import type { GroupProblem } from "@sordini/model/group-progress";
import type { SordiniError } from "../errors.ts";
import type { StartPosition } from "./consumer.ts";
import type { TopicPartition } from "./topic.ts";

export type { GroupState, GroupType } from "@sordini/model";

// The types for the consumer group methods of `Admin`.

/** A filter for `listGroups`. A missing or empty list matches everything. */
export interface GroupFilter {
  readonly states?: readonly GroupState[] | undefined;
  readonly types?: readonly GroupType[] | undefined;
}

/** A result of `listGroups`. */
export interface GroupListing {
  readonly group: string;
  readonly type: GroupType;
  readonly state: GroupState;
  /** For example "consumer" or "connect". Null for a group that only stores offsets. */
  readonly protocolType: string | null;
}

/** A result of `describeGroups`. */
export interface GroupDescription extends GroupListing {
  /** The name of the assignor. Null while a classic group is not stable. */
  readonly assignor: string | null;
  readonly members: readonly MemberDescription[];
  /** The address of the broker that coordinates the group. */
  readonly coordinator: { readonly host: string; readonly port: number };
  /** The group epoch, which grows when the members or their topics change. Null if "classic". */
  readonly epoch: number | null;
  /** The group epoch for which the target assignment was computed. Null if "classic". */
  readonly assignmentEpoch: number | null;
}

/** One member of a group. */
export interface MemberDescription {
  readonly memberId: string;
  /** The instance id of a static member (KIP-345), and otherwise null. */
  readonly instanceId: string | null;
  readonly clientId: string;
  readonly host: string;
  /**
   * The member's partitions. Empty while a classic group is rebalancing, or if the group's
   * `protocolType` is not "consumer".
   */
  readonly assignment: readonly TopicPartition[];
  /**
   * The partitions that the member will own. They differ from `assignment` only while the group is
   * "Reconciling".
   */
  readonly targetAssignment: readonly TopicPartition[];
  /** The assignment epoch that the member has reached. Null in a classic group. */
  readonly epoch: number | null;
  /** The member's protocol. A "consumer" group can have "classic" members during a migration. */
  readonly type: GroupType;
}

/** A result of `listGroupOffsets`. */
export interface GroupOffset extends TopicPartition {
  /** The offset of the next record that the group will read. */
  readonly offset: number;
  /** The metadata that was committed with the offset. */
  readonly metadata: string;
}

/** A result of `describeGroupLag`. */
export interface GroupLag extends GroupDescription {
  /** The partitions that are assigned or have a committed offset, in sorted order. */
  readonly partitions: readonly GroupPartitionLag[];
  /**
   * What keeps the group from finishing the records of its topics, the most urgent problem first.
   * @internal
   */
  readonly problems: readonly GroupProblem[];
}

/** A group's progress in one partition. */
export interface GroupPartitionLag extends TopicPartition {
  /** The committed offset, or null if there is none. */
  readonly offset: number | null;
  /** The leader epoch that was committed with the offset (KIP-320), or null if there is none. */
  readonly leaderEpoch: number | null;
  /** The high watermark, or null if `error` is set. */
  readonly endOffset: number | null;
  /** The offsets left to read, excluding deleted ones. Null if `offset` or `endOffset` is null. */
  readonly lag: number | null;
  /**
   * The age of the oldest record that is left to read, by its timestamp. It is 0 if only
   * transaction markers or aborted records are left, and null if it is unknown. Without a commit,
   * it is the age of the first record of a partition that a member reads.
   */
  readonly lagMs: number | null;
  /** @internal True if there is a lag, but only of transaction markers or aborted records. */
  readonly hasNoRecords?: boolean;
  /**
   * The time since the offset was committed, or null if that is unknown or there is no offset. A
   * commit that only records the retries of a waiting key does not count.
   */
  readonly commitAgeMs: number | null;
  /**
   * With `orderBy: "key"`, the offset up to which the group has read past unfinished records.
   * Absent if the commit does not say.
   */
  readonly frontier?: number;
  /** With `frontier`, how many keys wait for a retry or a slow handler, or are catching up. */
  readonly waitingKeys?: number;
  /** The member that owns the partition, or null if it is unassigned. */
  readonly memberId: string | null;
  /** Why the end offset is unknown, for example because the partition has no leader. */
  readonly error: SordiniError | null;
}

/**
 * The target of an offset reset. A time after the last record means the end of the log. `shiftBy`
 * is relative to the committed offset and is clamped to the log. An explicit offset outside the log
 * is rejected.
 */
export type ResetPosition = StartPosition | { readonly shiftBy: number };

/** Either one position for many partitions, or an explicit offset for each partition. */
export type GroupReset =
  | {
      readonly to: ResetPosition;
      /** A topic name means all partitions. Default: the partitions with a committed offset. */
      readonly topics?: readonly (string | TopicPartition)[] | undefined;
    }
  | { readonly offsets: readonly GivenOffset[] };

/** The new offset of one partition in a `GroupReset`. */
export interface GivenOffset extends TopicPartition {
  readonly offset: number;
  /**
   * The offset that the group must still have, or null for none. Otherwise the reset rejects with
   * `INVALID_REQUEST` and changes nothing. To carry out a dry run, pass its `previousOffset`.
   */
  readonly expectedOffset?: number | null | undefined;
}

/** A result of `resetGroupOffsets`. */
export interface ResetOffset extends TopicPartition {
  /** The committed offset before the reset, or null if there was none. */
  readonly previousOffset: number | null;
  /** The `frontier` before the reset, if any. Finished records from `offset` up to it repeat. */
  readonly previousFrontier?: number;
  /** The committed offset after the reset. */
  readonly offset: number;
  /** The log start offset. If `previousOffset` is lower, the records between them were deleted. */
  readonly startOffset: number;
  /** The high watermark. */
  readonly endOffset: number;
}
