import { assert, crc32c, isFailure } from "@sordini/base";
import { logConfigOf } from "@sordini/broker";
import {
  DirectoryRaftFiles,
  findReplicas,
  type FoundPartition,
  type FoundReplica,
  rebuildPartition,
  recoveredRecords,
  recoveryEpochGap,
  writeRecovered,
} from "@sordini/controller";
import { emptyImage, topicConfig } from "@sordini/metadata";
import { type LogDirectory, openLogDirectory } from "@sordini/storage";
import { SimInspector } from "../cluster/sim-inspector.ts";
import { logDirectory, metadataDirectory, type SimNode } from "../cluster/sim-node.ts";
import { permanentTopic } from "../workload/topics.ts";
import type { DisasterRun } from "./disaster-run.ts";

const ignore = (): void => undefined;
const silent = { debug: ignore, info: ignore, warn: ignore, error: ignore };

/**
 * Replaces the controller's disk of a stopped cluster, and does what `sordini quorum recover
 * --rebuild-topics` does. `keepsOldMetadata` salvages a copy from before the topic was created.
 */
export async function rebuildTopic(
  run: DisasterRun,
  { keepsOldMetadata }: { readonly keepsOldMetadata: boolean },
): Promise<void> {
  const { cluster, client, chance, state } = run;
  const { nodeId, disk } = cluster.anchor;
  disk.replace();
  for (const node of cluster.machines.values()) node.disk.attach(client.process);
  const replicas: FoundReplica[] = [];
  for (const brokerId of cluster.brokerIds) {
    const node = cluster.node(brokerId);
    const directory = await openOffline(run, node);
    replicas.push(...(await findReplicas(node.disk.files, { brokerId, directory })));
  }
  const partition = await rebuildPartition(replicas, silent);
  assert(!isFailure<FoundPartition>(partition), "intact logs need no repair");
  for (const { directory } of replicas) await directory.close();
  const records = recoveredRecords(keepsOldMetadata ? run.imageWithoutTopic : emptyImage, {
    brokerEpoch: Math.max(...replicas.map(({ directory }) => directory.brokerEpoch)),
    topics: [{ topicId: state.topicId, name: permanentTopic, partitions: [partition] }],
  });
  const files = new DirectoryRaftFiles(disk.files, metadataDirectory);
  const index = cluster.appliedTo + recoveryEpochGap;
  await writeRecovered(
    { location: disk.store, files, crc32c, rng: chance.rng, clusterId: cluster.clusterId },
    { nodeId, at: { index, term: index }, records },
  );
  for (const node of cluster.machines.values()) node.disk.kill();
}

async function openOffline(
  { cluster, client: { process }, chance }: DisasterRun,
  { nodeId, disk: { files } }: SimNode,
): Promise<LogDirectory> {
  const inspector = new SimInspector(process, chance);
  const opened = await openLogDirectory({
    ports: { files, clock: process, timers: process, crc32c, log: silent, inspector },
    rng: chance.rng,
    directory: logDirectory,
    clusterId: cluster.clusterId,
    nodeId,
    events: { onProgress: ignore, onOffline: ignore },
    config: logConfigOf(topicConfig(emptyImage, permanentTopic, { staticConfigs: new Map() })),
    limits: cluster.shape.storage,
    keepsShutdownState: true,
  });
  if (isFailure<LogDirectory>(opened)) throw new Error(opened.message);
  return opened;
}
