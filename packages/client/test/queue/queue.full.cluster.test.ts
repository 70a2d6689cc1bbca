import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { isKafka, startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { Client } from "../../src/index.ts";
import { avro } from "../../src/serdes/avro.ts";
import {
  createQueue,
  deadLetters,
  deadLetterTopicOf,
  forever,
  lacksQueues,
  numbered,
} from "./support.ts";

const hangingWorker = new URL("./worker-process.ts", import.meta.url);
const busyWorker = new URL("./busy-worker-process.ts", import.meta.url);

let cluster: TestCluster;
let client: Client;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 3, settings: { "default.replication.factor": "3" } });
  client = new Client({ bootstrap: cluster.bootstrap });
});

afterAll(async () => {
  await client.close({ timeoutMs: 0 });
  await cluster.close();
});

/** Starts a worker process, which prints a line for each job that it starts. */
function spawnWorker(file: URL, args: readonly string[]) {
  const program = fileURLToPath(file);
  const child = spawn(process.execPath, [program, cluster.bootstrap, ...args], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  const started: string[] = [];
  createInterface(child.stdout).on("line", (line) => started.push(line));
  return { child, started };
}

/** Starts a worker process, and resolves once it holds `count` jobs. */
async function startWorker(name: string, count: number) {
  const { child, started } = spawnWorker(hangingWorker, [name]);
  await expect.poll(() => started).toHaveLength(count);
  return child;
}

async function setLockDuration(name: string, lockMs: number, through = client): Promise<void> {
  const change = { key: "share.record.lock.duration.ms", value: String(lockMs) };
  await through.admin().alterConfigs([{ resource: { type: "group", name }, ...change }]);
}

test.skipIf(isKafka).each([
  { mode: "at once", protocol: "TCP", firstJobs: 0 },
  { mode: "after an await", protocol: "TCP", firstJobs: 12 },
  { mode: "after an await", protocol: "TLS", firstJobs: 12 },
  { mode: "after an acknowledgement", protocol: "TLS", firstJobs: 1 },
])(
  "jobs that block the event loop $mode run once over $protocol, although they outlast a lock",
  async ({ mode, protocol, firstJobs }) => {
    await using secured =
      protocol === "TLS" ? await startCluster({ brokers: 1, secure: true }) : null;
    const { clientOptions } = secured ?? cluster;
    await using own = new Client(clientOptions);
    const { name, open } = await createQueue(own);
    await setLockDuration(name, 2_000, own);
    await using jobs = open();
    await jobs.addMany(numbered(12));
    const args = [name, String(firstJobs), JSON.stringify(clientOptions)];
    const { started } = spawnWorker(busyWorker, args);
    await expect.poll(() => started.length).toBeGreaterThan(0);
    let takenOver = 0;
    void jobs.run(() => takenOver++);
    await expect.poll(() => jobs.counts()).toMatchObject({ ready: 0, active: 0, dead: 0 });
    expect(started.length + takenOver).toBe(12);
    expect(takenOver > 0 || mode !== "at once").toBe(true);
  },
);

describe.skipIf(lacksQueues)("workers", () => {
  test.each([
    { workers: 1, concurrency: 20 },
    { workers: 5, concurrency: 4 },
  ])("$workers of them fill their $concurrency slots from one batch", async (options) => {
    await using jobs = (await createQueue(client, 3)).open();
    await jobs.addMany(numbered(40));
    const gate = Promise.withResolvers<void>();
    const seen: unknown[] = [];
    const { workers, concurrency } = options;
    for (let i = 0; i < workers; i++) {
      void jobs.run(({ value }) => seen.push(value) && gate.promise, { concurrency });
    }
    await expect.poll(() => seen.length).toBe(20);
    const active = isKafka ? 0 : 20;
    await expect.poll(() => jobs.counts()).toMatchObject({ active, ready: 40 - active });
    gate.resolve();
    await expect.poll(() => new Set(seen).size).toBe(40);
    expect(seen).toHaveLength(40);
  });

  test.skipIf(isKafka)("return the jobs that they cannot start, without an attempt", async () => {
    const jobs = (await createQueue(client, 3)).open();
    const attempts: number[] = [];
    const work = () => jobs.run(({ value }, { attempt }) => value === -1 || hold(attempt));
    const hold = (attempt: number) => attempts.push(attempt) && forever();
    await jobs.add({ value: -1 });
    void work();
    await expect.poll(() => jobs.counts()).toMatchObject({ active: 0, ready: 0 });
    await jobs.addMany(numbered(3, 3));
    void work();
    void work();
    await expect.poll(() => attempts).toEqual([1, 1, 1]);
    await jobs.close({ timeoutMs: 0 });
  });

  test.skipIf(isKafka)("hold neither a slot nor a lock during a backoff", async () => {
    await using jobs = (await createQueue(client)).open();
    await jobs.addMany(numbered(25));
    void jobs.run(
      ({ offset }) => {
        if (offset < 5) throw new Error("failed");
      },
      { concurrency: 5, retry: { attempts: 3, backoffMs: 3_600_000 } },
    );
    await expect.poll(() => jobs.counts()).toMatchObject({ ready: 0, active: 0, retrying: 5 });
  });

  test("repeat only the slow job after a restart", async () => {
    const { open } = await createQueue(client);
    const first = open();
    await first.addMany(numbered(500));
    let finished = 0;
    void first.run(({ value }) => (value === 0 ? forever() : finished++), { concurrency: 20 });
    await expect.poll(() => finished).toBe(499);
    await first.close({ timeoutMs: 500 });
    await using second = open();
    await second.add({ value: 500 });
    const seen: unknown[] = [];
    void second.run(({ value }) => seen.push(value));
    await expect.poll(() => seen).toEqual([0, 500]);
  });

  test("fail only the job that times out", async () => {
    const { name, open } = await createQueue(client);
    await using jobs = open();
    await jobs.addMany(numbered(3));
    const signals: AbortSignal[] = [];
    void jobs.run(({ value }, { signal }) => signals.push(signal) && value === 0 && forever(), {
      maxProcessingMs: 100,
      retry: { attempts: 2, backoffMs: 0 },
    });
    await expect.poll(() => signals).toHaveLength(4);
    const letter = { value: "0", attempts: "2", message: expect.stringMatching(/maxProcessingMs/) };
    await expect.poll(() => deadLetters(client, name)).toMatchObject([letter]);
    expect(signals.filter(({ aborted }) => aborted)).toHaveLength(2);
  });

  test("renew the lock of a long job, and find an added partition", async () => {
    const { name, open } = await createQueue(client);
    const lockMs = isKafka ? 15_000 : 2_000;
    await setLockDuration(name, lockMs);
    await using jobs = open();
    await jobs.add({ value: 1.5 * lockMs });
    const attempts: number[] = [];
    let finished = 0;
    void jobs.run(
      async ({ value }, { attempt, signal }) => {
        attempts.push(attempt);
        await setTimeout(value ?? 0, null, { signal });
        finished++;
      },
      { concurrency: 2 },
    );
    await expect.poll(() => attempts).toEqual([1]);
    await client.admin().createPartitions([{ name, count: 2 }]);
    await jobs.add({ value: 0, partition: 1 });
    await expect.poll(() => finished).toBe(2);
    expect(attempts).toEqual([1, 1]);
  });

  test.skipIf(isKafka)("decode registry serdes, also for delayed jobs", async () => {
    const value = avro({ type: "record", name: "Mail", fields: [{ name: "to", type: "string" }] });
    const { name } = await createQueue(client);
    await using jobs = client.queue({ name, value }, { group: name });
    await jobs.addMany([{ value: { to: "ada" } }, { value: { to: "bob" } }], { delayMs: 1 });
    await jobs.add({ value: { to: "eve" } });
    const seen = new Set<unknown>();
    void jobs.run((job) => seen.add(job.value?.to));
    await expect.poll(() => seen).toEqual(new Set(["ada", "bob", "eve"]));
  });

  test.skipIf(isKafka)("see changes to delayed jobs whose schema was pending", async () => {
    const { name } = await createQueue(client);
    await using jobs = client.queue({ name, value: avro("string") }, { group: name });
    const [, isCancelled] = await Promise.all([
      jobs.add({ value: "cancelled" }, { id: "a", delayMs: 3_600_000 }),
      jobs.cancel("a"),
      jobs.add({ value: "replaced" }, { id: "b", delayMs: 3_600_000 }),
      jobs.add({ value: "latest" }, { id: "b", delayMs: 1 }),
    ]);
    expect(isCancelled).toBe(true);
    const seen: unknown[] = [];
    void jobs.run((job) => seen.push(job.value));
    await expect.poll(() => seen).toEqual(["latest"]);
  });
});

describe.skipIf(lacksQueues)("after a kill", () => {
  test("a worker's jobs return after the grace period of 5 s", async () => {
    const { name, open } = await createQueue(client, 3);
    await using jobs = open();
    await jobs.addMany(numbered(6));
    const child = await startWorker(name, 6);
    const times: number[] = [];
    void jobs.run(() => times.push(performance.now()), { concurrency: 6 });
    await jobs.add({ value: 6, partition: 0 });
    await expect.poll(() => times).toHaveLength(1);
    const killedMs = performance.now();
    child.kill("SIGKILL");
    await expect.poll(() => times).toHaveLength(7);
    expect(Math.max(...times) - killedMs).toBeLessThan(isKafka ? 60_000 : 6_500);
  });

  test("a job that keeps losing its worker becomes a dead letter", async () => {
    const { name, open } = await createQueue(client);
    await using jobs = open();
    await jobs.add({ key: "poison", value: 1 });
    if (!isKafka) await setLockDuration(name, 1_000);
    for (let crashes = 0; crashes < (isKafka ? 2 : 4); crashes++) {
      const child = await startWorker(name, 1);
      child.kill("SIGKILL");
      await once(child, "exit");
    }
    void jobs.run(() => {}, { retry: { attempts: 2 } });
    const letter = {
      key: "poison",
      value: "1",
      ...(isKafka ? { attempts: "2" } : { error: "WorkerLost" }),
    };
    await expect.poll(() => deadLetters(client, name)).toMatchObject([letter]);
  });

  test("of the coordinator, which also leads a partition, no job is lost", async () => {
    const { name, open } = await createQueue(client, 3);
    await using jobs = open();
    await jobs.addMany(numbered(3, 3));
    const gate = Promise.withResolvers<void>();
    const signals: AbortSignal[] = [];
    const done = new Set<unknown>();
    void jobs.run(
      async ({ value }, { signal }) => {
        signals.push(signal);
        await gate.promise;
        if (!signal.aborted) done.add(value);
      },
      { concurrency: 10 },
    );
    await expect.poll(() => signals).toHaveLength(3);
    await jobs.addMany(numbered(300, 3).slice(3));
    const admin = client.admin();
    const { coordinator } = await admin.describeQueue(name);
    const { brokers } = await admin.describeCluster();
    const nodeId = brokers.find(({ port }) => port === coordinator.port)?.nodeId;
    const killed = cluster.nodes.find((node) => node.nodeId === nodeId);
    await killed?.kill();
    await expect.poll(() => signals.some(({ aborted }) => aborted)).toBe(isKafka);
    gate.resolve();
    await expect.poll(() => done.size).toBe(300);
    await expect.poll(() => jobs.counts()).toMatchObject({ ready: 0, active: 0, dead: 0 });
    expect(isKafka || signals.length === 300).toBe(true);
    await killed?.start();
  });
});

test.skipIf(lacksQueues)("a worker names each missing ACL, and changes nothing twice", async () => {
  await using secured = await startCluster({ brokers: 1, secure: true });
  await using superUser = new Client(secured.clientOptions);
  const { name, open } = await createQueue(superUser);
  const user = await secured.security.createUser(name, { consume: [name], groups: [name] });
  await using restricted = new Client(user.clientOptions);
  const jobs = open(restricted);
  const run = () => jobs.run(() => void jobs.close());
  await expect(run()).rejects.toThrow(/Grant DescribeConfigs on that group/);
  const acl = { principal: user.principal, operation: "describeConfigs" } as const;
  await superUser.admin().createAcls([
    { ...acl, resourceType: "group", resourceName: name },
    { ...acl, resourceType: "topic", resourceName: "*" },
  ]);
  await expect(run()).rejects.toThrow(`sordini topic create ${deadLetterTopicOf(name)} --config`);
  const config = { "errors.deadletterqueue.group.enable": "true" };
  await superUser.admin().createTopics([{ name: deadLetterTopicOf(name), config }]);
  await expect(run()).rejects.toThrow(`--group ${name} share.auto.offset.reset=earliest`);
  const privileged = open();
  await privileged.addMany(numbered(2));
  await privileged.run(() => void privileged.close());
  await run();
});
