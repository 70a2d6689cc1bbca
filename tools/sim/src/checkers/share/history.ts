// What the members of one share group did in one partition, and what the logs really contain.

import type { Millis, Offset } from "@sordini/base";

export const jobsTopic = "share-jobs";
export const jobPartitions = [0, 1];

/** Returns true for the topic that share groups consume, and for their dead-letter topics. */
export function isShareTopic(name: string): boolean {
  return name.startsWith("share-");
}

export interface GroupRules {
  readonly readsCommitted: boolean;
  readonly deliveryCountLimit: number;
  readonly hasDeadLetters: boolean;
}

export interface Delivery {
  readonly offset: Offset;
  /** Null if the offset was acquired, but the response had no record for it. */
  readonly value: string | null;
  /** When the fetch was sent. */
  readonly sentAtMs: Millis;
  readonly receivedAtMs: Millis;
  /** True if the group was paused from before the fetch until after its response. */
  readonly isDuringPause?: boolean;
  /** The committed state epoch when the response arrived. Each load of the state changes it. */
  readonly stateEpoch: number;
  /** The worst clock fault so far. Brokers can detect one wrong clock, but not drift or several. */
  readonly clockFault: "none" | "detectable" | "undetectable";
  /** The fastest that a drifting clock runs, relative to true time. */
  readonly clockRateMax: number;
}

export interface SentAcknowledgement {
  readonly offset: Offset;
  readonly type: "accept" | "release" | "reject" | "renew" | "gap";
  /** The least time for which a released record must wait. */
  readonly delayMs: Millis;
  readonly sentAtMs: Millis;
  /** The committed state epoch when the request was sent. */
  readonly stateEpoch: number;
  /** A number is the time at which the confirmation arrived. */
  outcome: Millis | "unknown" | "refused";
}

export interface ShareHistory {
  readonly name: string;
  readonly rules: GroupRules;
  readonly deliveries: Delivery[];
  readonly acknowledgements: SentAcknowledgement[];
  /** Each fetch without a response may have used up one delivery of any record. */
  unansweredFetches: number;
}

export interface LoggedJob {
  readonly value: string;
  /** False if its transaction is open or was aborted. */
  readonly isCommitted: boolean;
  /** True if the topic is compacted, and a later committed record has the same key. */
  readonly isSuperseded: boolean;
}

export interface ShareTruth {
  /** Every record that was ever below the high watermark. */
  readonly jobs: ReadonlyMap<Offset, LoggedJob>;
  /** Earlier records were deleted by retention, or precede the group's initial offset. */
  readonly firstOffset: Offset;
  readonly deadLetters: readonly { readonly offset: Offset; readonly value: string }[];
}
