import type { Millis } from "@sordini/base";

/** The broker's group settings. */
export interface GroupSettings {
  readonly sessionTimeoutMsMin: Millis;
  readonly sessionTimeoutMsMax: Millis;
  readonly initialRebalanceDelayMs: Millis;
  /** The most members that a classic group may have. */
  readonly groupSizeMax: number;
  /** The session timeout in consumer groups, whose members cannot choose their own. */
  readonly consumerSessionTimeoutMs: Millis;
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
  readonly offsetsRetentionCheckIntervalMs: Millis;
  /** The longest metadata that a client may store with an offset, in characters. */
  readonly offsetMetadataLengthMax: number;
}
