import type { Timers } from "@sordini/base";
import type { FetchedPartition } from "../cluster/fetch-responses.ts";
import type { LeadersContext } from "../cluster/leader-calls.ts";
import { listOffsets, offsetKinds } from "../cluster/offsets.ts";
import type { SordiniError } from "../errors.ts";
import { isFatal } from "../retries/fatal-errors.ts";
import type { PartitionProgress } from "../types/consumer.ts";
import type { TopicPartition } from "../types/topic.ts";
import type { AssignedPartition } from "./assigned-partition.ts";

/** The methods of `Iteration` that the reporter calls. */
interface Iteration {
  find(partition: TopicPartition): AssignedPartition | undefined;
  withRequestContext<T>(send: (context: LeadersContext) => Promise<T>): Promise<T>;
  wake(): void;
  fail(reason: unknown): void;
}

export interface ProgressReporterOptions {
  readonly iteration: Iteration;
  readonly timers: Timers;
  readonly onProgress: (progress: PartitionProgress) => void;
}

interface PartitionState {
  /** The high watermark, or Infinity while it is unknown. */
  highWatermark: number;
  lastStableOffset: number;
  reported: PartitionProgress | null;
}

/**
 * Implements `IterationOptions.onProgress`. Every response carries the high watermark. A broker
 * delays its response while there are no new records, so the reporter looks up the end offset when
 * a partition is attached to a fetch loop.
 */
export class ProgressReporter {
  readonly #options: ProgressReporterOptions;
  readonly #states = new WeakMap<AssignedPartition, PartitionState>();
  readonly #changed = new Set<AssignedPartition>();
  /** The partitions whose end offset the next lookup requests. */
  readonly #unknown = new Set<AssignedPartition>();

  constructor(options: ProgressReporterOptions) {
    this.#options = options;
  }

  onAttached(partition: AssignedPartition): void {
    if (this.#stateOf(partition).highWatermark !== Infinity) return;
    if (this.#unknown.size === 0) this.#options.timers.soon(() => void this.#lookUp());
    this.#unknown.add(partition);
  }

  /** Records may be appended unnoticed from now on, so the partition is no longer at its end. */
  onDetached(partition: AssignedPartition): void {
    const state = this.#stateOf(partition);
    state.reported = null; // A partition that is resumed at its end is reported again.
    if (partition.nextOffset >= state.highWatermark) this.#setHighWatermark(partition, Infinity);
  }

  onFetched(partition: AssignedPartition, result: FetchedPartition): void {
    if (result.lastStableOffset < 0) return; // A new leader does not know its offsets yet.
    this.#stateOf(partition).lastStableOffset = result.lastStableOffset;
    this.#setHighWatermark(partition, result.highWatermark);
  }

  onMoved(partition: AssignedPartition): void {
    this.#changed.add(partition);
  }

  /** Reports at once that records were removed, before the partition moves past their offsets. */
  onCompacted(assigned: AssignedPartition, compactedEnd: number): void {
    const { topic, partition, position, leaderEpoch } = assigned;
    const state = this.#stateOf(assigned);
    const { lastStableOffset } = state;
    state.reported = { topic, partition, position, isAtEnd: false, lastStableOffset, leaderEpoch };
    this.#options.onProgress({ ...state.reported, compactedEnd });
  }

  /** Reports the changes. Call it only when the loop has received every batch that was taken. */
  report(): void {
    const { iteration, onProgress } = this.#options;
    for (const assigned of this.#changed) {
      this.#changed.delete(assigned);
      if (iteration.find(assigned) !== assigned) continue;
      const { topic, partition, position, leaderEpoch } = assigned;
      const state = this.#stateOf(assigned);
      const isAtEnd = position >= state.highWatermark;
      if (state.reported?.position === position && state.reported.isAtEnd === isAtEnd) continue;
      const { lastStableOffset } = state;
      state.reported = { topic, partition, position, isAtEnd, lastStableOffset, leaderEpoch };
      try {
        onProgress(state.reported);
      } catch (error) {
        return iteration.fail(error);
      }
    }
  }

  #setHighWatermark(partition: AssignedPartition, highWatermark: number): void {
    this.#stateOf(partition).highWatermark = highWatermark;
    this.#changed.add(partition);
    this.#options.iteration.wake();
  }

  async #lookUp(): Promise<void> {
    const { iteration } = this.#options;
    const queries = [...this.#unknown].map((assigned) => {
      const { topic, partition, assignmentId } = assigned;
      const query = { topic, partition, timestampMs: offsetKinds.latest, readsUncommitted: true };
      return { assigned, assignmentId, query };
    });
    this.#unknown.clear();
    try {
      const ends = await iteration.withRequestContext((context) =>
        listOffsets(
          context,
          queries.map(({ query }) => query),
          (_, error) => ignoreUnlessFatal(error),
        ),
      );
      for (const [index, { assigned, assignmentId }] of queries.entries()) {
        const isKnown = this.#stateOf(assigned).highWatermark !== Infinity;
        if (isKnown || assigned.assignmentId !== assignmentId) continue;
        const end = ends[index];
        if (end) this.#setHighWatermark(assigned, end.offset);
        else this.onAttached(assigned);
      }
    } catch (error) {
      iteration.fail(error);
    }
  }

  #stateOf(partition: AssignedPartition): PartitionState {
    const state = this.#states.get(partition) ?? {
      highWatermark: Infinity,
      lastStableOffset: 0,
      reported: null,
    };
    this.#states.set(partition, state);
    return state;
  }
}

function ignoreUnlessFatal(error: SordiniError): null {
  if (!isFatal(error)) return null;
  throw error;
}
