import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Client } from "@sordini/client";
import type { Verdict } from "@sordini/toolkit/history";
import { ClusterView, replicated } from "../cluster/cluster-view.ts";
import { createWorkloadUser } from "../cluster/credentials.ts";
import { rotations } from "../cluster/rotations.ts";
import { ClusterLoad } from "../load/cluster-load.ts";
import { generators } from "../load/generators/catalogue.ts";
import type { OpenGenerator } from "../load/generators/generator.ts";
import { checkHistoryFile, type HistoryFile } from "../load/history-file.ts";
import { readThroughEach, TailReader } from "../load/reader.ts";
import { errorMessageOf } from "../support/errors.ts";
import type { LiveView } from "../support/live-view.ts";
import { RunClock } from "../support/run-clock.ts";
import { type Convergence, stopAndCompare } from "./convergence.ts";
import { DeliveryRate } from "./delivery-rate.ts";
import { type Environment, type EnvironmentOptions, inEnvironment } from "./environment.ts";
import type { EpisodeOutcome } from "./episodes.ts";
import { IsrWatch, SmallIsrPeriods } from "./isr-watch.ts";
import { LeaderWatch } from "./leader-watch.ts";
import { OffsetWatch } from "./offset-watch.ts";
import { reportPage } from "./page/report-page.ts";
import { type RunOutcome, type RunReport, reportOf } from "./report.ts";
import type { Setup, Workload, WorkloadContext, WorkloadVerdict } from "./workload.ts";

/** What runs on a cluster, and what is done to the cluster meanwhile. */
export interface Scenario extends Setup, EnvironmentOptions {
  readonly workloads: readonly Workload[];
  /** The server entry point that the nodes first start with. Defaults to this checkout's. */
  readonly firstProgram?: string;
  /** Overrides the client library that `options` selects. */
  readonly openGenerator?: OpenGenerator | undefined;
  /** Disturbs the cluster. If it rejects, the cluster is still healed and everything is checked. */
  drive(context: RunContext): Promise<void>;
  /** Adds the scenario's own results to those of the workloads. */
  verdict?(context: RunContext): WorkloadVerdict;
}

export interface RunContext extends WorkloadContext {
  readonly environment: Environment;
  readonly history: HistoryFile;
  readonly clusterView: ClusterView;
  readonly leaders: LeaderWatch;
  /** `drive` appends each episode once the cluster has recovered from it. */
  readonly episodes: EpisodeOutcome[];
}

const topic = "chaos";
const producers = 3;
const inSyncMsMax = 60_000;

/**
 * Starts three nodes, the plain load and the workloads, and lets the scenario disturb them. It then
 * heals the cluster, reads all records back, compares the replicas and runs every checker. Throws
 * if the cluster or a workload does not start.
 */
export function runScenario(scenario: Scenario, view: LiveView): Promise<RunReport> {
  return inEnvironment(scenario, view, async (environment, history) => {
    const periods = new SmallIsrPeriods();
    const outcome = await run(scenario, { environment, history, view }, periods);
    history.close();
    const verdict = await checkHistoryFile(history.path, (event) => periods.excuse(event));
    const verdicts = [...outcome.verdicts];
    if (scenario.options.acks === 1) {
      verdicts.push(excusedVerdict(verdict, await checkHistoryFile(history.path)));
    }
    const report = reportOf({ ...outcome, verdicts }, verdict);
    writeFileSync(report.reportPath, reportPage(report, outcome));
    return report;
  });
}

/** Counts the responses to `acks=1` that are outside the promise, by comparing both checks. */
function excusedVerdict(promised: Verdict, all: Verdict): WorkloadVerdict {
  const excused = all.acknowledged - promised.acknowledged;
  const excusedLost = all.lost - promised.lost;
  const text = `${excused} more acknowledged with too few replicas in sync, ${excusedLost} lost`;
  return { figures: { excused, excusedLost }, rows: [["acks=1", text]], violations: [] };
}

type RunParts = Pick<RunContext, "environment" | "history" | "view">;

async function run(
  scenario: Scenario,
  parts: RunParts,
  periods: SmallIsrPeriods,
): Promise<RunOutcome> {
  const { options, partitions = 6, firstProgram } = scenario;
  const { environment, history, view } = parts;
  const { cluster, directory } = environment;
  const clock = new RunClock();
  await Promise.all(cluster.nodes.map((node) => node.start({ program: firstProgram })));
  const credentials = options.secure === true ? await createWorkloadUser(cluster) : undefined;
  await using stack = new AsyncDisposableStack();
  const client = stack.use(new Client({ ...cluster.clientOptions, clientId: "chaos-runner" }));
  const admin = client.admin();
  await admin.createTopics([replicated(topic, partitions)]);

  const where = { topic, partitions, history, clock, credentials };
  const rate = new DeliveryRate();
  const load = new ClusterLoad({
    ...where,
    openGenerator: scenario.openGenerator ?? generators[options.client],
    acks: options.acks,
    bootstraps: rotations(cluster.bootstrap, producers),
    recordsPerSecond: scenario.plainRecordsPerSecond ?? options.recordsPerSecond,
    onDelivery: (delivery) => rate.observe(delivery),
  });
  const startMs = Math.round(await stack.use(load).start());
  view.log(`The first record was acknowledged after ${startMs} ms`);
  const tail = new TailReader({ ...where, name: "tail", bootstrap: cluster.bootstrap });
  const watch = new LeaderWatch({ admin, topic, clock });
  const offsets = new OffsetWatch({ admin, topic, history, clock });
  const { clientOptions } = cluster;
  const isrs = options.acks === 1 ? [new IsrWatch({ clientOptions, topic, clock, periods })] : [];
  for (const observer of [tail, watch, offsets, ...isrs]) {
    observer.start();
    stack.defer(() => observer.stop());
  }
  const observed = { clusterView: new ClusterView(admin, topic), leaders: watch, episodes: [] };
  const context = { ...parts, ...where, ...observed, options, cluster, client, load, directory };
  for (const workload of scenario.workloads) await stack.use(workload).start(context);

  const abortError = await errorMessageOf(() => scenario.drive(context));
  if (abortError !== null) view.log(abortError);
  await Promise.all([watch, offsets, ...isrs].map((observer) => observer.stop()));
  const durationMs = Math.round(clock.now());
  const ending = await finish(scenario, context, tail);
  return {
    ...ending,
    options,
    skipped: environment.skipped,
    episodes: context.episodes,
    startMs,
    durationMs,
    sent: load.sent,
    failed: load.failed,
    lastFailure: load.lastFailure,
    tailRestarts: tail.restarts,
    calmMs: watch.calmMs,
    calmChanges: watch.calmChanges,
    leaders: watch.partitions,
    controllers: watch.controllers,
    seconds: rate.secondsUntil(durationMs),
    abortError,
    historyPath: history.path,
    reportPath: options.reportPath ?? join(directory, "report.html"),
  };
}

/** Heals the cluster and collects all results, because they may also explain an earlier error. */
async function finish(scenario: Scenario, context: RunContext, tail: TailReader) {
  const { environment, cluster, client, clusterView, load, view } = context;
  let readError = await errorMessageOf(async () => {
    await environment.heal();
    for (const workload of scenario.workloads) await workload.afterFaults?.();
    await load.stop();
    await clusterView.untilAllInSync(inSyncMsMax);
    // Corruption is injected into preferred leaders, so the readers must fetch from them.
    await client.admin().electLeaders();
    view.log(`Reading back ${load.acknowledged} acknowledged records`);
    await readThroughEach({ ...context, bootstrap: cluster.bootstrap });
  });
  await tail.stop();
  const verdicts = await Promise.all(scenario.workloads.map(finishWorkload));
  if (scenario.verdict !== undefined) verdicts.push(scenario.verdict(context));
  let convergence: Convergence | null = null;
  // Each replica of a tiered topic deletes its local segments in its own time.
  if (scenario.objectStore !== true) {
    readError ??= await errorMessageOf(async () => {
      // This waits for the repair of any corrupt replica that the readers found.
      await clusterView.untilAllInSync(inSyncMsMax);
      const remaining = { nodes: environment.nodes, stop: () => cluster.stop() };
      const compactedIds = await clusterView.compactedTopicIds();
      convergence = await stopAndCompare(remaining, { timeoutMs: inSyncMsMax, compactedIds });
    });
  }
  return { readError, verdicts, convergence };
}

async function finishWorkload(workload: Workload): Promise<WorkloadVerdict> {
  let verdict: WorkloadVerdict = { figures: {}, rows: [], violations: [] };
  const errors = [
    await errorMessageOf(() => workload.finish()),
    await errorMessageOf(async () => {
      verdict = await workload.verdict();
    }),
  ];
  const failures = errors.flatMap((text) => (text === null ? [] : `a workload failed: ${text}`));
  return { ...verdict, violations: [...failures, ...verdict.violations] };
}
