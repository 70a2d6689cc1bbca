// Decides which redriven copies a reader passes over (docs/design/sdk.md#redriven-copies).

import { MalformedError, type Millis, utf8Encode } from "@sordini/base";
import {
  type CopyReader,
  copyReaderOption,
  foreignOriginalOf,
  type Recipient,
  redriveMarkHeader,
} from "@sordini/model";
import { type BatchHeader, iterateRecords, type RecordView } from "@sordini/records";
import { readBatches } from "../cluster/read-batches.ts";
import type { LeadersContext } from "../cluster/leader-calls.ts";
import { partitionName } from "../cluster/topic-partitions.ts";
import { SordiniError } from "../errors.ts";
import type { ConsumerSettings } from "../options/options.ts";
import { retryCall } from "../retries/backoff.ts";
import { abortable } from "../retries/waiting.ts";
import type { ConsumerOptions } from "../types/consumer.ts";
import type { TopicPartition } from "../types/topic.ts";
import { Originals } from "./originals.ts";

const markName = utf8Encode(redriveMarkHeader);
/** Stepping from one record to the next is faster than searching through more bytes than this. */
const searchedRecordBytesMax = 512;
/** For how long a partition's copies are delivered unchecked after a read of originals failed. */
const uncheckedForMs = 60_000;

/** A record whose mark says that it is a copy for another group. The mark may be forged. */
export interface MarkedCopy {
  readonly view: RecordView;
  readonly originalOffset: number;
}

/** The partition that holds a batch of redriven copies, and that batch's leader epoch. */
interface CopiesSource extends TopicPartition {
  readonly topicId: string | undefined;
  readonly leaderEpoch: number;
}

/** Returns null for a consumer that gets every copy, as one without a group does. */
export function copyReaderOf(
  options: ConsumerOptions & { readonly [copyReaderOption]?: CopyReader | null },
): CopyReader | null {
  const { group, [copyReaderOption]: chosen } = options;
  if (chosen !== undefined) return chosen;
  return group === undefined ? null : { group };
}

/** Returns null unless the record is marked as a copy for another group. */
export function markedCopyOf(
  view: RecordView,
  { topic, partition }: TopicPartition,
  reader: Recipient,
): MarkedCopy | null {
  const mark = view.firstHeaderIfNamed(markName);
  if (mark === null) return null;
  const { offset, key, value } = view;
  const originalOffset = foreignOriginalOf(mark, { topic, partition, offset, key, value }, reader);
  return originalOffset === null ? null : { view, originalOffset };
}

/** Returns the marked copies of a batch. It parses small records only if the name occurs. */
export function markedCopiesIn(
  batch: { topicPartition: TopicPartition; header: BatchHeader; recordBytes: Uint8Array },
  reader: Recipient,
): MarkedCopy[] {
  const { topicPartition, header, recordBytes } = batch;
  const copies: MarkedCopy[] = [];
  const { buffer, byteOffset, length } = recordBytes;
  const isSearched = length < header.recordCount * searchedRecordBytesMax;
  if (isSearched && Buffer.from(buffer, byteOffset, length).indexOf(markName) < 0) return copies;
  try {
    for (const view of iterateRecords(recordBytes, header)) {
      const copy = markedCopyOf(view, topicPartition, reader);
      if (copy !== null) copies.push(copy);
    }
  } catch (error) {
    // The application gets this error when it reaches the corrupt record.
    if (!(error instanceof MalformedError)) throw error;
  }
  return copies;
}

/** Compares the marked copies that one consumer or worker has fetched with their originals. */
export class CopyChecker {
  readonly #context: LeadersContext;
  readonly #originals: Originals;
  /** By partition, the time until which no read is tried, so that an outage delays only once. */
  readonly #uncheckedUntilMs = new Map<string, Millis>();

  constructor(
    context: LeadersContext,
    settings: Pick<ConsumerSettings, "isolation" | "maxDecompressedBytes">,
  ) {
    const { isolation, maxDecompressedBytes } = settings;
    this.#context = context;
    this.#originals = new Originals(
      (positions, options) => readBatches(context, positions, { ...options, isolation }),
      maxDecompressedBytes,
    );
  }

  /**
   * Returns the offsets of the copies that equal their originals, which the reader passes over. It
   * waits out a change of leader, but a copy whose original stays unreadable is delivered.
   */
  async findRepeats(
    source: CopiesSource,
    copies: readonly MarkedCopy[],
    signal: AbortSignal,
  ): Promise<ReadonlySet<number>> {
    const { runtime, brokers } = this.#context;
    const { topic, partition } = source;
    const repeats = new Set<number>();
    const name = partitionName(source);
    if (runtime.clock.monotonicMs() < (this.#uncheckedUntilMs.get(name) ?? -Infinity)) {
      return repeats;
    }
    // A recreated topic has a new id, and a truncated log continues in a new leader epoch.
    const logVersion = `${source.topicId} ${source.leaderEpoch}`;
    const sorted = copies.toSorted((a, b) => a.originalOffset - b.originalOffset);
    const compare = async (): Promise<void> => {
      for (const { view, originalOffset: offset } of sorted) {
        signal.throwIfAborted();
        const position = { topic, partition, offset, logVersion };
        if (await this.#originals.equals(position, view)) repeats.add(view.offset);
      }
    };
    try {
      const policy = { timeoutMs: brokers.requestTimeoutMs };
      await retryCall({ runtime, signal }, policy, () => abortable(compare(), signal));
    } catch (err) {
      if (signal.aborted || !(err instanceof SordiniError)) throw err;
      this.#uncheckedUntilMs.set(name, runtime.clock.monotonicMs() + uncheckedForMs);
      const message = "Could not read the originals of redriven copies, so those are delivered";
      runtime.log?.warn({ topic, partition, err }, message);
    }
    return repeats;
  }
}
