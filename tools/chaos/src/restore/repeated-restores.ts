// Each cluster is restored from a backup of the one before it, and its applications continue.

import assert from "node:assert/strict";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Client } from "@sordini/client";
import { type Cluster, startCluster } from "@sordini/testing";
import { connectorsVersion, javaCommand } from "@sordini/toolkit/java";
import { fileSource } from "@sordini/toolkit/kafka-connect";
import { Program } from "@sordini/toolkit/program";
import type { Seaweed } from "@sordini/toolkit/seaweedfs";
import { untilWithRetries } from "@sordini/toolkit/until";
import { auditBank, bankTopics, type Customer, readTopic, transferUntil } from "./bank.ts";
import { waitMsMax } from "./load.ts";
import { log, sordini } from "./programs.ts";
import { settings } from "./source.ts";

const restoreCount = 10;
const transfersPerRound = 15;
const linesTopic = "lines";

/** What the applications had committed at some time. */
interface Progress {
  readonly customers: readonly Customer[];
  readonly lineCount: number;
}

interface Round {
  /** The number of restores so far. */
  readonly index: number;
  readonly cluster: Cluster;
  readonly client: Client;
  readonly java: readonly string[];
  /** Connect's input, which outlives the clusters. Line `n` is the number `n`. */
  readonly file: { readonly directory: string; lineCount: number };
}

/** Runs the bank and Kafka Connect on eleven clusters in a row. Throws if a result is not exact. */
export async function restoreRepeatedly(seaweed: Seaweed): Promise<void> {
  const java = await javaCommand({ logLevel: "error", version: connectorsVersion });
  using directory = mkdtempDisposableSync(join(tmpdir(), "sordini-connect-"));
  const file = { directory: directory.path, lineCount: 0 };
  const urlOf = (index: number) => seaweed.urlOf(`bank-${index}`);
  let required: Progress = { customers: [], lineCount: 0 };
  for (let index = 0; index <= restoreCount; index++) {
    await using cluster = await startCluster({ brokers: 3, objectStore: urlOf(index), settings });
    await using client = new Client(cluster.clientOptions);
    if (index > 0) {
      await sordini(`restore --from ${urlOf(index - 1)} --bootstrap ${cluster.bootstrap}`);
    } else {
      const topics = [...bankTopics, { name: linesTopic, partitions: 1 }];
      await client.admin().createTopics(topics.map((each) => ({ ...each, replicationFactor: 3 })));
    }
    const found = { customers: await auditBank(client), lineCount: await auditLines(client) };
    assert(hasReached(found, required), "The restore lacks work from before the backup");
    const transfers = found.customers.reduce((sum, each) => sum + each.transferCount, 0);
    log(`After ${index} restores, ${transfers} transfers and ${found.lineCount} lines are exact`);
    required = await backUpUnderLoad({ index, cluster, client, java, file }, found);
  }
}

/** Continues both applications, and returns what they had committed before the backup began. */
async function backUpUnderLoad(round: Round, start: Progress): Promise<Progress> {
  const { index, cluster, client, java, file } = round;
  const source = await fileSource(
    { ...file, bootstrap: cluster.bootstrap, output: linesTopic },
    20,
  );
  await using connect = new Program([...java, ...source.args]);
  connect.start();
  // A restored worker finds its connector and its position in its own topics.
  if (index === 0) await source.configure();
  const lineCountAtStart = file.lineCount;
  using _feeding = setInterval(() => void source.feed([String(file.lineCount++)]), 10);
  await untilWithRetries({ what: "Connect has copied new lines", maxMs: waitMsMax }, async () => {
    await sleep(500);
    return (await auditLines(client)) > lineCountAtStart;
  }).catch((error: Error) => assert.fail(`${error.message}\n${connect.stderr}`));

  const customers = structuredClone(start.customers);
  const stopping = new AbortController();
  const backUp = async (): Promise<Progress> => {
    await untilWithRetries(
      { what: "every customer has made transfers", maxMs: waitMsMax },
      async () => hasReached({ ...start, customers }, start, transfersPerRound),
    );
    const required = { lineCount: await auditLines(client), customers: structuredClone(customers) };
    if (index % 3 === 1) await Promise.all([completeBackup(client), killSoon(round)]);
    else await completeBackup(client);
    return required;
  };
  const [required] = await Promise.all([
    backUp().finally(() => stopping.abort()),
    ...customers.map((customer) => transferUntil(client, customer, stopping.signal)),
  ]);
  return required;
}

async function completeBackup(client: Client): Promise<void> {
  const { problems } = await client.admin().createBackup();
  assert.deepEqual(problems, [], "The backup is incomplete");
}

async function killSoon({ cluster, index }: Round): Promise<void> {
  const node = cluster.node(1 + (Math.floor(index / 3) % 3));
  await sleep(Math.random() * 100);
  log(`kill -9 broker ${node.nodeId} during the backup`);
  await node.kill();
}

/** Returns the number of lines in Connect's topic. Throws if one is missing or repeated. */
async function auditLines(client: Client): Promise<number> {
  const lines = await readTopic(client, linesTopic);
  const wrong = lines.findIndex(({ value }, index) => value !== String(index));
  assert.equal(wrong, -1, `Connect's record ${wrong} is line ${lines[wrong]?.value}`);
  return lines.length;
}

function hasReached(found: Progress, wanted: Progress, moreTransfers = 0): boolean {
  const hasTransfers = ({ transferCount }: Customer, index: number) =>
    (found.customers[index]?.transferCount ?? 0) >= transferCount + moreTransfers;
  return found.lineCount >= wanted.lineCount && wanted.customers.every(hasTransfers);
}
