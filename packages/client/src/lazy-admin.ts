import type { AdminContext } from "./admin/admin.ts";
import type { Admin } from "./types/admin.ts";

type MethodName = Exclude<keyof Admin, symbol>;

/** Null until `loadAdmin` has finished. */
let createAdmin: ((context: AdminContext) => Admin) | null = null;

/** Loads the admin's code. The simulator calls it in advance, because an import takes real time. */
export async function loadAdmin(): Promise<(context: AdminContext) => Admin> {
  const { ClusterAdmin } = await import("./admin/admin.ts");
  createAdmin = (context) => ClusterAdmin.create(context);
  return createAdmin;
}

/** Returns an admin whose code is loaded by its first call, since most applications make none. */
export function lazyAdmin(context: AdminContext): Admin {
  let admin: Admin | undefined;
  const forward =
    (name: MethodName) =>
    async (...parameters: unknown[]): Promise<unknown> => {
      const create = createAdmin ?? (await loadAdmin());
      admin ??= create(context);
      return Reflect.apply(admin[name], admin, parameters);
    };
  const forwarded = Object.keys(methods).map((name) => [name, forward(name as MethodName)]);
  return Object.fromEntries(forwarded) as Admin;
}

/** The type makes a missing method a compile error. */
const methods: Record<MethodName, true> = {
  abortTransaction: true,
  addQuorumVoter: true,
  alterConfigs: true,
  alterQuotas: true,
  alterReplicationFactor: true,
  cancelDrain: true,
  cancelMoves: true,
  checkAcl: true,
  checkHealth: true,
  checkStop: true,
  createAcls: true,
  adoptObjectStore: true,
  forgetObjectStore: true,
  createBackup: true,
  createPartitions: true,
  createTopics: true,
  decommissionBroker: true,
  deleteAcls: true,
  deleteGroupOffsets: true,
  deleteGroups: true,
  pauseQueue: true,
  resumeQueue: true,
  deleteQueueOffsets: true,
  deleteRecords: true,
  deleteTopics: true,
  deleteUser: true,
  describeAcls: true,
  describeCluster: true,
  describeConfigs: true,
  describeGroupLag: true,
  describeGroups: true,
  describeLogDirs: true,
  describeQueue: true,
  describeQuorum: true,
  describeQuotas: true,
  describeTopics: true,
  describeObjectStore: true,
  describeTraffic: true,
  describeHistory: true,
  describeTransaction: true,
  describeUsers: true,
  drainBroker: true,
  electLeaders: true,
  endMaintenance: true,
  finalizeMetadataVersion: true,
  isSordini: true,
  listBackups: true,
  listHandledJobs: true,
  describeTopicQueues: true,
  listJobs: true,
  promoteJob: true,
  removeJob: true,
  retryJob: true,
  retryAllJobs: true,
  listConnections: true,
  listNodeVersions: true,
  listQuarantine: true,
  deleteQuarantined: true,
  listEvents: true,
  listGroupOffsets: true,
  listGroups: true,
  listMoves: true,
  listOffsets: true,
  listQueues: true,
  listTopics: true,
  listTransactions: true,
  movePartitions: true,
  readBatches: true,
  removeQuorumVoter: true,
  resetGroupOffsets: true,
  resetQueue: true,
  setUser: true,
  startBalancing: true,
  startMaintenance: true,
  stopBalancing: true,
  summarizeGroups: true,
  summarizeTopics: true,
  unregisterBroker: true,
  waitForBalancing: true,
  waitForDrain: true,
  waitForMaintenance: true,
  waitForMoves: true,
};
