import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client } from "@sordini/client";
import { Chance, type Verdict } from "@sordini/sim";
import { type Cluster, createCluster } from "@sordini/testing";
import { ClusterLoad } from "./cluster-load.ts";
import { ClusterView } from "./cluster-view.ts";
import { generators } from "./generators/catalogue.ts";
import type { OpenGenerator } from "./generators/generator.ts";
import { type HistoryFile, judgeFile, openHistory } from "./history-file.ts";
import { closeOnInterrupt } from "./interruption.ts";
import type { LiveView } from "./live-view.ts";
import { Nemesis } from "./nemesis.ts";
import type { CommonOptions } from "./options.ts";
import { readEverything, TailReader } from "./reader.ts";
import { rotations } from "./rotations.ts";
import { RunClock } from "./run-clock.ts";
import { reasonOf } from "./waiting.ts";

/** What is done to a cluster under load, and how that is reported. */
export interface Trial<Report> {
  readonly options: CommonOptions;
  readonly partitions: number;
  readonly settings?: Readonly<Record<string, string>>;
  /** The server's entry file that the nodes start with. Default: this checkout's. */
  readonly firstProgram?: string;
  /** In the place of the producers that `options` name. */
  readonly openGenerator?: OpenGenerator | undefined;
  /** Rejects when it cannot go on; everything is read and judged all the same. */
  disturb(stage: Stage): Promise<void>;
  report(outcome: LoadOutcome, verdict: Verdict): Report;
}

/** A running cluster whose topic is written to and read. */
export interface Stage {
  readonly cluster: Cluster;
  readonly client: Client;
  readonly topic: string;
  readonly load: ClusterLoad;
  readonly nemesis: Nemesis;
  readonly chance: Chance;
  /** For files that outlive the run. */
  readonly folder: string;
}

/** What a run brought, as far as it came. */
export interface LoadOutcome {
  readonly startMs: number;
  readonly durationMs: number;
  readonly sent: number;
  readonly failed: number;
  readonly lastFailure: string;
  readonly tailRestarts: number;
  readonly historyPath: string;
  /** Why the faults ended early; null when they did not. */
  readonly stoppedBy: string | null;
  /** Why not everything could be read; null when it could. */
  readonly unreadBecause: string | null;
}

const brokers = 3;
const topic = "chaos";
const producers = 3;

/**
 * Disturbs a cluster of three under load, heals it, reads everything and judges the run. The
 * cluster's folder stays when promises were broken. Throws when the cluster does not even start.
 */
export async function runUnderLoad<Report extends { readonly violations: readonly string[] }>(
  trial: Trial<Report>,
  view: LiveView,
): Promise<Report> {
  const { options } = trial;
  const folder = mkdtempSync(join(tmpdir(), "sordini-chaos-"));
  const history = openHistory(options.historyPath ?? join(folder, "history.jsonl"));
  const dataDirectory = join(folder, "cluster");
  view.tell(`seed ${options.seed}, history in ${history.path}`);
  await using cluster = await createCluster({
    brokers,
    dataDirectory,
    settings: { "sordini.log.durability": options.durability, ...trial.settings },
  });
  using _interruption = closeOnInterrupt(cluster);
  const outcome = await disturb(trial, { cluster, history, view, folder });
  history.close();
  const report = trial.report(outcome, await judgeFile(history.path));
  await cluster.close();
  if (report.violations.length > 0) view.tell(`data and logs are kept in ${dataDirectory}`);
  else rmSync(dataDirectory, { recursive: true });
  return report;
}

interface Run {
  readonly cluster: Cluster;
  readonly history: HistoryFile;
  readonly view: LiveView;
  readonly folder: string;
}

async function disturb(trial: Trial<unknown>, run: Run): Promise<LoadOutcome> {
  const { options, partitions, firstProgram } = trial;
  const { cluster, history, view, folder } = run;
  const clock = new RunClock();
  const bootstraps = rotations(cluster.bootstrap, producers);
  await Promise.all(cluster.nodes.map((node) => node.start({ program: firstProgram })));
  await using client = new Client({ bootstrap: cluster.bootstrap, clientId: "chaos-nemesis" });
  const admin = client.admin();
  const config = { "min.insync.replicas": "2" };
  await admin.createTopics([{ name: topic, partitions, replicationFactor: brokers, config }]);

  const { recordsPerSecond } = options;
  const where = { topic, partitions, history, clock };
  const openGenerator = trial.openGenerator ?? generators[options.client];
  await using load = new ClusterLoad({ ...where, openGenerator, bootstraps, recordsPerSecond });
  const startMs = Math.round(await load.start());
  view.tell(`${brokers} processes, first acks=all acknowledgement after ${startMs} ms`);
  const tail = new TailReader({ ...where, name: "tail", bootstrap: cluster.bootstrap });
  tail.start();

  const chance = new Chance(options.seed);
  const nemesis = new Nemesis({
    ...{ cluster, load, history, clock },
    view: new ClusterView(admin, topic),
    chance,
  });
  const stage = { cluster, client, topic, load, nemesis, chance, folder };
  const stoppedBy = await reasonOf(() => trial.disturb(stage));
  // Whatever happened, the cluster gets its chance to heal, and everything is read.
  const unreadBecause = await reasonOf(async () => {
    await load.stop();
    await nemesis.heal();
    view.tell(`reading ${load.acknowledged} acknowledged records`);
    for (const [index, bootstrap] of bootstraps.entries()) {
      await readEverything({ ...where, bootstrap, name: `reader-${index + 1}` });
    }
  });
  await tail.stop();
  const { sent, failed, lastFailure } = load;
  const tailRestarts = tail.restarts;
  const durationMs = Math.round(clock.now());
  const ends = { stoppedBy, unreadBecause, historyPath: history.path };
  return { startMs, durationMs, sent, failed, lastFailure, tailRestarts, ...ends };
}
