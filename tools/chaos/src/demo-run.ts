import { setTimeout as sleep } from "node:timers/promises";
import { Client } from "@sordini/client";
import { type HistoryEvent, checkHistory, unknownRecord } from "@sordini/sim";
import { type Cluster, createCluster } from "@sordini/testing";
import { ClusterView } from "./cluster-view.ts";
import { type DemoGroupReport, runGroupAct } from "./demo-group.ts";
import { DemoScreen } from "./demo-screen.ts";
import { nodeNames } from "./faults/victims.ts";
import type { Figures } from "./figures.ts";
import { FlightProducer, indexHeader, type Share } from "./flight-producer.ts";
import { type Flight, flightsTopic, isFlight, loadFlights } from "./flights.ts";
import { openKafkaJs } from "./generators/kafkajs.ts";
import { openSordini } from "./generators/sordini.ts";
import { closeOnInterrupt } from "./interruption.ts";
import type { LiveView } from "./live-view.ts";
import { RunClock } from "./run-clock.ts";
import { until } from "./waiting.ts";

export interface DemoReport extends Figures {
  readonly flights: number;
  /** The kill to the next acknowledged flight, as each client library had it. */
  readonly failovers: readonly { readonly client: string; readonly ms: number }[];
  /** Records whose key or fields are not those of the flight that was sent. */
  readonly different: number;
  readonly group: DemoGroupReport;
  /** Sentences; empty when all is well. */
  readonly violations: readonly string[];
}

const brokers = 3;
const partitions = 3;
const flightsPerSecond = 8000;
const failoverMsMax = 30_000;
const rejoinMsMax = 30_000;
/** How long the killed node stays away once its partition has moved on. */
const downMs = 300;

/** Each sends its half of the flights, and loses a leader meanwhile. */
const senders = [
  { client: "our SDK", open: openSordini },
  { client: "kafkajs", open: openKafkaJs },
] as const;

/**
 * The promise in half a minute: 20,000 real flights into three processes, half of them by our SDK
 * and half by kafkajs, `kill -9` of a leader under each, and every record compared. Then a consumer
 * group reads them (demo-group.ts). Throws when the cluster does not start or recover.
 */
export async function runDemo(view: LiveView): Promise<DemoReport> {
  const flights = loadFlights();
  await using cluster = await createCluster({ brokers });
  using _interruption = closeOnInterrupt(cluster);
  const clock = new RunClock();
  await Promise.all(cluster.nodes.map((node) => node.start()));
  await using client = new Client({ bootstrap: cluster.bootstrap, clientId: "demo" });
  const admin = client.admin();
  const { name } = flightsTopic;
  await admin.createTopics([{ name, partitions, replicationFactor: brokers }]);

  const clusterView = new ClusterView(admin, name);
  const producers: FlightProducer[] = [];
  const screen = new DemoScreen({ cluster, clusterView, producers, view, total: flights.length });
  const failovers: { client: string; ms: number }[] = [];
  screen.start();
  try {
    for (const [index, sender] of senders.entries()) {
      const generator = sender.open({
        ...{ bootstrap: cluster.bootstrap, clientId: "demo", topic: name, partitions },
      });
      const share = shareOf(index, flights.length);
      const producer = new FlightProducer({ generator, flights, share, flightsPerSecond, clock });
      producers.push(producer);
      const ms = await sendThroughAKill({ cluster, clusterView, producer, view, clock }, sender);
      failovers.push({ client: sender.client, ms });
      await generator.close();
      await clusterView.untilWhole(rejoinMsMax);
    }
  } finally {
    screen.stop();
  }
  view.tell(`all ${flights.length} flights sent, reading them back`);
  const { reads, different } = await readBack(client, flights);
  const verdict = checkHistory([...producers.flatMap(({ history }) => history), ...reads]);
  const { acknowledged, lost, reordered, duplicated, read } = verdict;
  const group = await runGroupAct({ cluster, client, view, partitions, total: flights.length });
  const times = failovers.map(({ ms }) => ms);
  return {
    ...{ acknowledged, read, lost, reordered, duplicated, kills: failovers.length },
    ...{ startMs: Math.round(producers[0]?.firstAcknowledgedMs ?? 0), failovers },
    ...{ failoverP50Ms: Math.min(...times), failoverP99Ms: Math.max(...times) },
    ...{ flights: flights.length, different: different.length, group },
    violations: [
      ...producers.flatMap(({ failures }) => failures),
      ...verdict.violations.map(({ checker, text }) => `${checker}: ${text}`),
      ...different,
      ...group.violations,
    ],
  };
}

function shareOf(index: number, total: number): Share {
  const bound = (place: number): number => Math.floor((total * place) / senders.length);
  return { from: bound(index), to: bound(index + 1) };
}

interface Stage {
  readonly cluster: Cluster;
  readonly clusterView: ClusterView;
  readonly producer: FlightProducer;
  readonly view: LiveView;
  readonly clock: RunClock;
}

/** Sends all flights of a producer; half-way a leader dies. Resolves to the failover in ms. */
async function sendThroughAKill(stage: Stage, { client }: { client: string }): Promise<number> {
  const { producer, view } = stage;
  const sending = producer.sendAll();
  sending.catch(() => undefined); // what went wrong is thrown where it is awaited
  await untilAcknowledged(producer, 1);
  const firstMs = Math.round(producer.firstAcknowledgedMs ?? 0);
  view.tell(
    `${client} sends ${producer.total} flights, the first is acknowledged at ${firstMs} ms`,
  );
  await untilAcknowledged(producer, producer.total / 2);
  const failoverMs = await killLeader(stage);
  await sending;
  return failoverMs;
}

async function untilAcknowledged(producer: FlightProducer, count: number): Promise<void> {
  const what = `${count} flights are acknowledged`;
  await until({ what, maxMs: failoverMsMax }, () =>
    Promise.resolve(producer.acknowledged >= count),
  );
}

/** Resolves to the milliseconds in which its partition took no record; the node is back then. */
async function killLeader({ cluster, clusterView, producer, view, clock }: Stage) {
  const led = (await clusterView.partitions()).find(({ leader }) => leader !== null);
  if (led?.leader === undefined || led.leader === null)
    throw new Error("no partition has a leader");
  const node = cluster.node(led.leader);
  const who = `${nodeNames([node.nodeId])} (pid ${node.pid}), leader of flights-${led.partition}`;
  const recovery = producer.recoveryOf(led.partition);
  await node.kill();
  view.tell(`${producer.acknowledged} acknowledged: kill -9 ${who}`);
  const failoverMs = await recovery.within(failoverMsMax);
  if (failoverMs === null) {
    throw new Error(`flights-${led.partition} took no record within ${failoverMsMax} ms`);
  }
  view.tell(`flights-${led.partition} takes flights again, ${Math.round(failoverMs)} ms later`);
  await sleep(downMs);
  const startedMs = clock.now();
  await node.start();
  view.tell(
    `node ${node.nodeId} is back, ${Math.round(clock.now() - startedMs)} ms after its start`,
  );
  return Math.round(failoverMs);
}

interface ReadBack {
  readonly reads: readonly HistoryEvent[];
  /** A sentence for each record that is not the flight whose index it bears. */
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
      different.push(`flights-${partition} ${offset} is not flight ${name} as it was sent`);
    }
  }
  return { reads, different };
}
