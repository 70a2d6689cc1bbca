import type { Client, Producer, ProducerOptions, SordiniError } from "@sordini/client";
import type { Latency } from "./latency.ts";

/** Only one in this many records is timed, which keeps the cost of timing negligible. */
const timedOneIn = 64;
/** The number of values that are allocated in advance, so that allocation is not measured. */
const valueCount = 64;
/** The number of `send` promises that are awaited together. */
const promisesPerChunk = 20_000;

export const floodBatchBytes = 256 << 10;

/** Returns a producer with the batch size, linger and buffer of the comparison with Kafka. */
export function floodProducer(
  client: Client,
  options: Pick<ProducerOptions, "acks" | "idempotent">,
): Producer {
  const full = { batchBytes: floodBatchBytes, lingerMs: 5, bufferBytes: 32 << 20 };
  return client.producer({ ...full, ...options });
}

export interface Flood {
  readonly topic: string;
  readonly recordBytes: number;
  readonly count: number;
  /** Receives the latency from `enqueue` to the acknowledgement, including time in the buffer. */
  readonly latency?: Latency;
}

/**
 * Sends `count` records without keys as fast as possible, using `enqueue` with a callback. Resolves
 * once all are acknowledged, and rejects if any failed.
 */
export async function flood(producer: Producer, options: Flood): Promise<void> {
  const { topic, recordBytes, count, latency } = options;
  const records = makeRecords(recordBytes);
  let failure: SordiniError | null = null;
  const onDelivery = (error: SordiniError | null): void => {
    failure ??= error;
  };
  const timed = (): typeof onDelivery => {
    const sentMs = performance.now();
    return (error) => {
      latency?.record(performance.now() - sentMs);
      onDelivery(error);
    };
  };
  for (let sent = 0; sent < count;) {
    const callback = sent % timedOneIn === 0 ? timed() : onDelivery;
    if (producer.enqueue(topic, records(sent), callback)) sent++;
    else await producer.ready(topic);
  }
  await producer.flush();
  if (failure !== null) throw failure as SordiniError;
}

/** Like `flood`, but uses `send`, with at most two chunks of promises in flight. */
export async function floodWithPromises(producer: Producer, options: Flood): Promise<void> {
  const { topic, recordBytes, count, latency } = options;
  const records = makeRecords(recordBytes);
  const sendOne = (index: number): Promise<unknown> => producer.send(topic, records(index));
  const sendTimed = async (index: number): Promise<void> => {
    const sentMs = performance.now();
    await sendOne(index);
    latency?.record(performance.now() - sentMs);
  };
  let inFlight: Promise<unknown> = Promise.resolve();
  for (let sent = 0; sent < count; sent += promisesPerChunk) {
    const length = Math.min(promisesPerChunk, count - sent);
    const next = Promise.all(
      Array.from({ length }, (_, i) => (i % timedOneIn === 0 ? sendTimed : sendOne)(sent + i)),
    );
    await inFlight;
    inFlight = next;
  }
  await inFlight;
}

interface GeneratedRecord {
  readonly value: Uint8Array;
}

/** Returns a function that gives the record to send at each index. */
export function makeRecords(recordBytes: number): (index: number) => GeneratedRecord {
  const records = Array.from({ length: valueCount }, (_, index) => ({
    value: new Uint8Array(recordBytes).fill(index),
  }));
  return (index) => records[index % valueCount] as GeneratedRecord;
}
