// Performs a rolling upgrade under load, as an operator would. A node exits when it reads an
// unknown kind of metadata record. If the old nodes stay up and in sync, no new kind of record was
// written too early.

import { Client, SordiniError } from "@sordini/client";
import type { NodeProcess } from "@sordini/testing";
import { emptyHistory } from "../groups/events.ts";
import { Group } from "../groups/group.ts";
import { rowsOfVerdict } from "../groups/groups-report.ts";
import { type GroupVerdict, checkGroup } from "../groups/checkers.ts";
import type { LiveView } from "../live-view.ts";
import { runUnderLoad, type RunContext } from "../load-run.ts";
import type { UpgradeOptions } from "../options.ts";
import { describeRun, type LoadReport, loadReportOf } from "../report-text.ts";
import { until } from "../waiting.ts";
import { installOldVersion } from "./old-version.ts";

export interface UpgradeReport extends LoadReport, GroupVerdict {
  readonly from: string;
  /** `metadata.version` at the start, after each node, and once it is finalized. */
  readonly levels: readonly number[];
  /** The number of times that the tail reader restarted after an error. */
  readonly tailRestarts: number;
}

const partitions = 6;
/** Each mix of versions must acknowledge this many seconds' worth of records. */
const loadSeconds = 3;
const loadMsMax = 60_000;

/** Upgrades from a commit to this checkout. Throws if the old version cannot be started. */
export async function runUpgrade(options: UpgradeOptions, view: LiveView): Promise<UpgradeReport> {
  view.log(`Installing ${options.from}`);
  using old = await installOldVersion(options.from);
  const levels: number[] = [];
  let history = emptyHistory;
  const injectFaults = async (context: RunContext): Promise<void> => {
    const { client, cluster, topic } = context;
    const { bootstrap } = cluster;
    await using group = new Group(client, { bootstrap, topic, partitions, group: "upgrade" });
    const step = { kind: "broker", lineup: "kafkajs", victim: null } as const;
    await group.step(step, () => roll({ ...context, options, group, levels, view }));
    await context.load.stop();
    await group.finish();
    history = await group.history();
  };
  return await runUnderLoad(
    {
      options,
      partitions,
      injectFaults,
      firstProgram: old.program,
      openGenerator: options.client === "sordini" ? old.openGenerator : undefined,
      report(outcome, verdict) {
        const [load, group] = [loadReportOf(outcome, verdict), checkGroup(history)];
        const violations = [...load.violations, ...group.violations];
        const { tailRestarts } = outcome;
        return { ...load, ...group, from: old.commit, levels, tailRestarts, violations };
      },
    },
    view,
  );
}

/** Formats the report for the terminal. */
export function describeUpgradeReport(report: UpgradeReport): string {
  return describeRun(report, [
    ...rowsOfVerdict(report),
    ["reader restarts", String(report.tailRestarts)],
    ["upgraded from", report.from],
    ["metadata level", `${report.levels.join(", ")} (initial, after each node, finalized)`],
  ]);
}

interface Roll extends RunContext {
  readonly options: UpgradeOptions;
  readonly group: Group;
  /** The upgrade appends `metadata.version` after each step. */
  readonly levels: number[];
  readonly view: LiveView;
}

async function roll(parts: Roll): Promise<void> {
  const { client, cluster, group, levels, view } = parts;
  const admin = client.admin();
  const levelNow = async () => (await admin.describeCluster()).metadataVersion;
  levels.push(await levelNow());
  await waitForLoad(parts);
  const { nodes } = cluster;
  for (const node of nodes) {
    await finalizeTooEarly(parts);
    await upgrade(node, parts);
    // The member triggers the creation of `__consumer_offsets` while the other nodes are still old.
    if (node === nodes[0]) group.add("kafkajs");
    await waitForLoad(parts);
    levels.push(await levelNow());
    if (levels.at(-1) !== levels[0]) throw new Error("metadata.version rose before finalization");
  }
  levels.push(await admin.finalizeMetadataVersion());
  view.log(`metadata.version is finalized at ${levels.at(-1)}`);
  await waitForLoad(parts);
  await group.untilStable();
}

/** Tries to finalize while an old node remains, which must be rejected or change nothing. */
async function finalizeTooEarly(parts: Roll): Promise<void> {
  const { view } = parts;
  await using client = await clientAtController(parts);
  try {
    await client.admin().finalizeMetadataVersion();
  } catch (error) {
    if (!(error instanceof SordiniError && error.code === "INVALID_UPDATE_VERSION")) throw error;
    view.log(`Early finalization was rejected, as expected: ${error.message}`);
  }
}

async function upgrade(node: NodeProcess, parts: Roll): Promise<void> {
  const { nemesis, view } = parts;
  const code = await node.stop();
  if (code !== 0) throw new Error(`Node ${node.nodeId} exited with ${code}; see ${node.logFile}`);
  await node.start();
  nemesis.checkAlive();
  await nemesis.heal();
  await using client = await clientAtController(parts);
  // Without an election, the upgraded node would only be a follower until the next node stops.
  await client.admin().electLeaders();
  const { leaderId } = await client.admin().describeQuorum();
  view.log(`Node ${node.nodeId} is upgraded and in sync; the active controller is ${leaderId}`);
}

async function waitForLoad({ load, nemesis, options }: Roll): Promise<void> {
  const goal = load.acknowledged + loadSeconds * options.recordsPerSecond;
  await until({ what: `${goal} records are acknowledged`, maxMs: loadMsMax }, async () => {
    nemesis.checkAlive();
    return load.acknowledged >= goal;
  });
}

/**
 * Connects to the broker on the active controller's node. Only that broker is certain to run the
 * controller's version, which forwarding an admin command requires.
 */
async function clientAtController({ client, cluster }: RunContext): Promise<Client> {
  const { leaderId } = await client.admin().describeQuorum();
  const index = cluster.nodes.findIndex(({ nodeId }) => nodeId === leaderId);
  return new Client({ bootstrap: cluster.bootstrap.split(",")[index] ?? cluster.bootstrap });
}
