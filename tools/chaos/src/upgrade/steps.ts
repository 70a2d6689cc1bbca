// Upgrades, goes back and upgrades again, as an operator would. A node exits when it reads an
// unknown kind of metadata record. If the old nodes stay up and in sync, no new kind of record was
// written too early.

import { SordiniError } from "@sordini/client";
import type { NodeProcess } from "@sordini/testing";
import { repository, serverProgramIn } from "@sordini/toolkit/install-commit";
import { replicated } from "../cluster/cluster-view.ts";
import type { Workload } from "../runner/workload.ts";
import type { Group } from "../workloads/groups/group.ts";
import { keepAllCommits } from "../workloads/groups/offsets-log.ts";
import type { Backup, BucketWorkload } from "./bucket-workload.ts";
import type { UpgradeContext } from "./context.ts";
import type { NewFeatures } from "./new-features.ts";
import type { QueueWorkload } from "./queue-workload.ts";

interface Roll extends UpgradeContext {
  readonly group: Group;
  readonly transactions: Workload;
  readonly queue: QueueWorkload;
  readonly bucket: BucketWorkload;
  readonly features: NewFeatures;
  /** Each phase appends its `metadata.version`. */
  readonly levels: number[];
}

/** Each phase must acknowledge this many seconds' worth of records. */
const loadSeconds = 3;
const inSyncMsMax = 60_000;

/** Takes a cluster of the old version through all phases. Throws if a workload stalls. */
export async function runSteps(parts: Roll): Promise<void> {
  const { client, old, group, features } = parts;
  await keepAllCommits(client);
  group.add("sordini", "old-sdk", old.directory);
  group.add("kafkajs");
  await runPhase(parts, "All nodes run the old version");

  await roll(parts, "new", () => features.afterUpgrade());
  const member = group.add("sordini", "new-sdk");
  await group.untilStable();

  await roll(parts, "old", async () => {
    // The other members continue from the commits of the new SDK.
    await member.leave();
    await features.afterRollback();
  });

  await roll(parts, "new", () => features.afterSecondUpgrade());
  const level = await client.admin().finalizeMetadataVersion();
  await runPhase(parts, `metadata.version is finalized at ${level}`);
}

/** Restarts each node with a version, and then restores the last backup of the other version. */
async function roll(
  parts: Roll,
  version: "old" | "new",
  afterLastNode: () => Promise<void>,
): Promise<void> {
  const { cluster, old, bucket, levels } = parts;
  const directory = version === "old" ? old.directory : repository;
  const backup = bucket.backups.at(-1) as Backup;
  for (const node of cluster.nodes) {
    if (version === "new") await finalizeTooEarly(parts);
    const controller = await restart(parts, node, directory);
    if (node === cluster.nodes.at(-1)) await afterLastNode();
    const name = `Node ${node.nodeId} runs the ${version} version`;
    await runPhase(parts, `${name}; the active controller is ${controller}`);
    if (levels.at(-1) !== levels[0]) throw new Error("metadata.version rose before finalization");
  }
  await bucket.restore(backup, directory);
}

/** Waits until every workload has made progress with the current mix of versions. */
async function runPhase(parts: Roll, name: string): Promise<void> {
  const { client, load, options, levels, view } = parts;
  view.log(name);
  const goal = load.acknowledged + loadSeconds * options.recordsPerSecond;
  await Promise.all([
    client.admin().createTopics([replicated(`chaos-phase-${levels.length}`)]),
    parts.until(`${goal} records are acknowledged`, () => load.acknowledged >= goal),
    parts.group.untilStable(),
    parts.transactions.untilProgress(),
    parts.queue.untilProgress(),
    parts.bucket.untilProgress(),
    parts.features.untilProgress(),
  ]);
  levels.push((await client.admin().describeCluster()).metadataVersion);
}

/** Tries to finalize while an old node remains, which must be rejected or change nothing. */
async function finalizeTooEarly({ client, view }: Roll): Promise<void> {
  try {
    await client.admin().finalizeMetadataVersion();
  } catch (error) {
    if (!(error instanceof SordiniError && error.code === "INVALID_UPDATE_VERSION")) throw error;
    view.log(`Early finalization was rejected, as expected: ${error.message}`);
  }
}

/** Restarts a node from the checkout in `directory`, and returns the active controller's id. */
async function restart(parts: Roll, node: NodeProcess, directory: string): Promise<number> {
  await parts.clusterView.untilAllInSync(inSyncMsMax);
  const code = await node.stop();
  if (code !== 0) throw new Error(`Node ${node.nodeId} exited with ${code}; see ${node.logFile}`);
  await node.start({ program: serverProgramIn(directory) });
  await parts.clusterView.untilAllInSync(inSyncMsMax);
  const { client } = parts;
  // Without an election, the restarted node would only be a follower until the next node stops.
  await client.admin().electLeaders();
  return (await client.admin().describeQuorum()).leaderId;
}
