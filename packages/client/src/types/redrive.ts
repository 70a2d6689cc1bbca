import type { ConsumedRecord } from "./consumer.ts";

/** Options for `planRedrive`: which dead letters to send back, and where. */
export interface RedriveSource {
  /** The dead-letter topic. */
  readonly topic: string;
  /**
   * Sends every dead letter to this topic, for all of its groups, even if it is compacted. Default:
   * the topic that its headers name.
   */
  readonly to?: string | undefined;
  /** Lets every group get the copies. By default, each is for the group that has failed it. */
  readonly allGroups?: boolean | undefined;
  /**
   * What happens to a letter whose copy cannot be limited to one group, because it names none, or
   * because its original differs, is gone or may not be read. `"allGroups"` lets every group get
   * it, and `"skip"` skips it for good. By default, the redrive stops there. A letter that lacks
   * its record, and cannot get it from the original topic, can only be skipped. With `to`, no other
   * letter is unmatched.
   */
  readonly unmatched?: "allGroups" | "skip" | undefined;
  /** Skips the dead letters whose headers name one of these topics. No later call sends them. */
  readonly skippedTopics?: readonly string[] | undefined;
  /** The maximum size of a batch after decompression. Default: 128 MiB. */
  readonly maxDecompressedBytes?: number | undefined;
  /**
   * Called and awaited before each dead letter is examined. If it throws, the call fails.
   * @internal
   */
  readonly onRecord?: ((letter: ConsumedRecord) => unknown) | undefined;
  /** Aborting this signal makes the call reject with `signal.reason`. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Aborting this signal makes the call finish early, and resolve with `isComplete: false`.
   * @internal
   */
  readonly until?: AbortSignal | undefined;
}

/** Options for `redrive`. */
export interface RedriveOptions extends RedriveSource {
  /**
   * The only topics to which dead letters may go. Any producer to the dead-letter topic
   * chooses the headers, so pass the destinations of a plan that you have checked. The redrive
   * fails at a dead letter for any other topic. It is required unless `to` is set.
   */
  readonly allowedTopics?: readonly string[] | undefined;
}

/** What a redrive has sent, or would send. */
export interface RedriveSummary {
  /** The id of the consumer group that stores the progress, and of the transactional producer. */
  readonly group: string;
  /** The number of dead letters for each topic, sorted by topic. */
  readonly destinations: readonly { readonly topic: string; readonly count: number }[];
  /** How many of those are only for the group that has failed them. The rest are for all groups. */
  readonly groups: readonly {
    readonly group: string;
    readonly topic: string;
    readonly count: number;
  }[];
  /** The number of records that name no origin, an internal topic or one of `skippedTopics`. */
  readonly skipped: number;
  /** The number of unmatched letters. `destinations` includes them unless they are skipped. */
  readonly unmatched: number;
  /** @internal False if `until` ended the call, so that more dead letters may be left. */
  readonly isComplete: boolean;
}
