/** Every reason for which a node keeps data that it does not serve. */
export const quarantineKinds = [
  "committed-records",
  "unconfirmed-records",
  "stray-log",
  "corrupt-log",
  "unfinished-repair",
  "removed-replica",
  "committed-metadata",
  "unconfirmed-metadata",
  "corrupt-metadata",
  "recovery-backup",
] as const;

/** Why data is in quarantine, such as `stray-log`. The runbook explains each kind. */
export type QuarantineKind = (typeof quarantineKinds)[number];

/** A file or directory that a node keeps, because it may be the only copy of some data. */
export interface QuarantinedItem {
  readonly kind: QuarantineKind;
  /** The path on the node. It also identifies the item for a removal. */
  readonly path: string;
  readonly sizeBytes: number;
  /** The topic's name. It is null for metadata, and if the cluster does not know the topic. */
  readonly topic: string | null;
  /** Null for metadata. */
  readonly topicId: string | null;
  /** Null for metadata. */
  readonly partition: number | null;
  /** True if ordinary operation leaves such items and limits them, so that health ignores it. */
  readonly routine: boolean;
}

/** The quarantine of one node. */
export interface QuarantineListing {
  /** The largest items come first. */
  readonly items: readonly QuarantinedItem[];
  /** The items that are not listed: there are too many, or you may not describe their topics. */
  readonly omittedCount: number;
}
