import { join } from "node:path";
import { Client } from "@sordini/client";
import { type Cluster, createCluster } from "@sordini/testing";
import { ClusterView } from "../cluster/cluster-view.ts";
import { InstanceProcess } from "../cluster/instance-process.ts";
import { closeOnInterrupt } from "../support/interruption.ts";
import { type LiveView, progressBar } from "../support/live-view.ts";
import { AppView, partitionName, shortSessions } from "../workloads/app-view.ts";
import { type Comparison, compare, type Result } from "../workloads/comparison.ts";
import { PacedProducer } from "../workloads/streams/paced-producer.ts";
import { delaysOf, delaysTopic, type HourlyDelays, windowName } from "./delays.ts";
import { type Flight, flightsTopic, loadFlights } from "./flights.ts";

export interface StreamsDemoReport {
  /** The number of flights. */
  readonly records: number;
  readonly airports: number;
  /** The number of windows in the direct computation. */
  readonly windows: number;
  readonly comparison: Comparison;
  /** Describes the committed result with the largest total delay. */
  readonly worst: string;
  /** One message for each window that is missing, extra, repeated or different. */
  readonly violations: readonly string[];
}

interface Demo {
  readonly cluster: Cluster;
  readonly client: Client;
  readonly instances: readonly InstanceProcess[];
  readonly app: AppView;
  readonly producer: PacedProducer<typeof flightsTopic>;
  readonly view: LiveView;
}

const example = "../../../../examples/flight-delays/src/main.ts";
const brokers = 3;
const partitions = 6;
/** The rate is low during a recovery, so that the input does not run out on a slow machine. */
const flightsPerSecond = { normal: 4000, recovering: 100 } as const;
const killsAfter = { instance: 5000, broker: 10_000 } as const;
const redrawMs = 100;

/**
 * Runs examples/flight-delays on three instances while the flights are produced, kills an instance
 * and a broker, and compares the committed output with a direct computation. Throws if the cluster
 * or the app does not start or recover.
 */
export async function runStreamsDemo(view: LiveView): Promise<StreamsDemoReport> {
  const flights = loadFlights();
  // The stack closes the instances first, because their state is in the cluster's directory.
  await using stack = new AsyncDisposableStack();
  const cluster = stack.use(await createCluster({ brokers, settings: shortSessions }));
  using _interruption = closeOnInterrupt({ close: () => stack.disposeAsync() });
  await Promise.all(cluster.nodes.map((node) => node.start()));
  const client = new Client({ bootstrap: cluster.bootstrap, clientId: "demo" });
  // After a failure, the client must not wait for records that the cluster cannot acknowledge.
  await using _client = { [Symbol.asyncDispose]: () => client.close({ timeoutMs: 0 }) };
  await createTopics(client);
  view.log(`Started ${brokers} nodes and created topic "flights" with ${partitions} partitions`);

  const instances = [1, 2, 3].map((number) => stack.use(startInstance(cluster, number)));
  const app = new AppView(client, "flight-delays", () => instances);
  const producer = new PacedProducer(client.producer(), flightsTopic, flightsPerSecond.normal);
  const demo = { cluster, client, instances, app, producer, view };
  await app.untilBalanced();
  view.log(`Started ${instances.length} instances of examples/flight-delays`);
  await logAssignments(demo);

  view.log(`\nProducing ${flights.length} flights, whose delays are added up by airport and hour`);
  await produceThroughKills(demo, flights);
  const expected = delaysOf(flights);
  await closeLastHours(demo, flights);
  await app.untilWritten(delaysTopic.name, { count: expected.size, quietMs: 20_000 });
  await Promise.all(instances.filter((each) => each.isRunning).map((each) => each.stop()));

  view.log("\nReading the committed results and comparing them with a direct computation");
  const output = await app.read(delaysTopic);
  const results = output.map(({ key, value }): Result => [windowName(key, value?.hour), value]);
  const comparison = compare(results, expected);
  return {
    records: flights.length,
    airports: new Set(flights.map(({ origin }) => origin)).size,
    windows: expected.size,
    comparison,
    worst: describeWorst(output),
    violations: comparison.violations,
  };
}

async function createTopics(client: Client): Promise<void> {
  const shape = { partitions, replicationFactor: brokers };
  await client.admin().createTopics([
    { name: flightsTopic.name, ...shape },
    { name: "flights-invalid", ...shape, partitions: 1 },
    // The results have timestamps in 2001, so any time limit would delete them.
    { name: delaysTopic.name, ...shape, config: { "retention.ms": "-1" } },
  ]);
}

function startInstance({ bootstrap, directory }: Cluster, number: number): InstanceProcess {
  const name = `instance-${number}`;
  return new InstanceProcess({
    name,
    program: new URL(example, import.meta.url),
    bootstrap,
    stateDir: join(directory, name),
    logFile: join(directory, `${name}.log`),
    environment: { PORT: "0" },
  });
}

async function logAssignments({ app, instances, view }: Demo): Promise<void> {
  const assignments = await app.assignments();
  for (const { name } of instances) {
    const owned = assignments.get(name)?.map(partitionName);
    if (owned !== undefined) view.log(`  ${name} processes ${owned.toSorted().join(", ")}`);
  }
}

async function produceThroughKills(demo: Demo, flights: readonly Flight[]): Promise<void> {
  const { producer, view } = demo;
  const redraw = setInterval(() => view.show(() => statusOf(demo, flights.length)), redrawMs);
  try {
    const records = flights.map((flight) => ({ key: flight.origin, value: flight }));
    await Promise.all([producer.sendAll(records), killBoth(demo)]);
  } finally {
    clearInterval(redraw);
    view.clear();
  }
}

function statusOf({ cluster, instances, producer }: Demo, total: number): string[] {
  const { acknowledged } = producer;
  const statesOf = (processes: readonly { readonly isRunning: boolean }[]): string =>
    processes.map(({ isRunning }, at) => `${at + 1} ${isRunning ? "up" : "DOWN"}`).join("    ");
  return [
    "",
    `  flights    ${progressBar(acknowledged, total)} ${acknowledged} of ${total} acknowledged`,
    `  instances  ${statesOf(instances)}`,
    `  nodes      ${statesOf(cluster.nodes)}`,
  ];
}

async function killBoth(demo: Demo): Promise<void> {
  const { cluster, client, instances, app, view } = demo;
  await killAfter(demo, killsAfter.instance, async () => {
    const victim = instances[1] as InstanceProcess;
    await victim.kill();
    return `${victim.name} (pid ${victim.pid})`;
  });
  await app.untilBalanced();
  view.log("  The other instances hydrated its open hours from the changelog:");
  await logAssignments(demo);
  await killAfter(demo, killsAfter.broker, async () => {
    const [first] = await new ClusterView(client.admin(), flightsTopic.name).partitions();
    const victim = cluster.node(first?.leader ?? 1);
    const { nodeId, pid } = victim;
    await victim.kill();
    return `node ${nodeId} (pid ${pid}), the leader of flights-0`;
  });
}

/** Calls `kill`, which returns the name of its victim, and waits until the app has recovered. */
async function killAfter(demo: Demo, count: number, kill: () => Promise<string>): Promise<void> {
  const { app, producer, view } = demo;
  await app.until(`${count} flights are acknowledged`, async () => producer.acknowledged >= count);
  producer.recordsPerSecond = flightsPerSecond.recovering;
  // The kill only proves something if every task has committed some state by then.
  await app.untilProgress([flightsTopic.name]);
  const victim = await kill();
  const killedAtMs = performance.now();
  view.log(`\n  kill -9 ${victim}, after ${producer.acknowledged} flights`);
  await app.untilProgress([flightsTopic.name]);
  const elapsedMs = Math.round(performance.now() - killedAtMs);
  view.log(`  Every partition was committing new flights again after ${elapsedMs} ms`);
  producer.recordsPerSecond = flightsPerSecond.normal;
}

/** Only a later flight closes an hour. The hours of these flights stay open and have no result. */
async function closeLastHours({ client, app, view }: Demo, flights: readonly Flight[]) {
  view.log("\nClosing the last hours with one flight of the next day from each airport");
  const lastOfEach = new Map(flights.map((flight) => [flight.origin, flight]));
  const later = Array.from(lastOfEach, ([key, flight]) => ({
    key,
    value: { ...flight, date: "2001/04/01 12:00" },
  }));
  await client.producer().sendMany(flightsTopic, later);
  await app.untilProcessed(flightsTopic.name);
}

function describeWorst(output: readonly { key: string | null; value: HourlyDelays | null }[]) {
  const results = output.flatMap(({ key, value }) => (value === null ? [] : [{ key, ...value }]));
  const [worst] = results.sort((a, b) => b.totalMinutes - a.totalMinutes);
  if (worst === undefined) return "none";
  return `${windowName(worst.key, worst.hour)}, with ${worst.totalMinutes} minutes of delay`;
}
