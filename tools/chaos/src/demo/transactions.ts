import { spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import type { Client, Isolation } from "@sordini/client";
import type { Cluster } from "@sordini/testing";
import { untilWithRetries } from "@sordini/toolkit/until";
import type { LiveView } from "../support/live-view.ts";
import { type Flight, milesTopic } from "./flights.ts";
import { Totals } from "./totals.ts";

export interface DemoTransactionsReport {
  /** The totals of the committed output. */
  readonly flights: number;
  readonly miles: number;
  readonly airports: number;
  /** The number of stored records that belong to aborted transactions. */
  readonly aborted: number;
  /** One message for each airport whose totals differ from those of the data set. */
  readonly violations: readonly string[];
}

export interface DemoTransactionsParts {
  readonly cluster: Cluster;
  readonly client: Client;
  readonly view: LiveView;
  /** The flights in the input topic. */
  readonly flights: readonly Flight[];
}

const waitMsMax = 60_000;
/** How many records the open transaction must have stored before its worker is killed. */
const uncommittedMin = 500;

/**
 * Runs the third part of the demo, in which a worker process books the miles of each flight in
 * transactions. It is killed inside one, and a second worker finishes the job. Throws if a worker
 * fails or a transaction stays open.
 */
export async function runTransactionsDemo(
  parts: DemoTransactionsParts,
): Promise<DemoTransactionsReport> {
  const { cluster, client, view, flights } = parts;
  const output = { name: milesTopic.name, partitions: 3, replicationFactor: cluster.nodes.length };
  await client.admin().createTopics([output]);
  view.log("\nAdding up the miles of each airport exactly once, in transactions");

  await using first = startWorker(cluster, "worker-1");
  await untilInsideTransaction(client);
  await first.kill();
  view.log("  kill -9 worker-1 in the middle of a transaction");
  await using second = startWorker(cluster, "worker-2");
  await second.untilFinished();

  await untilNoneIsOpen(client);
  const committed = await readTotals(client, "read_committed");
  const aborted = (await readTotals(client, "read_uncommitted")).flights - committed.flights;
  view.log(`  worker-2 took over, and the ${aborted} uncommitted records were aborted`);
  const expected = new Totals();
  for (const { origin, distance } of flights) expected.add(origin, distance);
  return {
    flights: committed.flights,
    miles: committed.miles,
    airports: committed.airports,
    aborted,
    violations: committed.differencesFrom(expected),
  };
}

function startWorker({ bootstrap }: Cluster, transactionalId: string) {
  const program = fileURLToPath(new URL("./worker.ts", import.meta.url));
  const child = spawn(process.execPath, [program, bootstrap, transactionalId], {
    stdio: ["pipe", "ignore", "inherit"],
    timeout: waitMsMax,
  });
  const exited = once(child, "exit");
  const kill = async (): Promise<void> => {
    child.kill("SIGKILL");
    await exited;
  };
  return {
    kill,
    [Symbol.asyncDispose]: kill,
    /** Resolves when the worker has processed the whole topic, and rejects if it ends otherwise. */
    async untilFinished(): Promise<void> {
      const [code, signal] = await exited;
      if (code !== 0) throw new Error(`${transactionalId} exited with ${code ?? signal}`);
    },
  };
}

/** Waits until one transaction has committed and the next one has stored some records. */
async function untilInsideTransaction(client: Client): Promise<void> {
  const committed = { what: "the first transaction has committed", maxMs: waitMsMax };
  await untilWithRetries(committed, async () => (await endOf(client, "read_committed")) > 0);
  const target = (await endOf(client, "read_uncommitted")) + uncommittedMin;
  const open = { what: "the second transaction has stored records", maxMs: waitMsMax };
  await untilWithRetries(open, async () => (await endOf(client, "read_uncommitted")) >= target);
}

/** A commit becomes visible only when its markers have followed it. */
async function untilNoneIsOpen(client: Client): Promise<void> {
  await untilWithRetries(
    { what: "every transaction has ended", maxMs: waitMsMax },
    async () =>
      (await endOf(client, "read_committed")) === (await endOf(client, "read_uncommitted")),
  );
}

/** Returns the sum of the output's end offsets. */
async function endOf(client: Client, isolation: Isolation): Promise<number> {
  const ends = await client.admin().listOffsets([milesTopic.name], "latest", { isolation });
  return ends.reduce((sum, { offset }) => sum + (offset ?? 0), 0);
}

async function readTotals(client: Client, isolation: Isolation): Promise<Totals> {
  const totals = new Totals();
  await using consumer = client.consumer({ from: "earliest", stopAtEnd: true, isolation });
  for await (const batch of consumer.batches([milesTopic])) {
    for (const { key, value } of batch) totals.add(key ?? "", value ?? 0);
  }
  return totals;
}
