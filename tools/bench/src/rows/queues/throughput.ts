import { setTimeout as sleep } from "node:timers/promises";
import { type Client, json } from "@sordini/client";
import { ownCpuSeconds } from "../../measuring/processes.ts";
import type { Figures } from "../../measuring/row.ts";

/** A server and a client library. The worker runs in this process. */
export interface Contender {
  /** The number of jobs for the warm-up, and again for the measurement, by concurrency. */
  readonly jobs: Readonly<Record<Concurrency, number>>;
  serverCpuSeconds(): number;
  openQueue(name: string): Promise<MeasuredQueue>;
}

export interface MeasuredQueue extends AsyncDisposable {
  add(count: number): Promise<unknown>;
  /** Runs a worker until the queue is disposed of. */
  run(concurrency: number, onJob: (value: unknown) => void): Promise<unknown>;
}

const concurrencies = [100, 1] as const;
type Concurrency = (typeof concurrencies)[number];

/** It has 100 bytes as JSON. */
export const payload = { text: "x".repeat(89) };
const jobsPerAdd = 100;
const stallMsMax = 60_000;

/** Works off a backlog at each concurrency, and measures its second half. */
export async function measureThroughput(contender: Contender, scale: number): Promise<Figures> {
  const figures: Record<string, number> = {};
  for (const concurrency of concurrencies) {
    const jobs = Math.ceil(contender.jobs[concurrency] * scale);
    await using queue = await contender.openQueue(`jobs-${concurrency}`);
    // The surplus keeps the queue from running empty during the measurement.
    for (let added = 0; added < 2 * jobs + concurrency; added += jobsPerAdd) {
      await queue.add(jobsPerAdd);
    }
    let count = 0;
    let from = sample(contender);
    let to = from;
    const running = queue.run(concurrency, () => {
      count++;
      if (count === jobs) from = sample(contender);
      if (count === 2 * jobs) to = sample(contender);
    });
    await Promise.race([running, untilCount(() => count, 2 * jobs)]);
    figures[`perCpuSecondAt${concurrency}`] = jobs / (to.cpuSeconds - from.cpuSeconds);
    figures[`perSecondAt${concurrency}`] = jobs / (to.seconds - from.seconds);
  }
  return figures;
}

/** Waits until `count` reaches `wanted`. Rejects if it does not change for a minute. */
export async function untilCount(count: () => number, wanted: number): Promise<void> {
  let last = { count: count(), atMs: performance.now() };
  while (count() < wanted) {
    await sleep(250);
    if (count() > last.count) last = { count: count(), atMs: performance.now() };
    if (performance.now() - last.atMs > stallMsMax) {
      throw new Error(`The worker stalled after ${last.count} of ${wanted} jobs`);
    }
  }
}

/**
 * Returns the SDK's queues on Sordini or on Kafka. Each has one partition and one replica for each
 * broker, and its whole backlog in the first partition.
 */
export function sdkContender(
  client: Client,
  serverCpuSeconds: () => number,
  brokers = 1,
): Contender {
  const job = { value: payload, partition: 0 };
  return {
    jobs: { 100: 300_000, 1: 10_000 },
    serverCpuSeconds,
    async openQueue(name) {
      await client
        .admin()
        .createTopics([{ name, partitions: brokers, replicationFactor: brokers }]);
      const queue = client.queue({ name, value: json<typeof payload>() }, { group: name });
      return {
        add: (length) => queue.addMany(Array.from({ length }, () => job)),
        run: (concurrency, onJob) => queue.run(async ({ value }) => onJob(value), { concurrency }),
        [Symbol.asyncDispose]: () => queue.close(),
      };
    },
  };
}

function sample(contender: Contender) {
  const cpuSeconds = ownCpuSeconds() + contender.serverCpuSeconds();
  return { seconds: performance.now() / 1000, cpuSeconds };
}
