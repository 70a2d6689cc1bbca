import {
  Backoff,
  isFailure,
  type Millis,
  type Offset,
  type RateLimitedLogger,
  type Rng,
  type Timers,
  withEqualJitter,
} from "@sordini/base";
import {
  type ClusterClock,
  type ClusterView,
  type Components,
  type LeaderReplica,
  slowRetryMs,
  sweepIntervalMs,
} from "@sordini/broker/feature";
import type { ProducerIdentity } from "@sordini/model";
import type { PartitionLeaders } from "../queue-ports.ts";
import type { ShareWindow } from "../window/share-window.ts";
import { ChunkReader, type ChunkReaderOptions } from "./chunk-reader.ts";
import type { DeadLetterTopicOptions } from "./dead-letter-topic.ts";
import { writeDeadLetters } from "./dead-letters.ts";
import type { StateWriter } from "./state-writer.ts";

const writeBackoff = {
  firstMs: slowRetryMs / 4,
  growth: 2,
  maxMs: sweepIntervalMs,
  jitter: withEqualJitter,
};

/** The services of a broker that the writing of dead letters uses. */
export interface DeadLetterHost extends ChunkReaderOptions, DeadLetterTopicOptions {
  readonly view: ClusterView;
  readonly clock: ClusterClock;
  readonly timers: Timers;
  readonly rng: Rng;
  readonly warnings: RateLimitedLogger;
  readonly leaders: PartitionLeaders;
  readonly producerIds: Pick<Components["producerIds"], "init">;
}

export interface DeadLetterWriterOptions {
  readonly groupId: string;
  readonly leader: LeaderReplica;
  readonly isClosed: () => boolean;
  /** Called after the window has finished records, of which `lostCount` had left the log. */
  readonly onFinished: (lostCount: number) => void;
}

/** Writes the pending dead letters of one share partition in the background, and retries them. */
export class DeadLetterWriter {
  readonly #host: DeadLetterHost;
  readonly #options: DeadLetterWriterOptions;
  #isWriting = false;
  #failingSinceMs: Millis | null = null;
  /** The producer of the last batch of dead letters. All batches of this writer share its id. */
  #producer: ProducerIdentity | null = null;

  constructor(host: DeadLetterHost, options: DeadLetterWriterOptions) {
    this.#host = host;
    this.#options = options;
  }

  /** For how long every attempt has failed, or 0. */
  get failingMs(): Millis {
    const now = this.#host.clock.monotonicMs();
    return now - (this.#failingSinceMs ?? now);
  }

  /** Starts to write if the window has pending dead letters, unless it is writing already. */
  startIfOwed(window: ShareWindow, writer: StateWriter): void {
    if (owesLetters(window) && !this.#isWriting) void this.#write(window, writer);
  }

  /**
   * Writes dead letters until none is pending. It stores a record's failure first, then appends the
   * dead letter, and only then finishes the record, so that a crash cannot lose the dead letter.
   */
  async #write(window: ShareWindow, writer: StateWriter): Promise<void> {
    const { groupId, leader, isClosed } = this.#options;
    const onFinished = (offsets: readonly Offset[], lostCount: number): void => {
      for (const from of offsets) window.onDeadLettered({ from, to: from + 1 });
      window.countAsExpired(lostCount);
      this.#options.onFinished(lostCount);
    };
    const options = {
      ...this.#host,
      groupId,
      leader,
      onFinished,
      window,
      chunkReader: new ChunkReader(leader, this.#host),
      commit: () => writer.flush(),
      nextProducer: async () => {
        const next = await this.#host.producerIds.init(this.#producer);
        if (!isFailure(next)) this.#producer = next;
        return next;
      },
      isClosed,
    };
    const backoff = new Backoff(this.#host);
    this.#isWriting = true;
    while (owesLetters(window)) {
      const ranges = window.pendingDeadLetters();
      if ((await writer.flush()) !== null) return;
      const problem = await writeDeadLetters(ranges, options);
      if (problem === null) this.#failingSinceMs = null;
      if (problem === null || isClosed()) continue;
      this.#failingSinceMs ??= this.#host.clock.monotonicMs();
      this.#host.warnings.report("deadLetters", {
        logMessage: "A share group's dead letters cannot be written, and will be retried",
        fields: { group: groupId, partition: leader.name, reason: problem.message },
      });
      await backoff.pause(writeBackoff);
    }
    this.#isWriting = false;
    this.#failingSinceMs = null;
    void writer.flush();
  }
}

function owesLetters({ counts, jobs }: ShareWindow): boolean {
  return counts.deadLettering > 0 || jobs.letterIntent !== null;
}
