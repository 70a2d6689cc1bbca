// Secures a plaintext cluster under load, rotates its certificates, its CA and a password, and then
// kills its nodes. A majority is always up, so no send may fail.

import { setTimeout as sleep } from "node:timers/promises";
import { ClusterView, replicated } from "../cluster/cluster-view.ts";
import { rotations } from "../cluster/rotations.ts";
import { killOf } from "../faults/kill.ts";
import { ClusterLoad } from "../load/cluster-load.ts";
import { checkHistoryFile, type HistoryFile } from "../load/history-file.ts";
import { readThroughEach } from "../load/reader.ts";
import { type Environment, inEnvironment } from "../runner/environment.ts";
import { describeEpisode, EpisodeRunner, violationsOfEpisode } from "../runner/episodes.ts";
import type { KillOptions } from "../runner/options.ts";
import { describeRun, type LoadReport, loadReportOf, type Row } from "../runner/report-text.ts";
import { oneAtATime } from "../runner/schedule.ts";
import { errorMessageOf } from "../support/errors.ts";
import type { LiveView } from "../support/live-view.ts";
import { percentile } from "../support/metrics.ts";
import { RunClock } from "../support/run-clock.ts";
import { checkGroup, type GroupVerdict, rowsOfVerdict } from "../workloads/groups/checkers.ts";
import { emptyHistory } from "../workloads/groups/events.ts";
import { groupSettings } from "../workloads/groups/workload.ts";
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

const topic = "chaos";
const partitions = 6;
const producers = 2;
const inSyncMsMax = 60_000;
/** The run has only one group, and fewer partitions make its many restarts faster. */
const settings = { ...groupSettings, "offsets.topic.num.partitions": "3" };

/** Performs the run. The nodes' files are kept if there are violations. */
export function runSecurity(options: KillOptions, view: LiveView): Promise<SecurityReport> {
  return inEnvironment({ options, settings }, view, async (environment, history) => {
    await Promise.all(environment.nodes.map((node) => node.start()));
    await using run = new SecurityRun({ options, environment, history, view });
    return await run.run();
  });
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
  readonly options: KillOptions;
  readonly environment: Environment;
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
    const { bootstrap } = parts.environment.cluster;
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
    await client.admin().createTopics([replicated(topic, partitions)]);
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
    const { cluster } = this.#parts.environment;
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
    const parts = { clusterView: this.#clusterView, load: this.#load, clock: this.#clock };
    const runner = new EpisodeRunner({ ...this.#parts, ...parts });
    const failovers: number[] = [];
    for (const episode of oneAtATime(options.seed, [killOf(options.target)]).take(options.kills)) {
      const before = this.#load.acknowledged;
      await sleep(episode.calmMs);
      if (this.#load.acknowledged === before) {
        throw new Error("No record was acknowledged between two kills");
      }
      const outcome = await runner.run(episode);
      failovers.push(...outcome.faults.map(({ recoveryMs }) => recoveryMs));
      view.log(describeEpisode(failovers.length, outcome));
      const [violation] = violationsOfEpisode(outcome);
      if (violation !== undefined) throw new Error(violation);
    }
    const [p50, p99] = [percentile(failovers, 0.5), percentile(failovers, 0.99)];
    return `after ${options.kills} kills, writes resumed in ${p50} ms (p50) and ${p99} ms (p99)`;
  }

  async #untilHealthy(): Promise<void> {
    this.#parts.environment.checkAlive();
    await this.#clusterView.untilAllInSync(inSyncMsMax);
    await this.#applications.group.untilStable();
  }

  async #readBack(): Promise<void> {
    const { environment, history, view } = this.#parts;
    await this.#load.stop();
    await environment.heal();
    await this.#clusterView.untilAllInSync(inSyncMsMax);
    view.log(`Reading back ${this.#load.acknowledged} acknowledged records`);
    const { credentials } = this.#applications;
    const where = { topic, partitions, history, clock: this.#clock, credentials };
    await readThroughEach({ ...where, bootstrap: environment.cluster.bootstrap });
  }

  /** Each use needs a new one, because the administrator's client changes during the run. */
  get #clusterView(): ClusterView {
    return new ClusterView(this.#applications.client.admin(), topic);
  }
}
