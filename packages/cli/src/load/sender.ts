// A load is sent in chunks, and a chunk starts only when the one before it is acknowledged. So a
// failure leaves at most one chunk in doubt. To resume, the sender reads what the topic has
// received since that chunk started, and leaves out the records that it finds there.
import { hash } from "node:crypto";
import type { Bytes, ClientApi, OutgoingRecord, Producer } from "@sordini/client";
import { Exit, messageOf, UserError } from "../errors.ts";
import type { ByteSink } from "../output/byte-sink.ts";
import type { ResumePoint } from "./options.ts";
import { lengthOf } from "./topic-rules.ts";

const chunkRecordsMax = 10_000;
const chunkLengthMax = 8 * 1024 * 1024;

export interface Destination {
  readonly client: ClientApi;
  readonly producer: Producer;
  readonly topic: string;
  readonly isCompacted: boolean;
  /** Receives the partition and offset of each record, or is null. */
  readonly output: ByteSink | null;
  readonly stop: AbortSignal;
}

/** Sends records, and knows at every moment from where the load could be resumed. */
export class ChunkSender {
  /** The number of records that this run has sent, and their size. */
  sent = 0;
  sentBytes = 0;
  readonly #destination: Destination;
  /** The end of each partition before the current chunk. */
  #offsets: readonly number[];
  #output: ByteSink | null;
  #stored: number;
  #isInDoubt: boolean;
  #toSkip: number;
  readonly #chunks: OutgoingRecord[][] = [];
  #open: OutgoingRecord[] = [];
  #openLength = 0;

  /** `ends` has the end offset of each partition. */
  constructor(destination: Destination, ends: readonly number[], resume: ResumePoint | undefined) {
    this.#destination = destination;
    this.#output = destination.output;
    const earlier = resume?.offsets ?? null;
    // A partition that was added since then is searched from its start.
    this.#offsets = ends.map((end, partition) =>
      earlier === null ? end : (earlier[partition] ?? 0),
    );
    this.#stored = resume?.count ?? 0;
    this.#toSkip = this.#stored;
    this.#isInDoubt = earlier !== null;
  }

  get resumePoint(): ResumePoint {
    return { count: this.#stored, offsets: this.#isInDoubt ? this.#offsets : null };
  }

  /** The limits of a chunk depend only on its records, so a resumed load forms the same chunk. */
  add(record: OutgoingRecord): void {
    if (this.#toSkip-- > 0) return;
    this.#open.push(record);
    // Counting the bytes also flattens a concatenated value, which eases garbage collection.
    this.#openLength += Math.max(lengthOf(record), Buffer.byteLength(record.value ?? ""));
    if (this.#open.length === chunkRecordsMax || this.#openLength >= chunkLengthMax) this.#close();
  }

  /** Sends the chunks that are full, or all records if `isLast` is set. */
  async send({ isLast }: { readonly isLast: boolean }): Promise<void> {
    if (isLast && this.#open.length > 0) this.#close();
    const { producer, topic, stop } = this.#destination;
    for (const chunk of this.#chunks.splice(0)) {
      stop.throwIfAborted();
      // The offsets advance only with the chunk, because a second failure needs the same search.
      const ends = [...this.#offsets];
      const records = this.#isInDoubt ? await this.#withoutStored(chunk, ends) : chunk;
      this.#isInDoubt = true;
      const positions = await producer.sendMany(topic, records);
      for (const { partition, offset } of positions) {
        ends[partition] = Math.max(ends[partition] ?? 0, offset + 1);
        this.#output?.text(`${partition} ${offset}\n`);
      }
      this.#offsets = Array.from(ends, (end) => end ?? 0);
      this.#isInDoubt = false;
      this.#stored += chunk.length;
      this.sent += records.length;
      for (const { value } of records) this.sentBytes += Buffer.byteLength(value ?? "");
      await this.#output?.flush().catch((error: unknown) => {
        // If the reader closed the pipe, as `head` does, the load continues without printing.
        if (!(error instanceof Exit)) throw error;
        this.#output = null;
      });
    }
  }

  #close(): void {
    this.#chunks.push(this.#open);
    this.#open = [];
    this.#openLength = 0;
  }

  /** Searches the topic for the chunk's records, and advances `ends` past what it has read. */
  async #withoutStored(
    chunk: readonly OutgoingRecord[],
    ends: number[],
  ): Promise<OutgoingRecord[]> {
    const { client, topic, isCompacted, stop } = this.#destination;
    // Equal records are counted, because a file may have the same row several times.
    const missing = Map.groupBy(chunk.keys(), (index) =>
      identityOf(chunk[index] as OutgoingRecord),
    );
    const found = new Set<number | undefined>();
    await using consumer = client.consumer({
      stopAtEnd: true,
      isolation: "read_uncommitted",
      outOfRange: "earliest",
    });
    const sources = this.#offsets.map((from, partition) => ({ topic, partition, from }));
    try {
      for await (const record of consumer.subscribe(sources, { signal: stop })) {
        const equal = missing.get(identityOf(record)) ?? [];
        const closest = equal.findIndex((index) => {
          const { partition = record.partition, timestampMs = record.timestampMs } = chunk[
            index
          ] as OutgoingRecord;
          return partition === record.partition && timestampMs === record.timestampMs;
        });
        // The broker may have replaced the timestamp.
        found.add(equal.splice(Math.max(0, closest), 1)[0]);
        ends[record.partition] = record.offset + 1;
      }
    } catch (error) {
      stop.throwIfAborted();
      throw new UserError(
        `cannot read which records are stored already: ${messageOf(error)}. ` +
          `Without reading, --resume ${this.#stored} may repeat up to ${chunk.length} records.`,
      );
    }
    stop.throwIfAborted();
    // Compaction may have removed a record, which must not come back after its key's later value.
    const keys = chunk.map(({ key }) => identityOf({ key, value: null }));
    const lastFound = new Map(
      keys.flatMap((key, index) => (isCompacted && found.has(index) ? [[key, index]] : [])),
    );
    return chunk.filter(
      (_, index) => !found.has(index) && index > (lastFound.get(keys[index] as string) ?? -1),
    );
  }
}

function identityOf({
  key,
  value,
}: {
  readonly key?: Bytes | null | undefined;
  readonly value: Bytes | null;
}): string {
  const digest = (part: Bytes | null | undefined) =>
    part === null || part === undefined ? "" : hash("sha256", part, "base64");
  return `${digest(key)} ${digest(value)}`;
}
