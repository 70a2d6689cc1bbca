import { Client, json, RetryAfter } from "@sordini/client";
import { until } from "@sordini/toolkit/until";
import { startSordini } from "../../systems/clusters.ts";
import { Redis } from "../../systems/redis.ts";
import { waitLimits } from "../../systems/timing.ts";
import { loadBullMq } from "../queues/bullmq.ts";
import {
  backoffMs,
  postponeMs,
  type QueueSettings,
  type ScenarioQueue,
  type Servers,
  type System,
  type Work,
} from "./system.ts";

export const systems = {
  sordini: { start: startBrokers, open: openSordini },
  bullmq: { start: startRedis, open: openBullMq },
} satisfies Record<string, System>;

export type SystemName = keyof typeof systems;

const repeatingId = "repeating";

async function startBrokers(): Promise<Servers> {
  const settings = { "log.retention.check.interval.ms": "1000" };
  const cluster = await startSordini({ settings });
  return {
    address: cluster.bootstrap,
    async restart(signal) {
      const admin = cluster.client.admin();
      for (const node of cluster.local.nodes) {
        await (signal === "SIGKILL" ? node.kill() : node.stop());
        await node.start();
        await until({ ...waitLimits, what: "the cluster is healthy" }, async () => {
          return (await admin.checkHealth()).status === "healthy";
        });
      }
    },
    [Symbol.asyncDispose]: () => cluster[Symbol.asyncDispose](),
  };
}

async function openSordini(bootstrap: string, settings: QueueSettings): Promise<ScenarioQueue> {
  const { name, attempts, retentionMs } = settings;
  const client = new Client({ bootstrap });
  const config = retentionMs === undefined ? {} : { "retention.ms": String(retentionMs) };
  const topic = { name, partitions: 3, replicationFactor: 3, config };
  await client.admin().createTopics([topic], { ifNotExists: true });
  const queue = client.queue({ name, value: json<Work>() });
  return {
    add: (value, options) => queue.add({ value }, options),
    repeat: (value, cron) => queue.repeat({ value }, { id: repeatingId, cron }),
    stopRepeating: () => queue.cancel(repeatingId),
    run(handler, { concurrency, startsPerSecond: max }) {
      const limit = max === undefined ? {} : { totalRateLimit: { max, durationMs: 1_000 } };
      return queue.run(
        async ({ value }) => {
          if ((await handler(value)) === "postpone")
            throw new RetryAfter(postponeMs, { pause: true });
        },
        { concurrency, retry: { attempts, backoffMs }, ...limit },
      );
    },
    async counts() {
      const { ready, active, retrying, scheduled, dead } = await queue.counts();
      return { unfinished: ready + active + retrying + scheduled, dead };
    },
    [Symbol.asyncDispose]: () => client.close(),
  };
}

async function startRedis(): Promise<Servers> {
  const redis = await Redis.start();
  return {
    address: `redis://${redis.connection.host}:${redis.connection.port}`,
    async restart(signal) {
      // Sordini's three brokers interrupt their clients three times too.
      for (let count = 0; count < 3; count++) await redis.restart(signal);
    },
    [Symbol.asyncDispose]: async () => redis[Symbol.dispose](),
  };
}

async function openBullMq(url: string, { name, attempts }: QueueSettings): Promise<ScenarioQueue> {
  const { Queue, Worker } = await loadBullMq();
  const connection = { url };
  const opened = new AsyncDisposableStack();
  const defaultJobOptions = { attempts, backoff: backoffMs };
  const queue = new Queue(name, { connection, defaultJobOptions });
  opened.defer(() => queue.close());
  const report = ({ message }: Error) => process.stderr.write(`BullMQ: ${message}\n`);
  queue.on("error", report);
  return {
    add: (data, { id, delayMs = 0 } = {}) => queue.add("job", data, { jobId: id, delay: delayMs }),
    repeat: (data, pattern) => queue.upsertJobScheduler(repeatingId, { pattern }, { data }),
    stopRepeating: () => queue.removeJobScheduler(repeatingId),
    run(handler, { concurrency, startsPerSecond: max }) {
      const limit = max === undefined ? {} : { limiter: { max, duration: 1_000 } };
      const processor = async ({ data }: { data: unknown }) => {
        if ((await handler(data as Work)) === "done") return;
        await queue.rateLimit(postponeMs);
        throw Worker.RateLimitError();
      };
      const options = { connection, concurrency, autorun: false, ...limit };
      const worker = new Worker(name, processor, options);
      worker.on("error", report);
      opened.defer(() => worker.close());
      return worker.run();
    },
    async counts() {
      const { waiting, active, delayed, failed } = await queue.getJobCounts();
      return { unfinished: waiting + active + delayed, dead: failed };
    },
    [Symbol.asyncDispose]: () => opened.disposeAsync(),
  };
}
