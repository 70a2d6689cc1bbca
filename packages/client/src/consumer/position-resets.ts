import type { FetchedPartition } from "../cluster/fetch-responses.ts";
import { SordiniError } from "../errors.ts";
import { isFatal } from "../retries/fatal-errors.ts";
import { type ConsumerSettings, outOfRangePolicyOf } from "../options/options.ts";
import type { StartPosition } from "../types/consumer.ts";
import type { ClientLogger } from "../types/diagnostics.ts";
import type { TopicPartition } from "../types/topic.ts";
import type { AssignedPartition } from "./assigned-partition.ts";
import type { WarnOfMove } from "./move-warnings.ts";
import type { ResolvedOffset } from "./start.ts";

/** The part of `Iteration` that moves partitions. */
interface Iteration {
  readonly isOver: boolean;
  offsetOf(position: TopicPartition & { readonly from: StartPosition }): Promise<ResolvedOffset>;
  moveTo(partition: AssignedPartition, offset: number, leaderEpoch?: number): void;
  putBack(partition: AssignedPartition, offset: number): void;
  fail(reason: unknown): void;
}

export interface PositionResetsOptions {
  readonly iteration: Iteration;
  readonly settings: ConsumerSettings;
  readonly log: ClientLogger | undefined;
  readonly warn: WarnOfMove;
  /** Returns the offset of the first record that the application has not finished. */
  readonly firstUnfinished: (partition: AssignedPartition) => number;
  /** Called after each move. */
  readonly onReset: (partition: AssignedPartition) => void;
  /** Fetches the partition again from where it is. */
  readonly refetch: (partition: AssignedPartition) => void;
  /** Called after a partition has moved back because of a truncation. */
  readonly onRewound: (partition: AssignedPartition) => void;
}

/** Moves the positions that are no longer in the leader's log, and warns of each move. */
export class PositionResets {
  readonly #options: PositionResetsOptions;

  constructor(options: PositionResetsOptions) {
    this.#options = options;
  }

  /** Continues where the leader's log and the consumed records last agree (KIP-320). */
  onDiverged(assigned: AssignedPartition, result: FetchedPartition): void {
    const { iteration, settings, log, warn, firstUnfinished, onRewound, onReset } = this.#options;
    const { divergingEpoch, highWatermark, logStartOffset } = result;
    const { epoch, endOffset: end } = divergingEpoch;
    const { topic, partition, position } = assigned;
    const { endOffset, isUpperBound } = assigned.noteDivergence({ epoch, end }, logStartOffset);
    if (settings.stopAtEnd) {
      assigned.endOffset = Math.min(assigned.endOffset, Math.max(endOffset, highWatermark));
    }
    // An epoch in which nothing was written ends at the position, and its loss is harmless.
    if (isUpperBound && endOffset !== position) {
      log?.warn(
        { topic, partition, position },
        "The log lacks the epoch of a stored offset; earlier records may have been replaced",
      );
    }
    if (endOffset >= position) return iteration.putBack(assigned, position);
    if (isUpperBound) {
      const message = `Records of ${topic}-${partition} before offset ${position} were replaced`;
      const error = new SordiniError("OFFSET_OUT_OF_RANGE", message, assigned);
      return void this.onOutOfRange(assigned, error, endOffset);
    }
    // The move discards delivered records that are unfinished, including those that still exist.
    const offset = Math.min(endOffset, firstUnfinished(assigned));
    warn(assigned, { cause: "truncated", position, offset });
    iteration.moveTo(assigned, offset);
    onRewound(assigned);
    onReset(assigned);
  }

  /** Applies `outOfRange`. After a truncation, "latest" means `truncatedAt`, to skip no more. */
  async onOutOfRange(assigned: AssignedPartition, error: SordiniError, truncatedAt?: number) {
    const { iteration, settings, warn, firstUnfinished, refetch, onReset } = this.#options;
    const { version, topic, partition, isAtStart } = assigned;
    try {
      const option = isAtStart ? "earliest" : settings.outOfRange;
      const outOfRange = outOfRangePolicyOf(option, assigned);
      if (outOfRange === "error") throw error;
      const from = outOfRange === "latest" ? (truncatedAt ?? outOfRange) : outOfRange;
      const { offset, leaderEpoch } = await iteration.offsetOf({ topic, partition, from });
      // A seek during the lookup takes precedence.
      if (assigned.version !== version || iteration.isOver) return;
      const { position } = assigned;
      if (offset > position) {
        // The move also drops the records that wait for a handler or a retry.
        warn(assigned, { cause: "deleted", position: firstUnfinished(assigned), offset });
      } else {
        const cause = truncatedAt === undefined ? "beyondEnd" : "truncated";
        warn(assigned, { cause, position, offset });
      }
      iteration.moveTo(assigned, offset, leaderEpoch);
      onReset(assigned);
    } catch (failure) {
      // Ignore the failure if a seek or a recreated topic made the lookup obsolete.
      if (assigned.version !== version) return;
      // After a lookup has timed out, the next fetch is out of range again and starts another.
      if (isFatal(failure)) iteration.fail(failure);
      else refetch(assigned);
    }
  }
}
