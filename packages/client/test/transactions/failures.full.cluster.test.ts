import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { isKafka, startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { Client } from "../../src/index.ts";
import { createTopic, read, readSettled, sorted } from "./support.ts";

let cluster: TestCluster;
let client: Client;

beforeAll(async () => {
  const settings = {
    "transaction.abort.timed.out.transaction.cleanup.interval.ms": "1",
    // A worker that freezes, or dies with its coordinator, is replaced after this time.
    "group.consumer.session.timeout.ms": "10000",
    "group.consumer.min.session.timeout.ms": "10000",
  };
  cluster = await startCluster({ brokers: 3, settings });
  client = new Client({ bootstrap: cluster.bootstrap });
});

afterAll(async () => {
  await client.close({ timeoutMs: 0 });
  await cluster.close();
});

function startWorker(mode: "hold" | "copy", ...names: string[]) {
  const program = fileURLToPath(new URL("./worker-process.ts", import.meta.url));
  const child = spawn(process.execPath, [program, mode, cluster.bootstrap, ...names], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  let lineCount = 0;
  createInterface(child.stdout).on("line", () => lineCount++);
  return {
    child,
    exited: once(child, "exit"),
    get lineCount(): number {
      return lineCount;
    },
  };
}

// Kafka has no producer sessions.
test.skipIf(isKafka)("a killed producer does not block readers (I33)", async () => {
  const topic = await createTopic(client);
  const worker = startWorker("hold", topic.name, topic.name);
  await expect.poll(() => worker.lineCount).toBe(1);
  await using producer = client.producer();
  await producer.send(topic, { value: "behind" });
  expect(await read(client, topic)).toEqual([]);
  worker.child.kill("SIGKILL");
  expect(await readSettled(client, topic)).toEqual(["behind"]);
});

test("a producer goes on after its transaction has timed out", async () => {
  const topic = await createTopic(client);
  await using producer = client.producer({
    transactionalId: topic.name,
    transactionTimeoutMs: 3_000,
  });
  const slow = await producer.transaction();
  await slow.send(topic, { value: "too slow" });
  expect(await readSettled(client, topic)).toEqual([]);
  await expect(slow.commit()).rejects.toMatchObject({
    code: "TRANSACTION_ABORTED",
    retriable: true,
  });
  await using tx = await producer.transaction();
  await tx.send(topic, { value: "in time" });
  await tx.commit();
  expect(await readSettled(client, topic)).toEqual(["in time"]);
});

test("the output equals the input although workers and brokers fail (I36)", async () => {
  const input = await createTopic(client, 4);
  const output = await createTopic(client, 3);
  const start = (id: string) => startWorker("copy", `${input.name}-${id}`, output.name, input.name);
  await using producer = client.producer();
  const values: string[] = [];
  /** Produces input until the worker has handled 50 more records. */
  const keepBusy = (worker: ReturnType<typeof start>) => {
    const goal = worker.lineCount + 50;
    const feed = async (): Promise<number> => {
      const added = Array.from({ length: 20 }, (_, index) => String(values.length + index));
      values.push(...added);
      await producer.sendMany(
        input,
        added.map((value) => ({ key: value, value })),
      );
      return worker.lineCount;
    };
    return expect.poll(feed).toBeGreaterThanOrEqual(goal);
  };
  const steady = start("steady");
  let victim = start("victim");
  for (const node of cluster.nodes) {
    await keepBusy(victim);
    victim.child.kill("SIGKILL");
    await node.kill();
    await keepBusy(steady);
    await node.start();
    victim = start("victim");
  }

  // A frozen worker loses its partitions and its transaction, and must recover from both.
  await keepBusy(victim);
  victim.child.kill("SIGSTOP");
  const count = async () => (await read(client, output)).length;
  await expect
    .poll(count, { timeout: 300_000, interval: 500 })
    .toBeGreaterThanOrEqual(values.length);
  victim.child.kill("SIGCONT");
  const memberCount = async () =>
    (await client.admin().describeGroups([input.name]))[0]?.members.length;
  await expect.poll(memberCount).toBe(2);

  for (const { child } of [steady, victim]) child.stdin.end();
  expect(await Promise.all([steady.exited, victim.exited])).toEqual([
    [0, null],
    [0, null],
  ]);
  expect(sorted(await readSettled(client, output))).toEqual(values);
});
