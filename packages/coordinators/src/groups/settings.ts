import type { Millis } from "@sordini/base";
import type { RecordRetention } from "./offsets/offset-retention.ts";

/** The broker's group settings. */
export interface GroupSettings {
  readonly sessionTimeoutMsMin: Millis;
  readonly sessionTimeoutMsMax: Millis;
  readonly initialRebalanceDelayMs: Millis;
  /** The most members that a classic group may have. */
  readonly groupSizeMax: number;
  /** The session timeout in consumer groups, whose members cannot choose their own. */
  readonly consumerSessionTimeoutMs: Millis;
  /** Replaces it for a copartitioned member's first heartbeat at a new coordinator. */
  readonly takeOverSessionMs: Millis;
  readonly consumerHeartbeatIntervalMs: Millis;
  /** The most members that a consumer group may have. */
  readonly consumerGroupSizeMax: number;
  readonly shareSessionTimeoutMs: Millis;
  readonly shareHeartbeatIntervalMs: Millis;
  /** The most members that a share group may have. */
  readonly shareGroupSizeMax: number;
  /** The assignor of a consumer group whose members request none. */
  readonly defaultAssignor: string;
  /** How long the offsets of a group are kept after its last member has left. */
  readonly offsetsRetentionMs: Millis;
  /**
   * Null if `offsets.retention.minutes` is set. Otherwise offsets outlast their topic's records,
   * and `offsetsRetentionMs` applies only when memory is short.
   */
  readonly recordRetentionOf: ((topic: string) => RecordRetention) | null;
  readonly offsetsRetentionCheckIntervalMs: Millis;
  /** The longest metadata that a client may store with an offset, in characters. */
  readonly offsetMetadataLengthMax: number;
}
