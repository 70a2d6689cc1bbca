import type { Epoch, NodeId, Offset } from "@sordini/base";
import { assert, EpochHistory, isFailure } from "@sordini/base";
import { completeReplicas, type PartitionState, type ReportedPartition } from "@sordini/metadata";
import type { Follower, IsrProposal, Leader } from "@sordini/replication";
import * as replication from "@sordini/replication";
import { assignmentOf } from "../../src/lifecycle/change-role.ts";
import { summarizeLog } from "../../src/lifecycle/log-reporter.ts";
import { brokerIds, type Controller, type Proposal } from "./controller.ts";
import { latestBrokerEpoch, stalePartitionEpoch } from "./epochs.ts";

// One broker with one replica. The product's functions make every decision. This file stands in for
// the log, and for the code that calls those functions in a real broker.

/** A record is identified by its offset and by the leader epoch that wrote it. */
export interface LogRecord {
  readonly epoch: Epoch;
}

export interface Log extends replication.LogView {
  readonly records: readonly LogRecord[];
}

export interface Broker {
  readonly id: NodeId;
  /** True if its messages to other brokers stay in flight. Otherwise they arrive at once. */
  readonly hasSlowNetwork: boolean;
  /** Null while the process is down. */
  replica: replication.Replica | null;
  log: Log;
  /**
   * It is "replaced" until the broker registers, "corrupt" until the log is quarantined, and
   * "rolledBack" until the replica is in the ISR again.
   */
  disk: "intact" | "replaced" | "corrupt" | "rolledBack";
  /** An earlier state of the log, to which the disk can be rolled back. */
  snapshot: Log | null;
  /** True if this process has seen itself in the ISR with this log. */
  hasBeenInSync: boolean;
  /** The leader epoch in which this process had attached before its log became corrupt, or -1. */
  attachedEpoch: Epoch;
}

/** What survives a crash. A leader epoch without synced records may or may not be on the disk. */
export type Survivors = "everything" | "syncedRecords" | "syncedRecordsAndEpoch";

export type Message = { readonly from: NodeId; readonly to: NodeId } & (
  | { readonly kind: "attachRequest" | "position"; readonly position: replication.Position }
  | { readonly kind: "attachResponse"; readonly response: replication.AttachResponse }
  | { readonly kind: "records"; readonly push: replication.Push; readonly records: LogRecord[] }
);

export type DiskFault = "replaceDisk" | "corruptLog" | "takeSnapshot" | "rollBackDisk";

export type BrokerEvent =
  | Message
  | { readonly kind: "start" | "attach" | "streamLost" | DiskFault }
  | { readonly kind: "append" | "sync"; readonly count: number }
  | { readonly kind: "crash"; readonly survivors: Survivors }
  | { readonly kind: "metadata"; readonly controller: Controller }
  | { readonly kind: "push"; readonly to: NodeId; readonly count: number }
  | { readonly kind: "followerDetached"; readonly follower: NodeId }
  | { readonly kind: "checkIsr"; readonly lagging: readonly NodeId[] }
  | { readonly kind: "proposalEnded"; readonly outcome: replication.ProposalOutcome };

/** A broker after an event, and what it has sent. */
export interface BrokerResult {
  readonly broker: Broker;
  readonly sent: (Message | Proposal)[];
}

// The clock stands still. Followers last caught up at time 0, which is too long ago for commits to
// wait for one outside the ISR, but not long enough for one inside it to be removed. Time could
// only delay a commit or a proposal, or make a follower lag. Any step may be delayed instead, and
// lag is a fault (faults.ts).
const now = 1_000_000;
const replicaLagMsMax = 2 * now;

const emptyLog: Log = {
  records: [],
  logStart: 0,
  logEnd: 0,
  durableEnd: 0,
  epochs: EpochHistory.empty,
};

export function newBroker(id: NodeId, hasSlowNetwork: boolean): Broker {
  return {
    id,
    hasSlowNetwork,
    replica: replication.newReplica(0),
    log: emptyLog,
    disk: "intact",
    snapshot: null,
    hasBeenInSync: false,
    attachedEpoch: -1,
  };
}

/** Returns what a running broker reports of its log while the partition has no leader. */
export function reportOf({ log, disk, replica, hasBeenInSync }: Broker): ReportedPartition["log"] {
  const health = { online: true, acceptsDeletions: true, integrity: { isSalvaged: false } };
  const stored = { ...log, ...health, committedEnd: 0, cleanedEnd: 0 };
  const { highWatermark } = replica!;
  return summarizeLog(disk === "corrupt" ? null : stored, { highWatermark, hasBeenInSync });
}

/** Applies an event to a copy of the broker, because the product changes a replica in place. */
export function stepBroker(before: Broker, event: BrokerEvent): BrokerResult {
  const replica = before.replica && { ...before.replica };
  if (replica?.role === "leader") replica.followers = replica.followers.map((it) => ({ ...it }));
  const result: BrokerResult = { broker: { ...before, replica }, sent: [] };
  handleInAnyRole(result, event);
  if (replica?.role === "leader") handleAsLeader(result, replica, event);
  if (replica?.role === "follower") handleAsFollower(result, replica, event);
  checkHighWatermarkMonotonic(before, result.broker);
  resetDetails(result.broker);
  return result;
}

function checkHighWatermarkMonotonic(before: Broker, { id, replica, disk }: Broker): void {
  if (before.replica === null || replica === null || disk === "corrupt") return;
  const hasFallen = replica.highWatermark < before.replica.highWatermark;
  assert(!hasFallen, () => `I15: the high watermark of ${id} has decreased`);
}

function handleInAnyRole(result: BrokerResult, event: BrokerEvent): void {
  const { broker } = result;
  const { log, replica } = broker;
  switch (event.kind) {
    case "metadata":
      if (broker.disk === "corrupt") handleCorruption(result, event.controller.partition);
      if (broker.disk !== "corrupt") applyMetadata(result, event.controller);
      return;
    case "sync":
      broker.log = { ...log, durableEnd: Math.min(log.durableEnd + event.count, log.logEnd) };
      return;
    case "crash":
      broker.log = afterCrash(log, event.survivors);
      Object.assign(broker, { replica: null, hasBeenInSync: false, attachedEpoch: -1 });
      return;
    case "start":
      broker.replica = replication.newReplica(0);
      if (broker.disk === "replaced") broker.disk = "intact";
      return;
    case "replaceDisk":
      Object.assign(broker, { disk: "replaced", log: emptyLog });
      return;
    case "takeSnapshot":
      broker.snapshot = afterCrash(log, "syncedRecordsAndEpoch");
      return;
    case "rollBackDisk":
      if (broker.snapshot === null || replica !== null) return;
      Object.assign(broker, { disk: "rolledBack", log: broker.snapshot, snapshot: null });
      return;
    case "corruptLog":
      if (replica?.role === "follower" && replica.attachId > 0) {
        broker.attachedEpoch = replica.leaderEpoch;
      }
      Object.assign(broker, { disk: "corrupt", log: emptyLog, hasBeenInSync: false });
      broker.replica = replica && replication.newReplica(0);
      return;
    default:
  }
}

function applyMetadata(result: BrokerResult, controller: Controller): void {
  const { partition, fenced, minInSyncReplicas } = controller;
  const { broker } = result;
  const { id: nodeId, log } = broker;
  const before = broker.replica!;
  const brokers = new Map(
    brokerIds.map((id) => [
      id,
      { brokerEpoch: latestBrokerEpoch(id), fenced: fenced.includes(id), shuttingDown: false },
    ]),
  );
  if (before.role === "leader") {
    propose(result, replication.brokersChanged(before, { brokers, now }).propose);
  }
  const config = { minInSyncReplicas, replicaLagMsMax };
  const context = { nodeId, brokerEpoch: latestBrokerEpoch(nodeId), log, config, brokers, now };
  const change = replication.applyAssignment(before, assignmentOf(partition), context);
  broker.replica = change.replica;
  if (change.beginEpoch !== null) {
    const epochs = log.epochs.assign({ epoch: change.beginEpoch, start: log.logEnd });
    broker.log = { ...log, epochs };
  }
  propose(result, change.output.propose);
  if (change.replica.role === "leader") replication.reconfigureLeader(change.replica, config);
  if (partition.isr.includes(nodeId)) {
    Object.assign(broker, { hasBeenInSync: true, disk: "intact" });
  }
}

/** Does what the product's lifecycle table says for a corrupt log, once per partition epoch. */
function handleCorruption(result: BrokerResult, partition: PartitionState): void {
  const { broker } = result;
  const { leader, leaderEpoch, partitionEpoch } = partition;
  if (broker.replica!.partitionEpoch === partitionEpoch) return;
  broker.replica = { role: "offline", leaderEpoch, partitionEpoch, highWatermark: 0 };
  const otherLeader = leader === -1 ? "none" : "other";
  const incomplete = broker.attachedEpoch === leaderEpoch ? "attached" : "outside";
  const { action } = replication.decideReplica({
    log: "corrupt",
    leader: leader === broker.id ? "self" : otherLeader,
    membership: completeReplicas(partition).includes(broker.id) ? "complete" : incomplete,
    mayHaveLostMove: false,
    store: "agrees",
    isLoaded: false,
    isEpochStale: false,
  });
  if (action === "quarantine") Object.assign(broker, newBroker(broker.id, broker.hasSlowNetwork));
  if (action === "leaveIsr") {
    const others = partition.isr.filter((id) => id !== broker.id);
    const isr = others.map((nodeId) => ({ nodeId, brokerEpoch: -1 }));
    propose(result, { leaderEpoch, partitionEpoch, isr });
  }
}

function handleAsLeader(result: BrokerResult, leader: Leader, event: BrokerEvent): void {
  const { broker, sent } = result;
  const { id: from, log } = broker;
  switch (event.kind) {
    case "append": {
      const records = Array.from({ length: event.count }, () => ({ epoch: leader.leaderEpoch }));
      broker.log = append(log, records);
      return replication.appended(leader, { logEnd: broker.log.logEnd, now });
    }
    case "sync":
      return propose(result, replication.leaderDurable(leader, log.durableEnd).propose);
    case "attachRequest": {
      const request = { nodeId: event.from, position: event.position, logStart: 0, now, log };
      const { response, output } = replication.attachFollower(leader, request);
      sent.push({ kind: "attachResponse", from, to: event.from, response });
      return propose(result, output.propose);
    }
    case "position": {
      const request = { nodeId: event.from, position: event.position, logStart: 0, now };
      const output = replication.followerPosition(leader, request);
      return propose(result, isFailure(output) ? null : output.propose);
    }
    case "push": {
      const follower = replication.progressOf(leader, event.to)!;
      const { attachId, cursor } = follower;
      const records = log.records.slice(cursor, cursor + event.count);
      const range = { attachId, baseOffset: cursor, nextOffset: cursor + records.length };
      const push = replication.makePush(leader, follower, range)!;
      sent.push({ kind: "records", from, to: event.to, push, records });
      return;
    }
    case "followerDetached": {
      const { nodeId, brokerEpoch, attachId } = replication.progressOf(leader, event.follower)!;
      return replication.followerDetached(leader, { nodeId, brokerEpoch, attachId, now });
    }
    case "checkIsr":
      for (const id of event.lagging) replication.progressOf(leader, id)!.caughtUpAtMs = -2 * now;
      return propose(result, replication.checkIsr(leader, now).propose);
    case "proposalEnded":
      return propose(result, replication.proposalEnded(leader, { ...event, now }).propose);
    default:
  }
}

function handleAsFollower(result: BrokerResult, follower: Follower, event: BrokerEvent): void {
  const { broker, sent } = result;
  const { id, log } = broker;
  const route = { from: id, to: follower.leader };
  switch (event.kind) {
    case "sync":
      if (!replication.followerDurable(follower, log.durableEnd)) return;
      sent.push({ kind: "position", ...route, position: replication.positionOf(follower) });
      return;
    case "attach": {
      const brokerEpoch = latestBrokerEpoch(id);
      const position = replication.beginAttach(follower, { log, brokerEpoch });
      sent.push({ kind: "attachRequest", ...route, position });
      return;
    }
    case "attachResponse": {
      const action = replication.attachResponseArrived(follower, { response: event.response, log });
      if (action.kind !== "truncate" && action.kind !== "restart") return;
      assert(action.kind === "truncate" || action.at === 0, "every log must start at offset 0");
      broker.log = action.kind === "truncate" ? truncate(log, action.to) : emptyLog;
      return replication.truncated(follower, broker.log);
    }
    case "records":
      if (replication.pushArrived(follower, event.push) !== "append") return;
      broker.log = append(log, event.records);
      return;
    case "streamLost":
      return replication.streamLost(follower);
    default:
  }
}

function propose({ broker, sent }: BrokerResult, proposal: IsrProposal | null): void {
  if (proposal === null) return;
  const brokerEpoch = latestBrokerEpoch(broker.id);
  sent.push({ kind: "proposal", from: broker.id, brokerEpoch, proposal, hasTimedOut: false });
}

function append(log: Log, added: readonly LogRecord[]): Log {
  const records = [...log.records, ...added];
  const epochs = added.reduce(
    (history, { epoch }, index) => history.assign({ epoch, start: log.logEnd + index }),
    log.epochs,
  );
  return { ...log, records, logEnd: records.length, epochs };
}

function afterCrash(log: Log, survivors: Survivors): Log {
  const end = survivors === "everything" ? log.logEnd : log.durableEnd;
  const epochs = log.epochs.truncateTo(survivors === "syncedRecords" ? end : end + 1);
  return { ...truncate(log, end), epochs };
}

function truncate(log: Log, end: Offset): Log {
  const epochs = log.epochs.truncateTo(end);
  return { ...log, records: log.records.slice(0, end), logEnd: end, durableEnd: end, epochs };
}

/** Resets timers, and fields that no later step reads, so that equivalent states become equal. */
function resetDetails(broker: Broker): void {
  const { replica, hasSlowNetwork } = broker;
  if (replica?.role === "offline" && broker.disk !== "corrupt") {
    broker.replica = { ...replica, partitionEpoch: stalePartitionEpoch };
  } else if (replica?.role === "follower") {
    replica.partitionEpoch = stalePartitionEpoch;
    Object.assign(replica, { lastEpoch: -1, wasInSync: false, wasEligible: false });
    // An attach id matters only while messages of an earlier attach can arrive.
    if (hasSlowNetwork) return;
    if (replica.phase === "detached") Object.assign(replica, { attachId: 0, brokerEpoch: -1 });
  } else if (replica?.role === "leader") {
    replica.proposeNotBeforeMs = 0;
    for (const follower of replica.followers) {
      Object.assign(follower, { caughtUpAtMs: 0, markAtMs: 0, markOffset: 0, isAwaited: false });
      Object.assign(follower, { lastEpoch: -1, logEnd: -1 });
      if (hasSlowNetwork) continue;
      Object.assign(follower, { highWatermarkSent: 0, logStartSent: 0 });
      if (!follower.attached) Object.assign(follower, { cursor: 0, attachId: 0 });
    }
  }
}
