// The highest version of each API that two services announce. An API that is missing is refused.
import type { apis } from "@sordini/wire";

export type MaxVersions = Readonly<Partial<Record<keyof typeof apis, number>>>;

/** From the handlers in Redpanda's source, at commit 1c6cff34ea (December 2024). */
export const redpanda: MaxVersions = {
  produce: 7,
  fetch: 11,
  listOffsets: 4,
  metadata: 8,
  offsetCommit: 8,
  offsetFetch: 7,
  findCoordinator: 3,
  joinGroup: 6,
  heartbeat: 4,
  leaveGroup: 4,
  syncGroup: 4,
  describeGroups: 5,
  listGroups: 4,
  saslHandshake: 1,
  apiVersions: 3,
  createTopics: 6,
  deleteTopics: 5,
  deleteRecords: 2,
  initProducerId: 3,
  offsetForLeaderEpoch: 4,
  addPartitionsToTxn: 3,
  addOffsetsToTxn: 1,
  endTxn: 3,
  txnOffsetCommit: 3,
  describeConfigs: 4,
  describeLogDirs: 2,
  saslAuthenticate: 2,
  createPartitions: 3,
  deleteGroups: 2,
  incrementalAlterConfigs: 1,
  listPartitionReassignments: 0,
  offsetDelete: 0,
  describeProducers: 0,
  describeTransactions: 0,
  listTransactions: 0,
};

/** Microsoft's service is closed, so these come from its users' logs in GitHub issues. */
export const eventHubs: MaxVersions = {
  // These are from oliveigah/klife#13 (2024).
  produce: 7,
  fetch: 6,
  listOffsets: 8,
  metadata: 5,
  offsetCommit: 8,
  offsetFetch: 8,
  findCoordinator: 4,
  joinGroup: 9,
  heartbeat: 4,
  leaveGroup: 5,
  // These are from twmb/franz-go#1312 (2026).
  apiVersions: 3,
  saslHandshake: 1,
  saslAuthenticate: 2,
  // These are from Azure/azure-event-hubs-for-kafka#69 and #209, which are older.
  syncGroup: 1,
  describeGroups: 1,
  listGroups: 1,
  createTopics: 2,
  deleteTopics: 2,
  offsetForLeaderEpoch: 0,
  describeConfigs: 2,
  createPartitions: 1,
  deleteGroups: 0,
  // No recent log shows this one. The service has idempotent producers, so it has at least this.
  initProducerId: 0,
};
