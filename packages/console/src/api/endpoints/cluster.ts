import { findMissingVoter, findReplacedVoters, isDown, isLagging } from "@sordini/model/health";
import type {
  ConfigResource,
  LogDirDescription,
  QuorumDescription,
  QuorumReplica,
  TransactionDescription,
} from "@sordini/client";
import * as v from "valibot";
import { readConfigs, setConfig } from "../configs.ts";
import { readClusterState } from "../cluster-state.ts";
import { change, query } from "../endpoint.ts";
import { throwIfAllFailed } from "../failures.ts";
import { wholeNumber } from "../inputs.ts";

const nodeId = wholeNumber;
const maintenance = v.object({ nodeId, isOn: v.boolean() });
const transaction = v.object({ transactionalId: v.string() });

// The queries are separate, so that one that is denied or slow does not hide the others.
export const clusterEndpoints = {
  "cluster.describe": query(v.object({}), (_, { admin }) => readClusterState(admin)),

  "cluster.versions": query(v.object({}), async (_, { admin }) =>
    (await admin.isSordini()) ? admin.listNodeVersions() : [],
  ),

  "cluster.disks": query(v.object({ nodeId: v.optional(nodeId) }), async (input, { admin }) => {
    const nodeIds = input.nodeId === undefined ? undefined : [input.nodeId];
    const brokers = await admin.describeLogDirs(nodeIds);
    throwIfAllFailed(brokers);
    return brokers.map(({ nodeId, logDirs, error }) => ({
      nodeId,
      logDirs: logDirs.map(summarizeLogDir),
      error: error?.message ?? null,
    }));
  }),

  "cluster.configs": query(v.object({ nodeId }), ({ nodeId }, { admin }) =>
    readConfigs(admin, configResourceOf(nodeId)),
  ),

  /** A node id of null means all brokers, and a value of null removes the override. */
  "cluster.setConfig": change(
    "none",
    v.object({ nodeId: v.nullable(nodeId), key: v.string(), value: v.nullable(v.string()) }),
    ({ nodeId, key, value }, { admin }) =>
      setConfig(admin, { resource: configResourceOf(nodeId), key, value }),
  ),

  "cluster.checkStop": query(v.object({ nodeId }), ({ nodeId }, { admin }) =>
    admin.checkStop(nodeId),
  ),

  "cluster.previewMaintenance": query(maintenance, ({ nodeId, isOn }, { admin }) => {
    const options = { validateOnly: true };
    return isOn ? admin.startMaintenance(nodeId, options) : admin.endMaintenance(nodeId, options);
  }),

  "cluster.setMaintenance": change("none", maintenance, ({ nodeId, isOn }, { admin }) =>
    isOn ? admin.startMaintenance(nodeId) : admin.endMaintenance(nodeId),
  ),

  "cluster.electLeaders": change("none", v.object({}), async (_, { admin }) => {
    const results = await admin.electLeaders();
    const needed = results.filter(({ error }) => error?.code !== "ELECTION_NOT_NEEDED");
    throwIfAllFailed(needed);
    const errors = needed.flatMap(({ error }) => error ?? []);
    return {
      electedCount: needed.length - errors.length,
      failedCount: errors.length,
      firstError: errors[0]?.message ?? null,
    };
  }),

  "cluster.quorum": query(v.object({}), async (_, { admin }) => {
    const survey = await admin.surveyQuorum();
    if (survey.kind === "leaderless") return survey;
    const { kind, quorum } = survey;
    const { leaderId, leaderEpoch, highWatermark } = quorum;
    const withState = (replica: QuorumReplica) => ({ ...replica, ...stateOf(replica, quorum) });
    const problems = [...findReplacedVoters(quorum), findMissingVoter(quorum) ?? []].flat();
    const voters = quorum.voters.map(withState);
    const observers = quorum.observers.map(withState);
    return { kind, leaderId, leaderEpoch, highWatermark, voters, observers, problems };
  }),

  "cluster.connections": query(v.object({}), async (_, { admin }) => {
    const brokers = await admin.listConnections();
    throwIfAllFailed(brokers);
    const nowMs = Date.now();
    return brokers.map(({ nodeId, connections, omittedCount, error }) => ({
      nodeId,
      connections: connections.map(({ lastSeenMs, ...connection }) => ({
        ...connection,
        nodeId,
        idleMs: Math.max(0, nowMs - lastSeenMs),
      })),
      omittedCount,
      error: error?.message ?? null,
    }));
  }),

  "cluster.transactions": query(v.object({}), async (_, { admin }) => {
    const survey = await admin.surveyTransactions();
    const transactions = survey.transactions.map(withAge).map(({ partitions, ...rest }) => ({
      ...rest,
      partitionCount: partitions.length,
    }));
    return { transactions, warnings: survey.warnings };
  }),

  "cluster.transaction": query(transaction, async ({ transactionalId }, { admin }) =>
    withAge(await admin.describeTransaction(transactionalId)),
  ),

  "cluster.abortTransaction": change("none", transaction, ({ transactionalId }, { admin }) =>
    admin.abortTransaction(transactionalId),
  ),
};

function summarizeLogDir({ replicas, ...directory }: LogDirDescription) {
  const { totalBytes, usableBytes } = directory;
  return {
    ...directory,
    replicaCount: replicas.length,
    sizeBytes: replicas.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0),
    usedFraction: totalBytes === null || usableBytes === null ? null : 1 - usableBytes / totalBytes,
  };
}

function configResourceOf(nodeId: number | null): ConfigResource {
  return nodeId === null ? { type: "cluster", name: "" } : { type: "broker", name: `${nodeId}` };
}

/** The lag is the number of metadata log entries by which the replica is behind the leader. */
function stateOf(replica: QuorumReplica, quorum: QuorumDescription) {
  const leader = quorum.voters.find(({ nodeId }) => nodeId === quorum.leaderId);
  const lag = leader === undefined ? null : Math.max(0, leader.logEndOffset - replica.logEndOffset);
  if (isDown(replica)) return { lag, state: "down" } as const;
  return { lag, state: isLagging(replica, quorum) ? "lagging" : "up" } as const;
}

/** The age is how long a transaction has been holding back consumers, or null if it is not. */
export function withAge(transaction: TransactionDescription) {
  const { state, startedAtMs } = transaction;
  const isUnfinished = state === "Ongoing" || state.startsWith("Prepare");
  const ageMs = isUnfinished && startedAtMs !== null ? Math.max(0, Date.now() - startedAtMs) : null;
  return { ...transaction, ageMs };
}
