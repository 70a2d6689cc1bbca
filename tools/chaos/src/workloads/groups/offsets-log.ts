// Reads `__consumer_offsets` like any other topic, so that the checkers do not have to trust the
// coordinator. The cluster must have only one group.

import type { Client } from "@sordini/client";
import { decodeRecord } from "@sordini/coordinators";
import { ClusterView } from "../../cluster/cluster-view.ts";
import { clockErrors } from "../../faults/clock-errors.ts";
import type { StoredCommit } from "./events.ts";

const offsetsTopic = "__consumer_offsets";

/** Keeps the cleaner away from the commits, in a cluster that compacts its other topics. */
export async function keepAllCommits(client: Client): Promise<void> {
  const admin = client.admin();
  await admin.listGroupOffsets("unused"); // The search for a coordinator creates the topic.
  const resource = { type: "topic", name: offsetsTopic } as const;
  await admin.alterConfigs([{ resource, key: "min.compaction.lag.ms", value: "86400000" }]);
}

/** Returns every commit in log order. The log must not have been compacted. */
export async function readCommits(client: Client): Promise<readonly StoredCommit[]> {
  await using consumer = client.consumer({ from: "earliest", stopAtEnd: true });
  const commits: StoredCommit[] = [];
  for await (const { key, value } of consumer.subscribe([offsetsTopic])) {
    const record = decodeRecord({ key: key ?? new Uint8Array(), value });
    if (record.kind !== "offsetCommit") continue;
    // A tombstone counts as offset 0, because it makes the group start over.
    const { offset = 0, commitTimestamp } = record.value ?? {};
    const atMs = commitTimestamp === undefined ? 0 : clockErrors.latestTimeOf(commitTimestamp);
    commits.push({ partition: record.key.partition, offset, atMs });
  }
  return commits;
}

/** Returns the coordinator's node id, which is the leader of the only non-empty partition. */
export async function findCoordinator(client: Client): Promise<number> {
  const admin = client.admin();
  const partitions = await new ClusterView(admin, offsetsTopic).partitions();
  const topicPartitions = partitions.map(({ partition }) => ({ topic: offsetsTopic, partition }));
  const used = (await admin.listOffsets(topicPartitions, "latest")).find(
    ({ offset }) => offset !== 0,
  );
  const leader = partitions.find(({ partition }) => partition === used?.partition)?.leader ?? null;
  if (leader === null) throw new Error("The group has no coordinator");
  return leader;
}
