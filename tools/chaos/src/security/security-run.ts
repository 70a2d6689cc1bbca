// Secures a plaintext cluster under load, rotates its certificates, its CA and a password, and then
// kills its nodes. A majority is always up, so no send may fail.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Cluster, createCluster } from "@sordini/testing";
import { Chance } from "@sordini/toolkit/chance";
import { runKills } from "../chaos-run.ts";
import { ClusterLoad } from "../load/cluster-load.ts";
import { ClusterView } from "../cluster/cluster-view.ts";
import { checkGroup, type GroupVerdict } from "../workloads/groups/checkers.ts";
import { emptyHistory } from "../workloads/groups/events.ts";
import { rowsOfVerdict } from "../workloads/groups/groups-report.ts";
import { groupSettings } from "../workloads/groups/groups-run.ts";
import { checkHistoryFile, type HistoryFile, openHistory } from "../load/history-file.ts";
import { closeOnInterrupt } from "../support/interruption.ts";
import type { LiveView } from "../support/live-view.ts";
import { percentile } from "../support/metrics.ts";
import { type Kill, Nemesis } from "../nemesis.ts";
import type { ChaosOptions } from "../options.ts";
import { readEverything } from "../load/reader.ts";
import { describeRun, type LoadReport, loadReportOf, type Row } from "../runner/report-text.ts";
import { rotations } from "../cluster/rotations.ts";
import { RunClock } from "../support/run-clock.ts";
import { errorMessageOf } from "../support/errors.ts";
import { Applications } from "./applications.ts";
import { Operator } from "./operator.ts";
import { type Phase, type PhaseContext, phases } from "./phases.ts";

export interface SecurityReport extends LoadReport, GroupVerdict {
  /** The phases that were completed. */
  readonly phases: readonly PhaseReport[];
  readonly historyPath: string;
}

export interface PhaseReport {
  readonly name: string;
  readonly durationMs: number;
  readonly acknowledged: number;
  readonly failed: number;
  /** The longest time from a send to its acknowledgement. */
  readonly latencyMsMax: number;
  readonly evidence: string;
}

const brokers = 3;
const topic = "chaos";
const partitions = 6;
const producers = 2;

/** Performs the run. The nodes' files are kept if there are violations. */
export async function runSecurity(options: ChaosOptions, view: LiveView): Promise<SecurityReport> {
  const directory = mkdtempSync(join(tmpdir(), "sordini-chaos-"));
  const history = openHistory(options.historyPath ?? join(directory, "history.jsonl"));
  const dataDirectory = join(directory, "cluster");
  view.log(`Seed ${options.seed}; writing the history to ${history.path}`);
  const settings = {
    ...groupSettings,
    "sordini.log.durability": options.durability,
    // The run has only one group, and fewer partitions make its many restarts faster.
    "offsets.topic.num.partitions": "3",
  };
  await using cluster = await createCluster({ brokers, dataDirectory, settings });
  using _interruption = closeOnInterrupt(cluster);
  await Promise.all(cluster.nodes.map((node) => node.start()));
  await using run = new SecurityRun({ options, cluster, history, view });
  const report = await run.run();
  await cluster.close();
  if (report.violations.length > 0) view.log(`Data and logs are kept in ${dataDirectory}`);
  else rmSync(dataDirectory, { recursive: true });
  return report;
}

/** Formats the report for the terminal. */
export function describeSecurityReport(report: SecurityReport): string {
  const rows = report.phases.map((phase): Row => [phase.name, figuresOf(phase)]);
  return describeRun(report, [...rowsOfVerdict(report), ...rows]);
}

function figuresOf({ durationMs, acknowledged, failed, latencyMsMax }: PhaseReport): string {
  const seconds = Math.round(durationMs / 1000);
  return `${seconds} s, ${acknowledged} acknowledged, ${failed} failed, slowest ${latencyMsMax} ms`;
}

interface SecurityRunParts {
  readonly options: ChaosOptions;
  readonly cluster: Cluster;
  readonly history: HistoryFile;
  readonly view: LiveView;
}

class SecurityRun implements AsyncDisposable {
  readonly #parts: SecurityRunParts;
  readonly #clock = new RunClock();
  readonly #applications: Applications;
  readonly #load: ClusterLoad;
  readonly #completed: PhaseReport[] = [];
  /** The highest latency of the current phase. */
  #latencyMsMax = 0;

  constructor(parts: SecurityRunParts) {
    const { options, history } = parts;
    const { bootstrap } = parts.cluster;
    this.#parts = parts;
    this.#applications = new Applications({ bootstrap, topic, partitions, group: "chaos" });
    this.#load = new ClusterLoad({
      openGenerator: this.#applications.openGenerator,
      bootstraps: rotations(bootstrap, producers),
      topic,
      partitions,
      recordsPerSecond: options.recordsPerSecond,
      history,
      clock: this.#clock,
      onDelivery: ({ sentAtMs, acknowledgedAtMs }) => {
        this.#latencyMsMax = Math.max(this.#latencyMsMax, acknowledgedAtMs - sentAtMs);
      },
    });
  }

  async run(): Promise<SecurityReport> {
    const { history } = this.#parts;
    const { client, group } = this.#applications;
    const config = { "min.insync.replicas": "2" };
    await client.admin().createTopics([{ name: topic, partitions, replicationFactor: 3, config }]);
    const startMs = Math.round(await this.#load.start());
    const abortError = await errorMessageOf(() => this.#runPhases());
    // Even after an error, the run heals the cluster and reads all records back.
    let groupHistory = emptyHistory;
    const readError = await errorMessageOf(async () => {
      await this.#readBack();
      await group.finish();
      groupHistory = await group.history();
    });
    history.close();
    const { sent, failed, lastFailure } = this.#load;
    const outcome = { startMs, sent, failed, lastFailure, abortError, readError };
    const load = loadReportOf(outcome, await checkHistoryFile(history.path));
    const verdict = checkGroup(groupHistory);
    const violations = [...load.violations, ...verdict.violations];
    return { ...load, ...verdict, phases: this.#completed, historyPath: history.path, violations };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#load.close();
    await this.#applications[Symbol.asyncDispose]();
  }

  async #runPhases(): Promise<void> {
    const { cluster } = this.#parts;
    const context: PhaseContext = {
      cluster,
      operator: new Operator(cluster),
      applications: this.#applications,
      untilHealthy: () => this.#untilHealthy(),
    };
    await this.#applications.startGroup();
    const kills: Phase = { name: "kills", stopsNodes: true, run: () => this.#kill() };
    for (const phase of [...phases, kills]) await this.#measure(phase, context);
  }

  async #measure({ name, stopsNodes, run }: Phase, context: PhaseContext): Promise<void> {
    const { history, view } = this.#parts;
    const startedMs = this.#clock.now();
    const { acknowledged, failed } = this.#load;
    history.write({ kind: "fault", atMs: startedMs, what: `phase ${name}` });
    this.#latencyMsMax = 0;
    let evidence = "";
    const work = async (): Promise<void> => {
      evidence = await run(context);
      await this.#untilHealthy();
    };
    const step = { kind: "broker", lineup: "sordini+kafkajs", victim: null } as const;
    await (stopsNodes ? this.#applications.group.step(step, work) : work());
    const report = {
      name,
      durationMs: Math.round(this.#clock.now() - startedMs),
      acknowledged: this.#load.acknowledged - acknowledged,
      failed: this.#load.failed - failed,
      latencyMsMax: Math.round(this.#latencyMsMax),
      evidence,
    };
    this.#completed.push(report);
    view.log(`${name}: ${evidence} (${figuresOf(report)})`);
  }

  async #kill(): Promise<string> {
    const { options, view } = this.#parts;
    const kills: Kill[] = [];
    await runKills({ nemesis: this.#nemesis(), options, kills, view });
    const failovers = kills.map(({ failoverMs }) => failoverMs);
    const [p50, p99] = [percentile(failovers, 0.5), percentile(failovers, 0.99)];
    return `after ${kills.length} kills, writes resumed in ${p50} ms (p50) and ${p99} ms (p99)`;
  }

  async #untilHealthy(): Promise<void> {
    const nemesis = this.#nemesis();
    nemesis.checkAlive();
    await nemesis.heal();
    await this.#applications.group.untilStable();
  }

  async #readBack(): Promise<void> {
    const { cluster, history, view } = this.#parts;
    await this.#load.stop();
    await this.#nemesis().heal();
    view.log(`Reading back ${this.#load.acknowledged} acknowledged records`);
    const { credentials } = this.#applications;
    const where = { topic, partitions, history, clock: this.#clock, credentials };
    for (const [index, bootstrap] of rotations(cluster.bootstrap, brokers).entries()) {
      await readEverything({ ...where, bootstrap, name: `reader-${index + 1}` });
    }
  }

  /** Each use needs a new one, because the administrator's client changes during the run. */
  #nemesis(): Nemesis {
    const { options, cluster, history } = this.#parts;
    const view = new ClusterView(this.#applications.client.admin(), topic);
    const chance = new Chance(options.seed);
    return new Nemesis({ cluster, view, load: this.#load, chance, history, clock: this.#clock });
  }
}
