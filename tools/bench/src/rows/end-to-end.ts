import type { Consumer, Producer, SordiniError } from "@sordini/client";
import { createTopic, durabilities, type Durability, withCluster } from "../bench-cluster.ts";
import { Latency } from "../latency.ts";
import { nowMs, Pacer } from "../pacer.ts";
import { CpuMeter } from "../processes.ts";
import type { Benchmark, Metrics } from "../row.ts";

const recordBytes = 1024;
/** The producer enqueues ten records every millisecond. */
const ticksPerS = 1000;
const recordsPerTick = 10;
const measuredS = 12;
/** Records of the warm-up are consumed but not measured. */
const warmUpS = 4;

export const endToEndBenchmarks: readonly Benchmark[] = durabilities.map((durability) => ({
  name: `end to end 10k/s rf3 ${durability}`,
  run: (scale) => measure(durability, scale),
}));

/**
 * Produces at a steady rate with acks=all, and measures the time from when a record was due until a
 * consumer in the same process receives it. Each value contains its due time.
 */
function measure(durability: Durability, scale: number): Promise<Metrics> {
  const warmUpCount = Math.ceil(warmUpS * scale * ticksPerS) * recordsPerTick;
  const count = warmUpCount + Math.ceil(measuredS * scale * ticksPerS) * recordsPerTick;
  return withCluster(async ({ client, pids }) => {
    const topic = await createTopic(client, { partitions: 3, replicationFactor: 3, durability });
    await using producer = client.producer({ acks: "all" });
    await using consumer = client.consumer({ from: "earliest" });
    await producer.ready(topic);
    const latency = new Latency();
    let cpu = new CpuMeter(pids);
    let measuredFromMs = nowMs();
    const reading = readPaced(consumer, {
      topic,
      count,
      onRecord: (dueMs, index) => {
        if (index > warmUpCount) latency.record(nowMs() - dueMs);
        if (index !== warmUpCount) return;
        cpu = new CpuMeter(pids);
        measuredFromMs = nowMs();
      },
    });
    await Promise.all([sendPaced(producer, { topic, count }), reading]);
    const measuredCount = count - warmUpCount;
    const rate = (measuredCount * 1000) / (nowMs() - measuredFromMs);
    return {
      mbPerS: (rate * recordBytes) / 1e6,
      recordsPerS: rate,
      p50Ms: latency.percentileMs(50),
      p99Ms: latency.percentileMs(99),
      ...cpu.perGb(measuredCount * recordBytes),
    };
  });
}

/**
 * Sends records at the steady rate. Resolves once all are acknowledged, and rejects if any fails.
 */
async function sendPaced(
  producer: Producer,
  { topic, count }: { readonly topic: string; readonly count: number },
): Promise<void> {
  const settled = Promise.withResolvers<void>();
  const value = new Uint8Array(recordBytes).fill(7);
  const view = new DataView(value.buffer);
  let acknowledged = 0;
  const onDelivery = (error: SordiniError | null): void => {
    if (error !== null) settled.reject(error);
    else if (++acknowledged === count) settled.resolve();
  };
  const dueTimes: number[] = [];
  let sent = 0;
  await using _pacer = new Pacer(1000 / ticksPerS, (tickMs) => {
    for (let i = 0; i < recordsPerTick; i++) dueTimes.push(tickMs);
    // Records that did not fit into the producer's buffer earlier keep their original due time.
    for (; sent < Math.min(count, dueTimes.length); sent++) {
      view.setFloat64(0, dueTimes[sent] as number);
      if (!producer.enqueue(topic, { value }, onDelivery)) return;
    }
  });
  await settled.promise;
}

interface PacedRecords {
  readonly topic: string;
  readonly count: number;
  /** Called for each record. `index` starts at 1. */
  readonly onRecord: (dueMs: number, index: number) => void;
}

async function readPaced(consumer: Consumer, records: PacedRecords): Promise<void> {
  const { topic, count, onRecord } = records;
  let index = 0;
  for await (const batch of consumer.batches([topic])) {
    for (const { value } of batch) {
      if (value === null) throw new Error("Received a record without a value");
      const dueMs = new DataView(value.buffer, value.byteOffset).getFloat64(0);
      onRecord(dueMs, ++index);
    }
    if (index >= count) return;
  }
}
