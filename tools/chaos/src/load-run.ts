import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client } from "@sordini/client";
import { type Cluster, createCluster } from "@sordini/testing";
import { Chance } from "@sordini/toolkit/chance";
import type { Verdict } from "@sordini/toolkit/history";
import { ClusterLoad } from "./load/cluster-load.ts";
import { ClusterView } from "./cluster/cluster-view.ts";
import { createWorkloadUser, type Credentials } from "./cluster/credentials.ts";
import { generators } from "./load/generators/catalogue.ts";
import type { OpenGenerator } from "./load/generators/generator.ts";
import { type HistoryFile, checkHistoryFile, openHistory } from "./load/history-file.ts";
import { closeOnInterrupt } from "./support/interruption.ts";
import type { LiveView } from "./support/live-view.ts";
import { Nemesis } from "./nemesis.ts";
import type { CommonOptions } from "./options.ts";
import { readEverything, TailReader } from "./load/reader.ts";
import { rotations } from "./cluster/rotations.ts";
import { RunClock } from "./support/run-clock.ts";
import { errorMessageOf } from "./support/errors.ts";

/** Defines the faults to inject into a cluster under load, and the report to build. */
export interface Scenario<Report> {
  readonly options: CommonOptions;
  readonly partitions: number;
  readonly settings?: Readonly<Record<string, string>>;
  /** Gives the cluster a directory as its object store. Default: false. */
  readonly objectStore?: boolean;
  /** The server entry point that the nodes first start with. Defaults to this checkout's. */
  readonly firstProgram?: string;
  /** Overrides the client library that `options` selects. */
  readonly openGenerator?: OpenGenerator | undefined;
  /** Injects the faults. If it rejects, the records are still read back and checked. */
  injectFaults(context: RunContext): Promise<void>;
  /** Inspects the nodes' files after the records have been read back. It may stop the cluster. */
  checkFiles?(cluster: Cluster): Promise<void>;
  report(outcome: LoadOutcome, verdict: Verdict): Report;
}

/** A running cluster with a topic that is being produced to and consumed. */
export interface RunContext {
  readonly cluster: Cluster;
  /** In a secure run, this client is the super user. */
  readonly client: Client;
  /** The user of the workload in a secure run. */
  readonly credentials: Credentials | undefined;
  readonly topic: string;
  readonly load: ClusterLoad;
  readonly nemesis: Nemesis;
  readonly chance: Chance;
  readonly clock: RunClock;
  /** The directory for files that are kept after the run. */
  readonly directory: string;
}

/** The results of a run, which may have ended early. */
export interface LoadOutcome {
  readonly startMs: number;
  readonly durationMs: number;
  readonly sent: number;
  readonly failed: number;
  readonly lastFailure: string;
  readonly tailRestarts: number;
  readonly historyPath: string;
  /** The error that ended fault injection early, or null. */
  readonly abortError: string | null;
  /** The error that prevented reading all records back, or null. */
  readonly readError: string | null;
}

const brokers = 3;
const topic = "chaos";
const producers = 3;

/**
 * Injects faults into a three-node cluster under load, heals it, reads all records back and checks
 * the history. The cluster's directory is kept if there are violations. Throws if the cluster does
 * not start.
 */
export async function runUnderLoad<Report extends { readonly violations: readonly string[] }>(
  scenario: Scenario<Report>,
  view: LiveView,
): Promise<Report> {
  const { options } = scenario;
  const directory = mkdtempSync(join(tmpdir(), "sordini-chaos-"));
  const history = openHistory(options.historyPath ?? join(directory, "history.jsonl"));
  const dataDirectory = join(directory, "cluster");
  view.log(`Seed ${options.seed}; writing the history to ${history.path}`);
  await using cluster = await createCluster({
    brokers,
    dataDirectory,
    objectStore: scenario.objectStore ?? false,
    secure: options.secure ?? false,
    settings: { "sordini.log.durability": options.durability, ...scenario.settings },
  });
  using _interruption = closeOnInterrupt(cluster);
  const outcome = await runScenario(scenario, { cluster, history, view, directory });
  history.close();
  await scenario.checkFiles?.(cluster);
  const report = scenario.report(outcome, await checkHistoryFile(history.path));
  await cluster.close();
  if (report.violations.length > 0) view.log(`Data and logs are kept in ${dataDirectory}`);
  else rmSync(dataDirectory, { recursive: true });
  return report;
}

interface Run {
  readonly cluster: Cluster;
  readonly history: HistoryFile;
  readonly view: LiveView;
  readonly directory: string;
}

async function runScenario(scenario: Scenario<unknown>, run: Run): Promise<LoadOutcome> {
  const { options, partitions, firstProgram } = scenario;
  const { cluster, history, view, directory } = run;
  const clock = new RunClock();
  const bootstraps = rotations(cluster.bootstrap, producers);
  await Promise.all(cluster.nodes.map((node) => node.start({ program: firstProgram })));
  await using client = new Client({ ...cluster.clientOptions, clientId: "chaos-nemesis" });
  const admin = client.admin();
  const config = { "min.insync.replicas": "2" };
  await admin.createTopics([{ name: topic, partitions, replicationFactor: brokers, config }]);

  const { recordsPerSecond } = options;
  const credentials = options.secure === true ? await createWorkloadUser(cluster) : undefined;
  const where = { topic, partitions, history, clock, credentials };
  const openGenerator = scenario.openGenerator ?? generators[options.client];
  await using load = new ClusterLoad({ ...where, openGenerator, bootstraps, recordsPerSecond });
  const startMs = Math.round(await load.start());
  view.log(`Started ${brokers} nodes; the first record was acknowledged after ${startMs} ms`);
  const tail = new TailReader({ ...where, name: "tail", bootstrap: cluster.bootstrap });
  tail.start();

  const chance = new Chance(options.seed);
  const nemesis = new Nemesis({
    cluster,
    load,
    history,
    clock,
    view: new ClusterView(admin, topic),
    chance,
  });
  const context = { cluster, client, credentials, topic, load, nemesis, chance, clock, directory };
  const abortError = await errorMessageOf(() => scenario.injectFaults(context));
  // Even after an error, the run heals the cluster and reads all records back.
  const readError = await errorMessageOf(async () => {
    await load.stop();
    await nemesis.heal();
    view.log(`Reading back ${load.acknowledged} acknowledged records`);
    for (const [index, bootstrap] of bootstraps.entries()) {
      await readEverything({ ...where, bootstrap, name: `reader-${index + 1}` });
    }
  });
  await tail.stop();
  const { sent, failed, lastFailure } = load;
  const tailRestarts = tail.restarts;
  const durationMs = Math.round(clock.now());
  const ends = { abortError, readError, historyPath: history.path };
  return { startMs, durationMs, sent, failed, lastFailure, tailRestarts, ...ends };
}
