import type { Client } from "@sordini/client";
import { createTopic, type Durability, withCluster } from "../bench-cluster.ts";
import { type Flood, flood, floodWithPromises, floodProducer } from "../flood.ts";
import { Latency, median } from "../latency.ts";
import { CpuMeter } from "../processes.ts";
import type { Benchmark, Metrics } from "../row.ts";

export interface ProduceShape {
  readonly replicationFactor: 1 | 3;
  readonly recordBytes: 100 | 1024;
  readonly durability: Durability;
  readonly partitions: number;
  /** The bytes that are measured at scale 1. Half a repetition is sent first as a warm-up. */
  readonly totalBytes: number;
  /** How records are sent. The default is the SDK's `enqueue` with a callback. */
  readonly method?: "send()";
}

const repetitions = 3;
const mebi = 1 << 20;

const plainShapes = [
  ...shapes({ recordBytes: 1024, partitions: 3, totalBytes: 1500 * mebi }),
  ...shapes({ recordBytes: 100, partitions: 3, totalBytes: 500 * mebi }),
];

export const produceBenchmarks: readonly Benchmark[] = [
  ...plainShapes,
  ...shapes({ recordBytes: 1024, partitions: 1000, totalBytes: 600 * mebi }).filter(
    ({ replicationFactor }) => replicationFactor === 3,
  ),
  {
    replicationFactor: 1,
    durability: "page-cache",
    method: "send()",
    recordBytes: 100,
    partitions: 3,
    totalBytes: 200 * mebi,
  } as const,
].map((shape: ProduceShape) => ({ name: nameOf(shape), run: (scale) => measure(shape, scale) }));

function shapes(
  size: Pick<ProduceShape, "recordBytes" | "partitions" | "totalBytes">,
): readonly ProduceShape[] {
  return ([1, 3] as const).flatMap((replicationFactor) =>
    (["fsync", "page-cache"] as const).map((durability) => ({
      ...size,
      replicationFactor,
      durability,
    })),
  );
}

function nameOf(shape: ProduceShape): string {
  const { replicationFactor, recordBytes, durability, partitions, method } = shape;
  const acks = replicationFactor === 1 ? "acks=1" : "acks=all";
  const size = recordBytes === 1024 ? "1KiB" : `${recordBytes}B`;
  const spread = partitions === 3 ? "" : ` ${partitions} partitions`;
  const suffix = method === undefined ? "" : ` ${method}`;
  return `rf${replicationFactor} ${acks} ${size} ${durability}${spread}${suffix}`;
}

function measure(shape: ProduceShape, scale: number): Promise<Metrics> {
  const { recordBytes } = shape;
  const count = Math.ceil((shape.totalBytes * scale) / recordBytes / repetitions);
  return withCluster(async ({ client, pids }) => {
    const topic = await createTopic(client, shape);
    const send = senderOf(client, shape);
    await send({ topic, recordBytes, count: Math.ceil(count / 2) });
    const latency = new Latency();
    const cpu = new CpuMeter(pids);
    const rates: number[] = [];
    for (let i = 0; i < repetitions; i++) {
      const startedMs = performance.now();
      await send({ topic, recordBytes, count, latency });
      rates.push((count * 1000) / (performance.now() - startedMs));
    }
    const recordsPerS = median(rates);
    return {
      mbPerS: (recordsPerS * recordBytes) / 1e6,
      recordsPerS,
      p50Ms: latency.percentileMs(50),
      p99Ms: latency.percentileMs(99),
      ...cpu.perGb(count * repetitions * recordBytes),
      mbPerSMin: (Math.min(...rates) * recordBytes) / 1e6,
      mbPerSMax: (Math.max(...rates) * recordBytes) / 1e6,
    };
  });
}

function senderOf(client: Client, shape: ProduceShape): (records: Flood) => Promise<void> {
  const { replicationFactor, method } = shape;
  const producer = floodProducer(client, { acks: replicationFactor === 1 ? 1 : "all" });
  return (records) => (method === "send()" ? floodWithPromises : flood)(producer, records);
}
