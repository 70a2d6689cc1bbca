import { cpuSecondsOf } from "../../measuring/processes.ts";
import type { Figures } from "../../measuring/row.ts";
import { installPackages } from "../../systems/packages.ts";
import { Redis } from "../../systems/redis.ts";
import { type Contender, measureThroughput, payload } from "./throughput.ts";

export const bullmqVersion = "6.9.0";
const packages = [`bullmq@${bullmqVersion}`, "ioredis@6.2.0"];

/** The part of BullMQ that is used here. The repository does not depend on it. */
interface BullMq {
  readonly Queue: new (name: string, options: object) => BullMqQueue;
  readonly Worker: {
    new (
      name: string,
      handler: (job: { data: unknown }) => Promise<void>,
      options: object,
    ): BullMqHandle & { run(): Promise<void> };
    RateLimitError(): Error;
  };
}

interface BullMqHandle {
  on(event: "error", listener: (error: Error) => void): void;
  close(): Promise<void>;
}

interface BullMqQueue extends BullMqHandle {
  add(name: string, data: unknown, options: object): Promise<unknown>;
  addBulk(jobs: object[]): Promise<unknown>;
  upsertJobScheduler(id: string, repeat: object, template: object): Promise<unknown>;
  removeJobScheduler(id: string): Promise<unknown>;
  rateLimit(durationMs: number): Promise<void>;
  getJobCounts(): Promise<Record<"waiting" | "active" | "delayed" | "failed", number>>;
}

/** Measures BullMQ on a new Redis that syncs every write. */
export async function measureBullMq(scale: number): Promise<Figures> {
  const { Queue, Worker } = await loadBullMq();
  using redis = await Redis.start();
  const { pid, connection } = redis;
  const job = { name: "job", data: payload, opts: { removeOnComplete: true } };
  const contender: Contender = {
    jobs: { 100: 30_000, 1: 10_000 },
    serverCpuSeconds: () => cpuSecondsOf(pid),
    async openQueue(name) {
      const opened = new AsyncDisposableStack();
      const queue = opened.adopt(new Queue(name, { connection }), (each) => each.close());
      return {
        add: (length) => queue.addBulk(Array.from({ length }, () => job)),
        run(concurrency, onJob) {
          const options = { connection, concurrency, autorun: false };
          const worker = new Worker(name, async ({ data }) => onJob(data), options);
          opened.defer(() => worker.close());
          return worker.run();
        },
        [Symbol.asyncDispose]: () => opened.disposeAsync(),
      };
    },
  };
  return await measureThroughput(contender, scale);
}

/** Loads BullMQ, which is installed on first use. */
export async function loadBullMq(): Promise<BullMq> {
  return (await installPackages(packages))("bullmq") as BullMq;
}
