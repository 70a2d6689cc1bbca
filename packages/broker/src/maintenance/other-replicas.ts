import {
  type Clock,
  type Epoch,
  type Millis,
  type NodeId,
  type Offset,
  sleep,
  type Timers,
} from "@sordini/base";
import { partitionOf, type PartitionRef, type PartitionState } from "@sordini/metadata";
import { iterateBatches } from "@sordini/records";
import type { PossibleLosses } from "@sordini/replication";
import type { PartitionLog, RangeCopy } from "@sordini/storage";
import type { ClusterView } from "../controller/cluster-view.ts";
import { slowRetryMs } from "../limits.ts";
import type { CallPeer } from "../ports/peer-calls.ts";
import { readRange, type ReadRangeRequest, verifyReplica } from "./repair-calls.ts";
import type { FollowerReplica } from "../replicas/follower-replica.ts";
import type { LeaderEvidence } from "../replicas/quarantine.ts";

const timeoutMs = 5_000;

export interface OtherReplicasOptions {
  readonly nodeId: NodeId;
  readonly view: ClusterView;
  readonly callPeer: CallPeer;
  readonly clock: Clock;
  readonly timers: Timers;
}

/** Calls the other brokers that hold a partition, to repair a log or before deleting one. */
export class OtherReplicas {
  readonly #options: OtherReplicasOptions;
  /** When each follower began to wait for the verification of its current leader. */
  readonly #waits = new WeakMap<FollowerReplica, { leaderEpoch: Epoch; sinceMs: Millis }>();

  constructor(options: OtherReplicasOptions) {
    this.#options = options;
  }

  /** Returns the brokers that may have a copy. A removed one keeps it until the rest are intact. */
  sourcesOf(state: PartitionState | undefined): readonly NodeId[] {
    const { nodeId, view } = this.#options;
    const { isr = [], replicas = [], removals = [] } = state ?? {};
    const all = new Set([...isr, ...replicas, ...removals.map(({ brokerId }) => brokerId)]);
    return [...all].filter((id) => id !== nodeId && view.image.brokers.has(id));
  }

  /** Resolves to null if the broker cannot be reached, or cannot read its disk. */
  async readRange(nodeId: NodeId, request: ReadRangeRequest): Promise<RangeCopy | null> {
    const response = await this.#options.callPeer(readRange, request, { nodeId, timeoutMs });
    return "error" in response ? null : response;
  }

  /**
   * Resolves to the durable local start of the broker's log, or to null like `readRange`. A leader
   * also applies retention, whose result a later call sees.
   */
  async logStartOf(nodeId: NodeId, { topicId, partition }: PartitionRef): Promise<Offset | null> {
    const noRecords = { from: 0, to: 0, epoch: 0, cleanedEndMin: 0, wantsRetention: true };
    return (await this.readRange(nodeId, { topicId, partition, ...noRecords }))?.logStart ?? null;
  }

  /**
   * Resolves to true if the broker's replica has passed a verification that began after `sinceMs`,
   * by this broker's monotonic clock.
   */
  async isIntact(nodeId: NodeId, state: PartitionState, sinceMs: Millis): Promise<boolean> {
    const { callPeer, clock } = this.#options;
    const { topicId, partition, leaderEpoch } = state;
    const ageMsMax = Math.ceil(clock.monotonicMs() - sinceMs);
    const request = { topicId, partition, leaderEpoch, ageMsMax };
    const response = await callPeer(verifyReplica, request, { nodeId, timeoutMs });
    return !("error" in response) && response.isIntact;
  }

  /**
   * Resolves to true if the leader has verified its log since the follower first requested that.
   * Otherwise it resolves to false after a backoff, during which that verification runs.
   */
  async verifyLeader(follower: FollowerReplica): Promise<boolean> {
    const { view, timers, clock } = this.#options;
    const { leaderEpoch } = follower.state;
    const wait = this.#waits.get(follower);
    const sinceMs = wait?.leaderEpoch === leaderEpoch ? wait.sinceMs : clock.monotonicMs();
    this.#waits.set(follower, { leaderEpoch, sinceMs });
    const state = partitionOf(view.image, follower.ref);
    if (state?.leaderEpoch === leaderEpoch && (await this.isIntact(state.leader, state, sinceMs))) {
      this.#waits.delete(follower);
      return true;
    }
    await sleep(timers, slowRetryMs);
    return false;
  }

  /**
   * Compares `log` with the leader's, or resolves to null if the leader does not respond. Equal
   * epochs do not reveal the empty batches that a salvage leaves, so the shared offsets from before
   * `salvageEpoch` are read. Rejects if `log` cannot be read.
   */
  async compare(
    leader: NodeId,
    log: PartitionLog,
    { recoveryEpoch, salvageEpoch }: PossibleLosses,
  ): Promise<LeaderEvidence | null> {
    // A log that has followed a leader since that election was truncated when it attached.
    const hasFollowed = log.epochs.lastEpoch >= recoveryEpoch;
    const at = hasFollowed ? log.logEnd : await this.#firstMissingOffset(leader, log);
    if (at === null) return null;
    let provenEnd = log.logStart;
    const afterSalvage = log.epochs.entries.find(({ epoch }) => epoch >= salvageEpoch)?.start;
    const to = Math.min(at, afterSalvage ?? at);
    while (provenEnd < to) {
      const range = { from: provenEnd, to, epoch: log.epochs.epochOf(to - 1) };
      const copy = await this.readRange(leader, { ...log.id, ...range, cleanedEndMin: 0 });
      if (copy === null) return null;
      provenEnd = Math.max(provenEnd, copy.logStart);
      if (copy.batches.length > 0) {
        const own = await log.integrity.readRange(range);
        provenEnd = coveredEnd({ own, copy }, provenEnd);
      }
      if (provenEnd <= range.from) break;
    }
    // A leader that another move has removed meanwhile may have responded without a log.
    const isLeader = partitionOf(this.#options.view.image, log.id)?.leader === leader;
    return isLeader ? { at, provenEnd } : null;
  }

  /**
   * Returns the first offset of `log` that the broker neither has nor has deleted, or else the log
   * end. Resolves to null if the broker does not respond. Logs with the same epoch at an offset are
   * identical up to it (KIP-101), which allows a binary search.
   */
  async #firstMissingOffset(nodeId: NodeId, log: PartitionLog): Promise<Offset | null> {
    let { logStart: low, logEnd: high } = log;
    for (let from = high - 1; low < high; from = Math.floor((low + high) / 2)) {
      const range = { from, to: from + 1, epoch: log.epochs.epochOf(from) };
      const copy = await this.readRange(nodeId, { ...log.id, ...range, cleanedEndMin: 0 });
      if (copy === null) return null;
      if (copy.batches.length > 0 || from < copy.logStart) low = from + 1;
      else high = from;
    }
    return low;
  }
}

/**
 * Returns the offset up to which the leader's `copy` has records wherever the `own` log has any.
 * Both start with the batch that holds `from`. An empty batch that both have is no loss.
 */
function coveredEnd({ own, copy }: { own: RangeCopy; copy: RangeCopy }, from: Offset): Offset {
  const headersOf = ({ batches }: RangeCopy) =>
    Array.from(iterateBatches(batches), ({ header }) => header);
  const covered = [
    ...headersOf(copy).filter(({ recordCount }) => recordCount > 0),
    ...headersOf(own).filter(({ recordCount }) => recordCount === 0),
  ];
  let end = from;
  for (const { baseOffset, nextOffset } of covered.sort((a, b) => a.baseOffset - b.baseOffset)) {
    if (baseOffset > end) break;
    end = Math.max(end, nextOffset);
  }
  return end;
}

/** Returns the pause before the next call, which grows with the time already spent waiting. */
export function pollDelayMs(waitedMs: Millis): Millis {
  return Math.min(Math.max(waitedMs / 2, 20), 5_000);
}
