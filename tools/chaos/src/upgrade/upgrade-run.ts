import { serverProgramIn } from "@sordini/toolkit/install-commit";
import { openSordini } from "../load/generators/sordini.ts";
import type { RunOptions } from "../runner/options.ts";
import type { RunReport } from "../runner/report.ts";
import type { Row } from "../runner/report-text.ts";
import { runScenario } from "../runner/run.ts";
import type { Workload } from "../runner/workload.ts";
import type { LiveView } from "../support/live-view.ts";
import type { Group } from "../workloads/groups/group.ts";
import { GroupsWorkload } from "../workloads/groups/workload.ts";
import { rowsOfJobs } from "../workloads/queues/verdict.ts";
import { TransactionsWorkload } from "../workloads/transactions/workload.ts";
import { BucketWorkload } from "./bucket-workload.ts";
import { type UpgradeContext, upgradeContextOf } from "./context.ts";
import { NewFeatures } from "./new-features.ts";
import { installOldVersion } from "./old-version.ts";
import { QueueWorkload } from "./queue-workload.ts";
import { runSteps } from "./steps.ts";

export interface UpgradeOptions extends RunOptions {
  /** The git ref of the version that the cluster starts with, or `last-release`. */
  readonly from: string;
}

const settings = {
  "offsets.topic.num.partitions": "6",
  "transaction.state.log.num.partitions": "6",
  "log.retention.check.interval.ms": "500",
  "log.cleaner.enable": "true", // Each version must open the segments that the other has cleaned.
  // Each version then also starts from the metadata snapshots of the other.
  "metadata.log.max.record.bytes.between.snapshots": "65536",
};

/**
 * Upgrades from a commit to this checkout, goes back, and upgrades again. Throws if the old version
 * cannot be started.
 */
export async function runUpgrade(options: UpgradeOptions, view: LiveView): Promise<RunReport> {
  view.log(`Installing ${options.from}`);
  using old = await installOldVersion(options.from);
  const groups = new GroupsWorkload();
  const transactions = new TransactionsWorkload(old.sdk);
  const levels: number[] = [];
  const violations: string[] = [];
  let rows: readonly Row[] = [];
  return await runScenario(
    {
      options,
      settings,
      objectStore: true,
      workloads: [groups, transactions],
      firstProgram: serverProgramIn(old.directory),
      openGenerator:
        options.client === "sordini" ? (each) => openSordini(each, old.sdk.Client) : undefined,
      async drive(run) {
        const context = upgradeContextOf({ ...run, old }, violations);
        rows = await runPhases(context, { group: groups.group, transactions, levels });
      },
      verdict: () => ({
        figures: { from: old.commit, levels },
        rows: [
          ...rows,
          ["upgraded from", old.commit],
          ["metadata level", `${levels.join(", ")} (initial, after each restart, finalized)`],
        ],
        violations,
      }),
    },
    view,
  );
}

/** Adds the workloads that only an upgrade has, and returns the rows with their results. */
async function runPhases(
  context: UpgradeContext,
  shared: { readonly group: Group; readonly transactions: Workload; readonly levels: number[] },
): Promise<readonly Row[]> {
  await using queue = new QueueWorkload(context);
  await using bucket = new BucketWorkload(context);
  await using features = new NewFeatures(context);
  await queue.start();
  await bucket.start();
  await shared.group.step({ kind: "broker", lineup: "sordini+kafkajs", victim: null }, () =>
    runSteps({ ...context, ...shared, queue, bucket, features }),
  );
  const [jobs] = await Promise.all([queue.finish(), bucket.finish(), features.finish()]);
  for (const text of jobs.violations) context.violation(text);
  const stored = `${bucket.written} tiered records, ${bucket.backups.length} backups`;
  return [...rowsOfJobs(jobs), ["object store", stored]];
}
