import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { installDirectory, run } from "@sordini/compat/install";
import { freePorts } from "@sordini/testing";
import { cpuSecondsOf } from "../processes.ts";
import { until } from "../until.ts";
import { type Contender, measureThroughput, payload, type Throughput } from "./throughput.ts";

export const bullmqVersion = "6.9.0";
const packages = [`bullmq@${bullmqVersion}`, "ioredis@6.2.0"];
const host = "127.0.0.1";

/** The part of BullMQ that is used here. The repository does not depend on it. */
interface BullMq {
  readonly Queue: new (
    name: string,
    options: object,
  ) => { addBulk(jobs: object[]): Promise<unknown>; close(): Promise<void> };
  readonly Worker: new (
    name: string,
    handler: (job: { data: unknown }) => Promise<void>,
    options: object,
  ) => { run(): Promise<void>; close(): Promise<void> };
}

/** Measures BullMQ on a new Redis that syncs every write. Installs BullMQ on first use. */
export async function measureBullMq(scale: number): Promise<Throughput[]> {
  const { Queue, Worker } = await loadBullMq();
  await using cleanup = new AsyncDisposableStack();
  const { pid, port } = await startRedis(cleanup);
  const connection = { host, port };
  const job = { name: "job", data: payload, opts: { removeOnComplete: true } };
  const contender: Contender = {
    jobs: { 100: 30_000, 1: 10_000 },
    serverCpuSeconds: () => cpuSecondsOf(pid) ?? Number.NaN,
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

async function loadBullMq(): Promise<BullMq> {
  const directory = installDirectory(`bullmq-${bullmqVersion}`);
  const lockFile = join(directory, "package-lock.json");
  if (!existsSync(lockFile)) {
    const flags = ["--prefix", directory, "--ignore-scripts", "--no-audit"];
    await run("npm", ["install", ...flags, ...packages], { directory });
  }
  return createRequire(lockFile)("bullmq") as BullMq;
}

async function startRedis(cleanup: AsyncDisposableStack): Promise<{ pid: number; port: number }> {
  const [port = 0] = await freePorts(1);
  const dir = mkdtempSync(join(tmpdir(), "bench-redis-"));
  const settings = { bind: host, port, dir, save: "", appendonly: "yes", appendfsync: "always" };
  const args = Object.entries(settings).flatMap(([key, value]) => [`--${key}`, String(value)]);
  const redis = spawn("redis-server", args, { stdio: ["ignore", "pipe", "inherit"] });
  const remove = (): void => {
    process.off("exit", remove);
    redis.kill("SIGKILL");
    rmSync(dir, { recursive: true, force: true, maxRetries: 3 });
  };
  process.once("exit", remove);
  cleanup.defer(remove);
  let log = "";
  redis.stdout.setEncoding("utf8").on("data", (text: string) => (log += text));
  await once(redis, "spawn");
  await until("Redis has started", () => {
    if (redis.exitCode !== null) throw new Error(`redis-server exited:\n${log}`);
    return log.includes("Ready to accept connections");
  });
  return { pid: redis.pid as number, port };
}
