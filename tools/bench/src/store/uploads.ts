import { setTimeout as sleep } from "node:timers/promises";
import { type BenchCluster, createTopic, withCluster } from "../bench-cluster.ts";
import { CpuMeter } from "../processes.ts";
import { until } from "../until.ts";
import { fill, mebibyte } from "./fill.ts";

const rounds = 3;
const objectBytes = 16 * mebibyte;

/** Returns the brokers' CPU seconds per GB. Two clusters take turns, after a round of warm-up. */
export function measureUploads(objectStore: string, roundBytes: number) {
  const compare = async (plain: BenchCluster, uploading: BenchCluster) => {
    const shape = { partitions: 3, replicationFactor: 3, durability: "fsync" } as const;
    const topic = await createTopic(plain.client, shape);
    await createTopic(uploading.client, shape);
    const costOf = async (bench: BenchCluster): Promise<number> => {
      const meter = new CpuMeter(bench.pids);
      await fill(bench.client, topic, roundBytes);
      await untilUploaded(bench);
      const cost = meter.perGb(roundBytes).brokerCpuSPerGb ?? Number.NaN;
      const name = bench === uploading ? "with" : "without";
      process.stderr.write(`A round ${name} uploads took ${cost.toFixed(1)} CPU s/GB.\n`);
      return cost;
    };
    const [without, withUploads]: [number[], number[]] = [[], []];
    for (let round = 0; round <= rounds; round++) {
      without.push(await costOf(plain));
      withUploads.push(await costOf(uploading));
    }
    return { without: mean(without.slice(1)), withUploads: mean(withUploads.slice(1)) };
  };
  const options = { objectStore, settings: { "sordini.backup.interval.ms": "0" } };
  return withCluster((plain) => withCluster((uploading) => compare(plain, uploading), options));
}

/** Each broker leads one partition. What does not fill an object is uploaded in the next round. */
function untilUploaded({ client }: BenchCluster): Promise<void> {
  return until("all full objects are uploaded", async () => {
    await sleep(500);
    const brokers = await client.admin().describeObjectStore();
    return brokers.every(({ status, error }) => {
      if (error !== null) throw error;
      if (status?.error) throw new Error(status.error);
      return (status?.bytesBehind ?? 0) < objectBytes;
    });
  });
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}
