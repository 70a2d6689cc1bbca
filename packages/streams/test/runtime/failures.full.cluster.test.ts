import { spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { Client } from "@sordini/client";
import { startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import {
  createTopics,
  read,
  readAtLeast,
  runningTasks,
  stateDirectory,
  tenWords,
  until,
} from "./support.ts";
import { wordCount } from "./word-count.ts";

let cluster: TestCluster;
let client: Client;

beforeAll(async () => {
  cluster = await startCluster({
    brokers: 3,
    settings: {
      "group.consumer.min.session.timeout.ms": "3000",
      "group.consumer.session.timeout.ms": "6000",
      "group.consumer.min.heartbeat.interval.ms": "500",
      "group.consumer.heartbeat.interval.ms": "1000",
      "transaction.abort.timed.out.transaction.cleanup.interval.ms": "1000",
    },
  });
  client = new Client({ bootstrap: cluster.bootstrap });
});

afterAll(async () => {
  await client?.close({ timeoutMs: 0 });
  await cluster?.close();
});

/** Creates the topics of a word count, and keeps sending words until `verify` is called. */
async function startLoad(name: string) {
  const { app, words, counts } = wordCount(name);
  await createTopics(client, 2, [words, counts]);
  const producer = client.producer({ lingerMs: 10 });
  let sent = 0;
  const stop = new AbortController();
  const sending = (async () => {
    for (; !stop.signal.aborted; sent += 10) await producer.sendMany(words, tenWords(10));
  })();
  /** Checks that the counts of each word are 1, 2, 3 and so on, without a gap or a repetition. */
  const verify = async () => {
    stop.abort();
    await sending;
    const byWord = Map.groupBy(await readAtLeast(client, counts, sent), ({ key }) => key);
    const expected = Array.from({ length: sent / 10 }, (_, index) => index + 1);
    expect(byWord.size).toBe(10);
    for (const records of byWord.values()) expect(records.map((r) => r.value)).toEqual(expected);
  };
  return { app, counts, verify };
}

async function startProcess(name: string, stateDir = stateDirectory()) {
  const program = fileURLToPath(new URL("./instance-process.ts", import.meta.url));
  const child = spawn(process.execPath, [program, cluster.bootstrap, name, stateDir], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  await once(child.stdout, "data");
  return child;
}

async function untilProgress(app: { readonly counts: { readonly processed: number } }) {
  const { processed } = app.counts;
  await until(() => app.counts.processed >= processed + 200);
}

test("a standby takes over the tasks of a killed instance", async () => {
  const { app, verify } = await startLoad("killed");
  await using standby = await app.start(client, { stateDir: stateDirectory(), standby: true });
  const child = await startProcess("killed");
  await until(() => standby.tasks.length === 2);
  await untilProgress(standby);
  child.kill("SIGKILL");
  await until(() => runningTasks(standby) === 4);
  await verify();
});

test("results stay exact if an instance restarts after a kill with held changes", async () => {
  const { app, counts, verify } = await startLoad("held");
  const stateDir = stateDirectory();
  await using first = await app.start(client, { stateDir });
  await readAtLeast(client, counts, 100);
  await first.close();
  const child = await startProcess("held", stateDir);
  await readAtLeast(client, counts, (await read(client, counts)).length + 200);
  child.kill("SIGKILL");
  await once(child, "exit");
  const startOffsets: number[] = [];
  await using restarted = await app.start(client, {
    stateDir,
    onHydration: ({ startOffset }) => void startOffsets.push(startOffset),
  });
  await untilProgress(restarted);
  await verify();
  expect(Math.max(...startOffsets)).toBeGreaterThan(0);
});

test("a paused instance commits nothing when it wakes up, rejoins, and exits cleanly", async () => {
  const { app, verify } = await startLoad("zombie");
  await using survivor = await app.start(client, { stateDir: stateDirectory() });
  const child = await startProcess("zombie");
  await until(() => survivor.tasks.length === 2);
  await untilProgress(survivor);
  child.kill("SIGSTOP");
  await until(() => runningTasks(survivor) === 4);
  await untilProgress(survivor);
  child.kill("SIGCONT");
  await until(() => survivor.tasks.length === 2);
  await untilProgress(survivor);
  await verify();
  // The process exits only if no timer, socket or lock is left.
  child.stdin.end();
  expect(await once(child, "exit")).toEqual([0, null]);
});

test("results stay exact while each broker is killed during commits", async () => {
  const { app, verify } = await startLoad("brokers");
  await using instance = await app.start(client, { stateDir: stateDirectory() });
  for (const node of cluster.nodes) {
    await untilProgress(instance);
    await node.kill();
    await untilProgress(instance);
    await node.start();
    await until(async () => {
      const topics = await client.admin().describeTopics(["brokers-in", "brokers-out"]);
      return topics.every(({ partitions }) => partitions.every(({ isr }) => isr.length === 3));
    });
  }
  await verify();
});
