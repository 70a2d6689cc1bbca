import type { Producer } from "@sordini/client";
import { createTopic, withCluster } from "../bench-cluster.ts";
import { flood, floodProducer } from "../flood.ts";
import { median } from "../latency.ts";
import { CpuMeter } from "../processes.ts";
import { type Benchmark, type Metrics, type Target, noMetrics } from "../row.ts";

const recordBytes = 1024;
/** The bytes that each producer sends per round at scale 1. */
const roundBytes = 200 << 20;
const roundCount = 7;
const costPercentMax = 5;

export const idempotenceBenchmarks: readonly Benchmark[] = [
  { name: "idempotence rf3 1KiB", run: measure },
];

interface Round {
  readonly seconds: number;
  /** The CPU time of all nodes and the client. */
  readonly cpuSPerGb: number;
}

/**
 * Measures the overhead of idempotence. An idempotent and a plain producer alternate, so that
 * background load affects both equally. The reported throughput is the idempotent producer's.
 */
function measure(scale: number): Promise<Metrics> {
  const count = Math.ceil((roundBytes * scale) / recordBytes);
  return withCluster(async ({ client, pids }) => {
    const shape = { partitions: 3, replicationFactor: 3, durability: "page-cache" } as const;
    const topic = await createTopic(client, shape);
    const runRound = async (producer: Producer): Promise<Round> => {
      const cpu = new CpuMeter(pids);
      const startedMs = performance.now();
      await flood(producer, { topic, recordBytes, count });
      const seconds = (performance.now() - startedMs) / 1000;
      const { brokerCpuSPerGb, clientCpuSPerGb } = cpu.perGb(count * recordBytes);
      return { seconds, cpuSPerGb: (brokerCpuSPerGb ?? 0) + clientCpuSPerGb };
    };
    const idempotentProducer = floodProducer(client, { acks: "all", idempotent: true });
    const plainProducer = floodProducer(client, { acks: "all", idempotent: false });
    await runRound(idempotentProducer); // This round is a warm-up.
    const rounds: { readonly with: Round; readonly without: Round }[] = [];
    for (let i = 0; i < roundCount; i++) {
      rounds.push({
        without: await runRound(plainProducer),
        with: await runRound(idempotentProducer),
      });
    }
    const costOf = (what: string, of: (round: Round) => number): Target => {
      const overhead = median(rounds.map((pair) => of(pair.with) / of(pair.without))) - 1;
      return {
        what: `${what} overhead`,
        measured: 100 * overhead,
        limit: costPercentMax,
        unit: "%",
      };
    };
    const recordsPerS = count / median(rounds.map((pair) => pair.with.seconds));
    const targets = [
      costOf("time", ({ seconds }) => seconds),
      costOf("CPU", ({ cpuSPerGb }) => cpuSPerGb),
    ];
    return { ...noMetrics, mbPerS: (recordsPerS * recordBytes) / 1e6, recordsPerS, targets };
  });
}
