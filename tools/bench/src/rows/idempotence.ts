import type { Producer } from "@sordini/client";
import { createTopic, withCluster } from "../bench-cluster.ts";
import { flood, floodProducer } from "../flood.ts";
import { median } from "../latency.ts";
import { CpuMeter } from "../processes.ts";
import { type Benchmark, type Figures, type Floor, noFigures } from "../row.ts";

const recordBytes = 1024;
/** What each producer sends in its turn, at full scale. */
const turnBytes = 200 << 20;
const turnsEach = 7;
const costPercentMax = 5;

export const idempotenceBenchmarks: readonly Benchmark[] = [
  { name: "idempotence rf3 1KiB", run: measure },
];

interface Turn {
  readonly seconds: number;
  /** Processor time of all nodes and the client. */
  readonly cpuSPerGb: number;
}

/**
 * What it costs that nothing is stored twice: a producer that is idempotent and one that is not, in
 * turn, so that whatever else the machine does falls on both. The rates are those of the first.
 */
function measure(scale: number): Promise<Figures> {
  const count = Math.ceil((turnBytes * scale) / recordBytes);
  return withCluster(async ({ client, pids }) => {
    const shape = { partitions: 3, replicationFactor: 3, durability: "page-cache" } as const;
    const topic = await createTopic(client, shape);
    const take = async (producer: Producer): Promise<Turn> => {
      const cpu = new CpuMeter(pids);
      const startedMs = performance.now();
      await flood(producer, { topic, recordBytes, count });
      const seconds = (performance.now() - startedMs) / 1000;
      const { brokerCpuSPerGb, clientCpuSPerGb } = cpu.perGb(count * recordBytes);
      return { seconds, cpuSPerGb: (brokerCpuSPerGb ?? 0) + clientCpuSPerGb };
    };
    const once = floodProducer(client, { acks: "all", idempotent: true });
    const perhapsTwice = floodProducer(client, { acks: "all", idempotent: false });
    await take(once); // to warm up
    const turns: { readonly with: Turn; readonly without: Turn }[] = [];
    for (let i = 0; i < turnsEach; i++) {
      turns.push({ without: await take(perhapsTwice), with: await take(once) });
    }
    const costOf = (what: string, of: (turn: Turn) => number): Floor => {
      const share = median(turns.map((pair) => of(pair.with) / of(pair.without))) - 1;
      return { what: `more ${what}`, measured: 100 * share, limit: costPercentMax, unit: "%" };
    };
    const recordsPerS = count / median(turns.map((pair) => pair.with.seconds));
    const floors = [
      costOf("time", ({ seconds }) => seconds),
      costOf("processor time", ({ cpuSPerGb }) => cpuSPerGb),
    ];
    return { ...noFigures, mbPerS: (recordsPerS * recordBytes) / 1e6, recordsPerS, floors };
  });
}
