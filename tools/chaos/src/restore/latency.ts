import { setTimeout as sleep } from "node:timers/promises";
import { Client } from "@sordini/client";
import { startCluster } from "@sordini/testing";
import type { Seaweed } from "@sordini/toolkit/seaweedfs";
import { percentile } from "../support/metrics.ts";
import { log } from "./programs.ts";
import { settings } from "./source.ts";

const partitions = 12;
const sendIntervalMs = 5;
const periodMs = 2000;
const periodCount = 15;

/**
 * Prints a producer's latency in periods with a backup and in periods without one, which alternate.
 * It sends at a fixed rate, so a pause counts for every record that it delays. The figures include
 * the uploads, and the store's own work on this machine.
 */
export async function measureLatency(seaweed: Seaweed): Promise<void> {
  const objectStore = seaweed.urlOf("latency");
  await using cluster = await startCluster({ brokers: 3, objectStore, settings });
  await using client = new Client(cluster.clientOptions);
  await client.admin().createTopics([{ name: "probes", partitions, replicationFactor: 3 }]);
  await using producer = client.producer();
  const probe = async (index: number): Promise<number> => {
    await sleep(index * sendIntervalMs);
    const startMs = performance.now();
    await producer.send("probes", { partition: index % partitions, value: "probe" });
    return performance.now() - startMs;
  };
  const plainPeriod = () =>
    Promise.all(Array.from({ length: periodMs / sendIntervalMs }, (_, index) => probe(index)));
  const backupPeriod = async () =>
    (await Promise.all([plainPeriod(), client.admin().createBackup()]))[0];
  for (let warmUp = 0; warmUp < 5; warmUp++) await backupPeriod();
  const [plain, withBackup]: [number[], number[]] = [[], []];
  for (let period = 0; period < periodCount; period++) {
    plain.push(...(await plainPeriod()));
    withBackup.push(...(await backupPeriod()));
  }
  log(`Without backups: ${describe(plain)}`);
  log(`With a backup every ${periodMs / 1000} seconds: ${describe(withBackup)}`);
}

function describe(latenciesMs: readonly number[]): string {
  return Object.entries({ median: 0.5, p99: 0.99, maximum: 1 })
    .map(([name, fraction]) => `${name} ${percentile(latenciesMs, fraction)} ms`)
    .join(", ");
}
