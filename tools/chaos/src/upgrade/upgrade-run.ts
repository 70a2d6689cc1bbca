import { serverProgramIn } from "@sordini/toolkit/install-commit";
import { openSordini } from "../load/generators/sordini.ts";
import { checkGroup, type GroupVerdict } from "../workloads/groups/checkers.ts";
import { emptyHistory, type GroupHistory } from "../workloads/groups/events.ts";
import { Group } from "../workloads/groups/group.ts";
import { rowsOfVerdict } from "../workloads/groups/groups-report.ts";
import type { LiveView } from "../support/live-view.ts";
import { runUnderLoad } from "../load-run.ts";
import type { UpgradeOptions } from "../options.ts";
import type { QueueVerdict } from "../workloads/queues/verdict.ts";
import { describeRun, type LoadReport, loadReportOf, type Row } from "../runner/report-text.ts";
import { rowsOfTransactions } from "../workloads/transactions/transactions-run.ts";
import type { TransactionsVerdict } from "../workloads/transactions/verdict.ts";
import { TransactionsWorkload } from "../workloads/transactions/workload.ts";
import { BucketWorkload } from "./bucket-workload.ts";
import { type UpgradeContext, upgradeContextOf } from "./context.ts";
import { NewFeatures } from "./new-features.ts";
import { installOldVersion } from "./old-version.ts";
import { QueueWorkload } from "./queue-workload.ts";
import { runSteps } from "./steps.ts";

interface WorkloadResults {
  readonly transactions: TransactionsVerdict;
  readonly jobs: QueueVerdict;
  readonly tieredRecords: number;
  readonly backups: number;
}

export interface UpgradeReport extends LoadReport, GroupVerdict {
  readonly from: string;
  /** `metadata.version` at the start, after each restart, and once it is finalized. */
  readonly levels: readonly number[];
  /** The number of times that the tail reader restarted after an error. */
  readonly tailRestarts: number;
  /** Null if the run ended early. */
  readonly workloads: WorkloadResults | null;
}

const partitions = 6;
const settings = {
  "offsets.topic.num.partitions": "6",
  "transaction.state.log.num.partitions": "6",
  "log.retention.check.interval.ms": "500",
  // Each version then also starts from the metadata snapshots of the other.
  "metadata.log.max.record.bytes.between.snapshots": "65536",
};

/**
 * Upgrades from a commit to this checkout, goes back, and upgrades again. Throws if the old version
 * cannot be started.
 */
export async function runUpgrade(options: UpgradeOptions, view: LiveView): Promise<UpgradeReport> {
  view.log(`Installing ${options.from}`);
  using old = await installOldVersion(options.from);
  const levels: number[] = [];
  const found: string[] = [];
  let history = emptyHistory;
  let workloads: WorkloadResults | null = null;
  return await runUnderLoad(
    {
      options,
      partitions,
      settings,
      objectStore: true,
      firstProgram: serverProgramIn(old.directory),
      openGenerator:
        options.client === "sordini" ? (each) => openSordini(each, old.sdk.Client) : undefined,
      async injectFaults(run) {
        const context = upgradeContextOf({ ...run, options, old, view }, found);
        ({ history, ...workloads } = await runWorkloads(context, levels));
      },
      report(outcome, verdict) {
        const [load, group] = [loadReportOf(outcome, verdict), checkGroup(history)];
        const violations = [...load.violations, ...group.violations, ...found];
        const { tailRestarts } = outcome;
        return { ...load, ...group, from: old.commit, levels, tailRestarts, workloads, violations };
      },
    },
    view,
  );
}

async function runWorkloads(
  context: UpgradeContext,
  levels: number[],
): Promise<WorkloadResults & { readonly history: GroupHistory }> {
  const { client, cluster, topic, clock, directory, options, old, violation } = context;
  const { bootstrap } = cluster;
  await using group = new Group(client, { bootstrap, topic, partitions, group: "upgrade" });
  await using queue = new QueueWorkload(context);
  await using bucket = new BucketWorkload(context);
  await using features = new NewFeatures(context);
  const transactions = new TransactionsWorkload(options.seed, old.sdk);
  try {
    await transactions.start({ bootstrap, admin: client.admin(), clock, directory });
    await queue.start();
    await bucket.start();
    await group.step({ kind: "broker", lineup: "sordini+kafkajs", victim: null }, () =>
      runSteps({ ...context, group, transactions, queue, bucket, features, levels }),
    );
    await context.load.stop();
    await Promise.all([group, transactions, bucket, features].map((each) => each.finish()));
    const jobs = await queue.finish();
    for (const text of jobs.violations) violation(text);
    return {
      history: await group.history(),
      transactions: transactions.verdict(),
      jobs,
      tieredRecords: bucket.written,
      backups: bucket.backups.length,
    };
  } finally {
    for (const text of await transactions.close()) violation(text);
  }
}

/** Formats the report for the terminal. */
export function describeUpgradeReport(report: UpgradeReport): string {
  return describeRun(report, [
    ...rowsOfVerdict(report),
    ...(report.workloads === null ? [] : rowsOfWorkloads(report.workloads)),
    ["reader restarts", String(report.tailRestarts)],
    ["upgraded from", report.from],
    ["metadata level", `${report.levels.join(", ")} (initial, after each restart, finalized)`],
  ]);
}

function rowsOfWorkloads({ transactions, jobs, tieredRecords, backups }: WorkloadResults): Row[] {
  const { added, done, cancelled, dead, lost, repeats } = jobs;
  return [
    ...rowsOfTransactions(transactions),
    ["jobs", `${added} added, ${done} done, ${cancelled} cancelled, ${dead} dead`],
    ["  lost", String(lost)],
    ["  repeats", String(repeats)],
    ["object store", `${tieredRecords} tiered records, ${backups} backups`],
  ];
}
