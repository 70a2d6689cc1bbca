import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Admin, Client } from "@sordini/client";
import { UsageError } from "@sordini/toolkit/flags";
import { ClusterLoad } from "../load/cluster-load.ts";
import { ClusterView } from "../cluster/cluster-view.ts";
import { createWorkloadUser, type Credentials } from "../cluster/credentials.ts";
import { faultKind } from "../faults/catalogue.ts";
import type { FaultKind } from "../faults/fault.ts";
import { generators } from "../load/generators/catalogue.ts";
import { type HistoryFile, checkHistoryFile, openHistory } from "../load/history-file.ts";
import { closeOnInterrupt } from "../support/interruption.ts";
import type { LiveView } from "../support/live-view.ts";
import type { TimedOptions } from "../options.ts";
import { reportPage } from "./page/report-page.ts";
import { readEverything, TailReader } from "../load/reader.ts";
import { rotations } from "../cluster/rotations.ts";
import { RunClock } from "../support/run-clock.ts";
import { schedule } from "./schedule.ts";
import { errorMessageOf } from "../support/errors.ts";
import { type Convergence, stopAndCompare } from "./convergence.ts";
import { DeliveryRate } from "./delivery-rate.ts";
import { type EpisodeOutcome, EpisodeRunner } from "./episodes.ts";
import { LeaderWatch } from "./leader-watch.ts";
import { OffsetWatch } from "./offset-watch.ts";
import { supportedFaults } from "./requirements.ts";
import { Environment } from "./environment.ts";
import { type TimedOutcome, type TimedReport, timedReportOf } from "./report.ts";
import type { Workload } from "./workload.ts";

const partitions = 6;
const topic = "chaos";
const producers = 3;
const inSyncMsMax = 60_000;
/** The wait before a calm phase, because the effects of a fault may outlast its healing. */
const settleMs = 1000;

/**
 * Injects faults into a three-node cluster under load for the given time. It then heals the
 * cluster, reads all records back, compares the replicas and checks the history. The nodes' files
 * are kept if there are violations. Throws if the cluster does not start, or if this machine
 * supports none of the requested faults.
 *
 * @param workload Further clients to run under the same faults. Their violations fail the run.
 */
export async function runTimed(
  options: TimedOptions,
  view: LiveView,
  workload?: Workload,
): Promise<TimedReport> {
  const directory = mkdtempSync(join(tmpdir(), "sordini-chaos-"));
  const historyPath = options.historyPath ?? join(directory, "history.jsonl");
  const reportPath = options.reportPath ?? join(directory, "report.html");
  view.log(`Seed ${options.seed}; writing the history to ${historyPath}`);
  const { durability } = options;
  const wanted = options.faults.map(faultKind);
  const { kinds, skipped } = await supportedFaults(wanted, { directory, durability });
  for (const { fault, reason } of skipped) view.log(`SKIPPED ${fault}: ${reason}`);
  if (options.faults.length > 0 && kinds.length === 0) {
    throw new UsageError("This machine supports none of the requested faults");
  }
  const history = openHistory(historyPath);
  const environment = await Environment.create({ ...options, directory, kinds });
  using _interruption = closeOnInterrupt(environment);
  try {
    const parts = { options, kinds, environment, history, view, workload, directory };
    const results = await new TimedRun(parts).run();
    history.close();
    const outcome = { ...results, options, skipped, historyPath, reportPath };
    const report = timedReportOf(outcome, await checkHistoryFile(historyPath));
    writeFileSync(reportPath, reportPage(report, outcome));
    await environment.close();
    if (report.violations.length === 0) environment.discard();
    else view.log(`Data and logs are kept in ${directory}`);
    return report;
  } finally {
    await environment.close();
  }
}

interface TimedRunParts {
  readonly options: TimedOptions;
  readonly kinds: readonly FaultKind[];
  readonly environment: Environment;
  readonly history: HistoryFile;
  readonly view: LiveView;
  readonly workload: Workload | undefined;
  readonly directory: string;
}

type RunResults = Omit<TimedOutcome, "options" | "skipped" | "historyPath" | "reportPath">;

/** One timed run, from starting the nodes to comparing the replicas. */
class TimedRun {
  readonly #parts: TimedRunParts;
  readonly #clock = new RunClock();
  readonly #rate = new DeliveryRate();
  readonly #episodes: EpisodeOutcome[] = [];
  #idlePhases = 0;
  #credentials: Credentials | undefined;

  constructor(parts: TimedRunParts) {
    this.#parts = parts;
  }

  async run(): Promise<RunResults> {
    const { options, environment, history, view, workload } = this.#parts;
    const { cluster } = environment;
    await this.#startCluster();
    await using client = new Client({ ...cluster.clientOptions, clientId: "chaos-nemesis" });
    const admin = client.admin();
    await createTopic(admin, cluster.nodes.length);

    const clock = this.#clock;
    const where = { topic, partitions, history, clock, credentials: this.#credentials };
    await using load = new ClusterLoad({
      ...where,
      openGenerator: generators[options.client],
      bootstraps: rotations(cluster.bootstrap, producers),
      recordsPerSecond: options.recordsPerSecond,
      onDelivery: (delivery) => this.#rate.observe(delivery),
    });
    const startMs = Math.round(await load.start());
    view.log(`The first record was acknowledged after ${startMs} ms`);
    const tail = new TailReader({ ...where, name: "tail", bootstrap: cluster.bootstrap });
    tail.start();
    const watch = new LeaderWatch({ admin, topic, clock });
    watch.start();
    const offsets = new OffsetWatch({ admin, topic, history, clock });
    offsets.start();
    const clusterView = new ClusterView(admin, topic);

    const context = { load, watch, clusterView, admin };
    const abortError = await errorMessageOf(() => this.#injectFaults(context));
    await watch.stop();
    await offsets.stop();
    const durationMs = Math.round(clock.now());
    // Even after an error, the run heals the cluster, reads all records and compares the replicas.
    let convergence: Convergence | null = null;
    const readError = await errorMessageOf(async () => {
      await environment.heal();
      await load.stop();
      await clusterView.untilInSync(inSyncMsMax);
      // Corruption is injected into preferred leaders, so the readers must fetch from them.
      await admin.electLeaders();
      await this.#readBack(load);
      await tail.stop();
      // This waits for the repair of any corrupt replica that the readers found.
      await clusterView.untilInSync(inSyncMsMax);
      convergence = await stopAndCompare(cluster, inSyncMsMax);
    });
    await tail.stop();
    const { sent, failed, lastFailure } = load;
    const { calmMs, calmChanges, partitions: leaders, controllers } = watch;
    return {
      episodes: this.#episodes,
      idlePhases: this.#idlePhases,
      startMs,
      durationMs,
      sent,
      failed,
      lastFailure,
      tailRestarts: tail.restarts,
      convergence,
      calmMs,
      calmChanges,
      leaders,
      controllers,
      seconds: this.#rate.secondsUntil(durationMs),
      abortError,
      readError,
      workloadViolations: (await workload?.close()) ?? [],
    };
  }

  async #startCluster(): Promise<void> {
    const { options, environment } = this.#parts;
    const { cluster } = environment;
    await Promise.all(cluster.nodes.map((node) => node.start()));
    if (options.secure === true) this.#credentials = await createWorkloadUser(cluster);
  }

  /** Reads the whole topic once through each bootstrap broker, and finishes the workload. */
  async #readBack(load: ClusterLoad): Promise<void> {
    const { environment, history, view, workload } = this.#parts;
    const where = {
      topic,
      partitions,
      history,
      clock: this.#clock,
      credentials: this.#credentials,
    };
    view.log(`Reading back ${load.acknowledged} acknowledged records`);
    for (const [index, bootstrap] of rotations(
      environment.cluster.bootstrap,
      producers,
    ).entries()) {
      await readEverything({ ...where, bootstrap, name: `reader-${index + 1}` });
    }
    await workload?.finish();
  }

  async #injectFaults(context: InjectionContext): Promise<void> {
    const { options, kinds, environment, history, view, workload, directory } = this.#parts;
    const { load, clusterView, admin } = context;
    const clock = this.#clock;
    const { cluster, network, disks, system } = environment;
    const credentials = this.#credentials;
    await workload?.start({ bootstrap: cluster.bootstrap, credentials, admin, clock, directory });
    const endMs = clock.now() + options.minutes * 60_000;
    await clusterView.untilInSync(inSyncMsMax);
    if (kinds.length === 0) return this.#calm(context, endMs - clock.now());

    const runner = new EpisodeRunner({
      cluster,
      network,
      disks,
      system,
      view: clusterView,
      load,
      history,
      clock,
    });
    for (const episode of schedule(options.seed, kinds)) {
      await this.#calm(context, episode.calmMs);
      runner.checkAlive();
      if (clock.now() >= endMs) return;
      const outcome = await runner.run(episode);
      this.#episodes.push(outcome);
      view.log(describeEpisode(this.#episodes.length, outcome));
      await workload?.untilRecovered();
    }
  }

  /** Runs a calm phase: injects nothing, and records leader changes and any lack of progress. */
  async #calm({ load, watch }: InjectionContext, ms: number): Promise<void> {
    await sleep(settleMs);
    await watch.beginCalm();
    const before = load.acknowledged;
    await sleep(ms);
    if (load.acknowledged === before) this.#idlePhases++;
    watch.endCalm();
  }
}

interface InjectionContext {
  readonly load: ClusterLoad;
  readonly watch: LeaderWatch;
  readonly clusterView: ClusterView;
  readonly admin: Admin;
}

async function createTopic(admin: Admin, replicationFactor: number): Promise<void> {
  const config = { "min.insync.replicas": "2" };
  await admin.createTopics([{ name: topic, partitions, replicationFactor, config }]);
}

function describeEpisode(count: number, { faults, afterHealMs, rejoinMs }: EpisodeOutcome): string {
  const lines = faults.map(({ text, fromMs, toMs, recoveryMs, proof }) => {
    const [lasted, recovered] = [toMs - fromMs, recoveryMs].map((ms) => `${Math.round(ms)} ms`);
    return `        ${text} for ${lasted}: writes resumed after ${recovered} (${proof})`;
  });
  const [after, rejoin] = [afterHealMs, rejoinMs].map((ms) => `${Math.round(ms)} ms`);
  return [
    `${String(count).padStart(4)}. healed: writable after ${after}, in sync after ${rejoin}`,
    ...lines,
  ].join("\n");
}
