// Grows a cluster from three brokers to five and shrinks it again, under load and with a kill in
// the middle of a move each time. Only one broker is ever down, so no send may fail.

import { readFileSync } from "node:fs";
import type { RunOptions } from "../runner/options.ts";
import type { RunReport } from "../runner/report.ts";
import { type RunContext, runScenario } from "../runner/run.ts";
import type { WorkloadVerdict } from "../runner/workload.ts";
import type { LiveView } from "../support/live-view.ts";
import { GroupsWorkload, groupSettings } from "../workloads/groups/workload.ts";
import { TransactionsWorkload } from "../workloads/transactions/workload.ts";
import { createBallast, throttleBytesPerSecond } from "./ballast.ts";
import { checkNeverOffline, eventsOf } from "./checks.ts";
import { type Resize, Scaler } from "./scaler.ts";

export interface ScaleOptions extends RunOptions {
  /** How often the cluster grows from three brokers to five and shrinks again. */
  readonly rounds: number;
}

const settings = {
  ...groupSettings,
  // A broker that was killed must get its leaders back, as it does by default.
  "auto.leader.rebalance.enable": "true",
  "sordini.reassignment.throttled.rate": String(throttleBytesPerSecond),
};

/** Performs the run. Throws if the cluster does not start. */
export function runScale(options: ScaleOptions, view: LiveView): Promise<RunReport> {
  const groups = new GroupsWorkload();
  const transactions = new TransactionsWorkload();
  const resizes: Resize[] = [];
  const record = (resize: Resize): void => {
    resizes.push(resize);
    view.log(`The cluster has ${resize.brokers.length} brokers: ${figuresOf(resize)}`);
  };
  const drive = async (context: RunContext): Promise<void> => {
    const { group } = groups;
    group.add("sordini");
    group.add("kafkajs");
    await createBallast(context.client);
    const scaler = new Scaler({ ...context, group, transactions });
    await scaler.untilHealthy();
    for (let round = 1; round <= options.rounds; round++) {
      record(await scaler.grow());
      record(await scaler.shrink());
    }
  };
  const verdict = (context: RunContext) => verdictOf(context, resizes);
  const workloads = [groups, transactions];
  return runScenario({ options, settings, partitions: 12, workloads, drive, verdict }, view);
}

function verdictOf({ cluster }: RunContext, resizes: readonly Resize[]): WorkloadVerdict {
  const events = cluster.nodes.flatMap(({ logFile }) => eventsOf(readFileSync(logFile, "utf8")));
  return {
    figures: { resizes },
    rows: resizes.map((resize) => [`${resize.brokers.length} brokers`, figuresOf(resize)]),
    violations: checkNeverOffline(events),
  };
}

function figuresOf({ durationMs, brokers }: Resize): string {
  const replicas = brokers.map(({ partitions }) => partitions).join(", ");
  const leaders = brokers.map((broker) => broker.leaders).join(", ");
  return `replicas ${replicas}; leaders ${leaders}; after ${Math.round(durationMs / 1000)} s`;
}
