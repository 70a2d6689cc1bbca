import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Client } from "@sordini/client";
import { type Cluster, createCluster } from "@sordini/testing";
import { checkHistory, type HistoryEvent, unknownRecord } from "@sordini/toolkit/history";
import { untilWithRetries } from "@sordini/toolkit/until";
import { ClusterView } from "../cluster/cluster-view.ts";
import { nodeNames } from "../faults/victims.ts";
import { openKafkaJs } from "../load/generators/kafkajs.ts";
import { openSordini } from "../load/generators/sordini.ts";
import { closeOnInterrupt } from "../support/interruption.ts";
import type { LiveView } from "../support/live-view.ts";
import type { Metrics } from "../support/metrics.ts";
import { RunClock } from "../support/run-clock.ts";
import { FlightProducer, indexHeader, type Portion } from "./flight-producer.ts";
import { type Flight, flightsTopic, isFlight, loadFlights } from "./flights.ts";
import { type DemoGroupReport, runGroupDemo } from "./group.ts";
import { DemoScreen } from "./screen.ts";
import { bundleServer } from "./server.ts";
import { type DemoTransactionsReport, runTransactionsDemo } from "./transactions.ts";

export interface DemoReport extends Metrics {
  readonly flights: number;
  /** For each client library, the time from the kill to the next acknowledged flight. */
  readonly failovers: readonly { readonly client: string; readonly ms: number }[];
  /** The number of records whose key or fields differ from the flight that was sent. */
  readonly different: number;
  readonly group: DemoGroupReport;
  readonly transactions: DemoTransactionsReport;
  /** One message for each violated guarantee. Empty if the demo passed. */
  readonly violations: readonly string[];
}

const brokers = 3;
const partitions = 3;
const flightsPerSecond = 8000;
const failoverMsMax = 30_000;
const rejoinMsMax = 30_000;
/** How long the killed node stays down after its partition has failed over. */
const downMs = 300;

/** Each client produces half of the flights, and a leader is killed while it does. */
const senders = [
  { client: "the Sordini SDK", open: openSordini },
  { client: "kafkajs", open: openKafkaJs },
] as const;

/**
 * Runs the demo. It produces 20,000 real flights to a three-node cluster, half with the Sordini SDK
 * and half with kafkajs, and kills a partition leader during each half. It then compares every
 * record with what was sent, reads the topic with a consumer group (demo-group.ts), and processes
 * it in transactions (demo-transactions.ts). Throws if the cluster does not start or recover.
 */
export async function runDemo(view: LiveView): Promise<DemoReport> {
  const flights = loadFlights();
  await using cluster = await createCluster({ brokers });
  using _interruption = closeOnInterrupt(cluster);
  const clock = new RunClock();
  const program = await bundleServer(join(cluster.directory, "server"));
  await Promise.all(cluster.nodes.map((node) => node.start({ program })));
  const connection = { bootstrap: cluster.bootstrap, clientId: "demo" };
  await using client = new Client(connection);
  const admin = client.admin();
  const { name } = flightsTopic;
  await admin.createTopics([{ name, partitions, replicationFactor: brokers }]);
  view.log(`Started ${brokers} nodes and created topic "${name}" with ${partitions} partitions`);

  const clusterView = new ClusterView(admin, name);
  const producers: FlightProducer[] = [];
  const screen = new DemoScreen({ cluster, clusterView, producers, view, total: flights.length });
  const failovers: { client: string; ms: number }[] = [];
  screen.start();
  try {
    for (const [index, sender] of senders.entries()) {
      const generator = sender.open({ ...connection, topic: name, partitions });
      const portion = portionOf(index, flights.length);
      const producer = new FlightProducer({ generator, flights, portion, flightsPerSecond, clock });
      producers.push(producer);
      const context = { cluster, program, clusterView, producer, view, clock };
      const ms = await produceThroughKill(context, sender);
      failovers.push({ client: sender.client, ms });
      await generator.close();
      await clusterView.untilInSync(rejoinMsMax);
    }
  } finally {
    screen.stop();
  }
  view.log(`\nReading all ${flights.length} flights back and comparing them with what was sent`);
  const { reads, different } = await readBack(client, flights);
  const verdict = checkHistory([...producers.flatMap(({ history }) => history), ...reads]);
  const { acknowledged, lost, reordered, duplicated, read } = verdict;
  const group = await runGroupDemo({ cluster, client, view, partitions, total: flights.length });
  // The topic of the transaction coordinator can only be created with all three brokers.
  for (const node of cluster.nodes) if (!node.isRunning) await node.start({ program });
  await clusterView.untilInSync(rejoinMsMax);
  const transactions = await runTransactionsDemo({ cluster, client, view, flights });
  const times = failovers.map(({ ms }) => ms);
  return {
    acknowledged,
    read,
    lost,
    reordered,
    duplicated,
    kills: failovers.length,
    startMs: Math.round(producers[0]?.firstAcknowledgedMs ?? 0),
    failovers,
    failoverP50Ms: Math.min(...times),
    failoverP99Ms: Math.max(...times),
    flights: flights.length,
    different: different.length,
    group,
    transactions,
    violations: [
      ...producers.flatMap(({ failures }) => failures),
      ...verdict.violations.map(({ checker, text }) => `${checker}: ${text}`),
      ...different,
      ...group.violations,
      ...transactions.violations,
    ],
  };
}

function portionOf(index: number, total: number): Portion {
  const bound = (sender: number): number => Math.floor((total * sender) / senders.length);
  return { from: bound(index), to: bound(index + 1) };
}

interface DemoContext {
  readonly cluster: Cluster;
  /** The entry file of the server. */
  readonly program: string;
  readonly clusterView: ClusterView;
  readonly producer: FlightProducer;
  readonly view: LiveView;
  readonly clock: RunClock;
}

/**
 * Produces one portion of the flights and kills a leader halfway. Returns the failover time in ms.
 */
async function produceThroughKill(
  context: DemoContext,
  { client }: { client: string },
): Promise<number> {
  const { producer, view } = context;
  view.log(`\nProducing ${producer.total} flights with ${client} (acks=all)`);
  const sending = producer.sendAll();
  sending.catch(() => undefined); // The `await` below rethrows any error.
  await untilAcknowledged(producer, producer.total / 2);
  const failoverMs = await killLeader(context);
  await sending;
  return failoverMs;
}

async function untilAcknowledged(producer: FlightProducer, count: number): Promise<void> {
  const what = `${count} flights are acknowledged`;
  await untilWithRetries({ what, maxMs: failoverMsMax }, () =>
    Promise.resolve(producer.acknowledged >= count),
  );
}

/** Kills and restarts a leader. Returns how long its partition rejected writes, in ms. */
async function killLeader({ cluster, program, clusterView, producer, view, clock }: DemoContext) {
  const target = (await clusterView.partitions()).find(({ leader }) => leader !== null);
  if (target === undefined || target.leader === null) throw new Error("No partition has a leader");
  const node = cluster.node(target.leader);
  const name = `flights-${target.partition}`;
  const victim = `${nodeNames([node.nodeId])} (pid ${node.pid}), the leader of ${name}`;
  const recovery = producer.recoveryOf(target.partition);
  await node.kill();
  view.log(`  kill -9 ${victim}, after ${producer.acknowledged} flights`);
  const failoverMs = await recovery.within(failoverMsMax);
  if (failoverMs === null) {
    throw new Error(`Partition ${name} accepted no writes within ${failoverMsMax} ms of the kill`);
  }
  view.log(`  Writes to ${name} resumed after ${Math.round(failoverMs)} ms`);
  await sleep(downMs);
  const startedMs = clock.now();
  await node.start({ program });
  view.log(`  Node ${node.nodeId} restarted in ${Math.round(clock.now() - startedMs)} ms`);
  return Math.round(failoverMs);
}

interface ReadBack {
  readonly reads: readonly HistoryEvent[];
  /** One message for each record that differs from the flight named in its header. */
  readonly different: readonly string[];
}

async function readBack(client: Client, flights: readonly Flight[]): Promise<ReadBack> {
  const reads: HistoryEvent[] = [];
  const different: string[] = [];
  const consumer = client.consumer({ from: "earliest", stopAtEnd: true });
  for await (const batch of consumer.batches([flightsTopic])) {
    for (const { partition, offset, key, value, headers } of batch) {
      const name = Number(headers.get(indexHeader) ?? unknownRecord);
      reads.push({ kind: "read", atMs: 0, reader: "demo", partition, offset, name });
      const flight = flights[name];
      if (flight !== undefined && isFlight(flight, key, value)) continue;
      different.push(`Offset ${offset} of flights-${partition} differs from flight ${name}`);
    }
  }
  return { reads, different };
}
