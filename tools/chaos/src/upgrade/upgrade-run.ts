// A rolling upgrade as an operator does it (docs/adr/0022), while producers and readers run. A node
// stops at a kind of metadata record that it does not know: so old nodes that stay up and in sync
// are the proof that none was written too early.

import { Client, SordiniError } from "@sordini/client";
import type { NodeProcess } from "@sordini/testing";
import { emptyHistory } from "../groups/events.ts";
import { Group } from "../groups/group.ts";
import { rowsOfVerdict } from "../groups/groups-report.ts";
import { type GroupVerdict, judgeGroup } from "../groups/judges.ts";
import type { LiveView } from "../live-view.ts";
import { runUnderLoad, type Stage } from "../load-run.ts";
import type { UpgradeOptions } from "../options.ts";
import { describeRun, type LoadReport, loadReportOf } from "../report-text.ts";
import { until } from "../waiting.ts";
import { installOldVersion } from "./old-version.ts";

export interface UpgradeReport extends LoadReport, GroupVerdict {
  readonly from: string;
  /** `metadata.version` at the start, after each node, and once it is finalized. */
  readonly levels: readonly number[];
  /** How often the reader that reads along had to begin anew. */
  readonly tailRestarts: number;
}

const partitions = 6;
/** Each mix of versions takes this many seconds' worth of records. */
const loadSeconds = 3;
const loadMsMax = 60_000;

/** From a commit to this checkout. Throws when the old version cannot be installed or started. */
export async function runUpgrade(options: UpgradeOptions, view: LiveView): Promise<UpgradeReport> {
  view.tell(`installing ${options.from}`);
  using old = await installOldVersion(options.from);
  if (old.mayDuplicate) view.tell("its SDK is not idempotent: retries may be stored twice");
  const levels: number[] = [];
  let history = emptyHistory;
  const disturb = async (stage: Stage): Promise<void> => {
    const { client, cluster, topic } = stage;
    const { bootstrap } = cluster;
    await using group = new Group(client, { bootstrap, topic, partitions, group: "upgrade" });
    const step = { kind: "broker", lineup: "kafkajs", victim: null } as const;
    await group.step(step, () => roll({ ...stage, options, group, levels, view }));
    await stage.load.stop();
    await group.finish();
    history = await group.history();
  };
  return await runUnderLoad(
    {
      ...{ options, partitions, disturb, firstProgram: old.program },
      openGenerator: options.client === "sordini" ? old.openGenerator : undefined,
      report(outcome, verdict) {
        const [load, group] = [loadReportOf(outcome, verdict), judgeGroup(history)];
        const violations = [...load.violations, ...group.violations];
        const { tailRestarts } = outcome;
        return { ...load, ...group, from: old.commit, levels, tailRestarts, violations };
      },
    },
    view,
  );
}

/** The report for people. */
export function describeUpgradeReport(report: UpgradeReport): string {
  return describeRun(report, [
    ...rowsOfVerdict(report),
    ["reader restarts", String(report.tailRestarts)],
    ["upgraded from", report.from],
    ["metadata level", `${report.levels.join(", ")} (at first, after each node, finalized)`],
  ]);
}

interface Roll extends Stage {
  readonly options: UpgradeOptions;
  readonly group: Group;
  /** Filled as the upgrade goes on. */
  readonly levels: number[];
  readonly view: LiveView;
}

async function roll(parts: Roll): Promise<void> {
  const { client, cluster, group, levels, view } = parts;
  const admin = client.admin();
  const levelNow = async () => (await admin.describeCluster()).metadataVersion;
  levels.push(await levelNow());
  await carryLoad(parts);
  const { nodes } = cluster;
  for (const node of nodes) {
    await finalizeTooEarly(parts);
    await upgrade(node, parts);
    // It asks for `__consumer_offsets` at once, while other nodes may know nothing of groups.
    if (node === nodes[0]) group.add("kafkajs");
    await carryLoad(parts);
    levels.push(await levelNow());
    if (levels.at(-1) !== levels[0]) throw new Error("metadata.version rose before the last node");
  }
  levels.push(await admin.finalizeMetadataVersion());
  view.tell(`metadata.version is finalized at ${levels.at(-1)}`);
  await carryLoad(parts);
  await group.untilStable();
}

/** The second is that of a node from before there was a `metadata.version`. */
const refusals: ReadonlySet<string> = new Set(["INVALID_UPDATE_VERSION", "UNSUPPORTED_VERSION"]);

/** While a node is old, this is refused or changes nothing. */
async function finalizeTooEarly(parts: Roll): Promise<void> {
  const { view } = parts;
  await using client = await clientAtController(parts);
  try {
    await client.admin().finalizeMetadataVersion();
  } catch (error) {
    if (!(error instanceof SordiniError && refusals.has(error.code))) throw error;
    view.tell(`finalizing is refused: ${error.message}`);
  }
}

async function upgrade(node: NodeProcess, parts: Roll): Promise<void> {
  const { nemesis, view } = parts;
  const code = await node.stop();
  if (code !== 0) throw new Error(`node ${node.nodeId} stopped with ${code}, see ${node.logFile}`);
  await node.start();
  nemesis.checkAlive();
  await nemesis.heal();
  await using client = await clientAtController(parts);
  // Or the new version would only follow until the next node stops.
  await client.admin().electLeaders();
  const { leaderId } = await client.admin().describeQuorum();
  view.tell(`node ${node.nodeId} is upgraded and in sync; the active controller is ${leaderId}`);
}

async function carryLoad({ load, nemesis, options }: Roll): Promise<void> {
  const goal = load.acknowledged + loadSeconds * options.recordsPerSecond;
  await until({ what: `${goal} records are acknowledged`, maxMs: loadMsMax }, async () => {
    nemesis.checkAlive();
    return load.acknowledged >= goal;
  });
}

/**
 * Connects to the broker on the active controller's node. Only that broker is certain to run the
 * controller's version, which forwarding an admin command requires (docs/adr/0034).
 */
async function clientAtController({ client, cluster }: Stage): Promise<Client> {
  const { leaderId } = await client.admin().describeQuorum();
  const index = cluster.nodes.findIndex(({ nodeId }) => nodeId === leaderId);
  return new Client({ bootstrap: cluster.bootstrap.split(",")[index] ?? cluster.bootstrap });
}
