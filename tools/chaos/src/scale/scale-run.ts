// Grows a cluster from three brokers to five and shrinks it again, under load and with a kill in
// the middle of a move each time. Only one broker is ever down, so no send may fail.

import { readFileSync } from "node:fs";
import type { Cluster } from "@sordini/testing";
import type { Verdict } from "@sordini/toolkit/history";
import { checkGroup, type GroupVerdict } from "../workloads/groups/checkers.ts";
import { emptyHistory } from "../workloads/groups/events.ts";
import { Group } from "../workloads/groups/group.ts";
import { rowsOfVerdict } from "../workloads/groups/groups-report.ts";
import { groupSettings, saveGroupHistory } from "../workloads/groups/groups-run.ts";
import type { LiveView } from "../support/live-view.ts";
import { type LoadOutcome, type RunContext, runUnderLoad, type Scenario } from "../load-run.ts";
import type { ScaleOptions } from "../options.ts";
import { describeRun, type LoadReport, loadReportOf, type Row } from "../runner/report-text.ts";
import { compareReplicas } from "../runner/convergence.ts";
import { rowsOfTransactions } from "../workloads/transactions/transactions-run.ts";
import type { TransactionsVerdict } from "../workloads/transactions/verdict.ts";
import { TransactionsWorkload } from "../workloads/transactions/workload.ts";
import { errorMessageOf } from "../support/errors.ts";
import { createBallast, throttleBytesPerSecond } from "./ballast.ts";
import { checkNeverOffline, eventsOf } from "./checks.ts";
import { type Resize, Scaler } from "./scaler.ts";

/** The `violations` of the report include those of its group and its transactions. */
export interface ScaleReport extends LoadReport {
  readonly group: GroupVerdict;
  readonly transactions: TransactionsVerdict;
  /** The changes of size that were completed, in order. */
  readonly resizes: readonly Resize[];
  readonly historyPath: string;
}

/** Performs the run. Throws if the cluster does not start. */
export function runScale(options: ScaleOptions, view: LiveView): Promise<ScaleReport> {
  return runUnderLoad(new ScaleScenario(options, view), view);
}

/** Formats the report for the terminal. */
export function describeScaleReport(report: ScaleReport): string {
  return describeRun(report, [
    ...rowsOfVerdict(report.group),
    ...rowsOfTransactions(report.transactions),
    ...report.resizes.map((resize): Row => [`${resize.brokers.length} brokers`, figuresOf(resize)]),
    ["history", report.historyPath],
  ]);
}

function figuresOf({ durationMs, brokers }: Resize): string {
  const replicas = brokers.map(({ partitions }) => partitions).join(", ");
  const leaders = brokers.map((broker) => broker.leaders).join(", ");
  return `replicas ${replicas}; leaders ${leaders}; after ${Math.round(durationMs / 1000)} s`;
}

class ScaleScenario implements Scenario<ScaleReport> {
  readonly options: ScaleOptions;
  readonly partitions = 12;
  readonly settings = {
    ...groupSettings,
    // A broker that was killed must get its leaders back, as it does by default.
    "auto.leader.rebalance.enable": "true",
    "sordini.reassignment.throttled.rate": String(throttleBytesPerSecond),
  };
  readonly #view: LiveView;
  readonly #transactions: TransactionsWorkload;
  readonly #resizes: Resize[] = [];
  readonly #violations: string[] = [];
  #groupHistory = emptyHistory;

  constructor(options: ScaleOptions, view: LiveView) {
    this.options = options;
    this.#view = view;
    this.#transactions = new TransactionsWorkload(options.seed);
  }

  async injectFaults(context: RunContext): Promise<void> {
    const { client, cluster, credentials, topic } = context;
    const where = { bootstrap: cluster.bootstrap, credentials, topic, partitions: this.partitions };
    await using group = new Group(client, { ...where, group: "chaos" });
    const abortError = await errorMessageOf(() => this.#runRounds(context, group));
    // An aborted run is completed and checked too, because its histories may explain the failure.
    const finishError = await errorMessageOf(async () => {
      await context.nemesis.heal();
      await context.load.stop();
      await group.finish();
      await this.#transactions.finish();
    });
    const readError = await errorMessageOf(async () => {
      this.#violations.push(...(await this.#transactions.close()));
      this.#groupHistory = await group.history();
      await saveGroupHistory(this.#groupHistory, context.directory);
    });
    const reason = abortError ?? finishError ?? readError;
    if (reason !== null) throw new Error(reason);
  }

  async checkFiles(cluster: Cluster): Promise<void> {
    // The logs are read first, because stopping the cluster takes its partitions offline.
    const events = cluster.nodes.flatMap(({ logFile }) => eventsOf(readFileSync(logFile, "utf8")));
    this.#violations.push(...checkNeverOffline(events));
    const remaining = cluster.nodes.filter(({ isRunning }) => isRunning);
    await cluster.stop();
    // Only after a complete round does every broker have a replica of every partition.
    if (this.#resizes.length < 2 * this.options.rounds) return;
    const { differences } = compareReplicas(remaining.map(({ dataDirectory }) => dataDirectory));
    this.#violations.push(...differences);
  }

  report(outcome: LoadOutcome, verdict: Verdict): ScaleReport {
    const load = loadReportOf(outcome, verdict);
    const group = checkGroup(this.#groupHistory);
    return {
      ...load,
      group,
      transactions: this.#transactions.verdict(),
      resizes: this.#resizes,
      historyPath: outcome.historyPath,
      violations: [...load.violations, ...group.violations, ...this.#violations],
    };
  }

  async #runRounds(context: RunContext, group: Group): Promise<void> {
    const { client, cluster } = context;
    const transactions = this.#transactions;
    await transactions.start({ ...context, bootstrap: cluster.bootstrap, admin: client.admin() });
    group.add("sordini");
    group.add("kafkajs");
    await createBallast(client);
    const scaler = new Scaler({ ...context, group, transactions, view: this.#view });
    await scaler.untilHealthy();
    for (let round = 1; round <= this.options.rounds; round++) {
      this.#record(await scaler.grow());
      this.#record(await scaler.shrink());
    }
  }

  #record(resize: Resize): void {
    this.#resizes.push(resize);
    this.#view.log(`The cluster has ${resize.brokers.length} brokers: ${figuresOf(resize)}`);
  }
}
