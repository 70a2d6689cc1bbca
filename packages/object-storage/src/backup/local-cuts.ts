// The leaders' side of a cut (docs/design/backup.md#the-cut).

import {
  backgroundOf,
  type Epoch,
  failure,
  type Failure,
  isFailure,
  type Millis,
  partitionKey,
  type PartitionKey,
  within,
} from "@sordini/base";
import {
  CommitHold,
  type LeaderReplica,
  leaderReplicaOf,
  type Partition,
  type PeerCallRow,
  serving,
} from "@sordini/broker/feature";
import { type CoordinatorState, emptyState } from "@sordini/coordinators";
import type { TransactionImage } from "@sordini/coordinators/transactions";
import type { PartitionRef } from "@sordini/metadata";
import type { TransactionStart } from "@sordini/replication";
import type { BackupPartition } from "../format/index.ts";
import { isUploadedTopic } from "../remote-storage.ts";
import type { RetainedCut } from "../upload/retained-cut.ts";
import { type BackupContext, copyOf } from "./context.ts";
import { cutCalls, type CutPartition, type UploadResult } from "./cut-calls.ts";
import { exportGroups, exportTransactions } from "./export-coordinators.ts";

/** A call waits at most this long, which leaves the rest of its timeout for a slow round trip. */
const pollMsMax = 2_500;

/** What a leader has recorded for one cut. Its topic decides which of the parts it has. */
interface Recorded {
  readonly leader: LeaderReplica;
  readonly leaderEpoch: Epoch;
  readonly records?: { readonly retained: RetainedCut; readonly unfinished: TransactionStart[] };
  groups?: CoordinatorState["image"] | undefined;
  transactions?: TransactionImage | undefined;
}

interface LocalCut {
  readonly hold: CommitHold;
  /** The partitions that this process had ever led when the hold began. */
  readonly partitions: Map<PartitionKey, Recorded | Failure>;
  /** A barrier on the metadata that began after the cut. It outlasts a call that times out. */
  barrier?: Promise<boolean>;
  /** Discards the cut if the broker that creates the backup falls silent. */
  idleTimer?: { cancel(): void };
}

/** Records this broker's part of each cut, and keeps it until the backup has read it. */
export class LocalCuts {
  readonly context: BackupContext;
  readonly #cuts = new Map<string, LocalCut>();
  readonly #everLed = new WeakSet<PartitionRef>();

  constructor(context: BackupContext) {
    this.context = context;
  }

  /** Returns the handlers of `cutCalls`. */
  calls(): PeerCallRow[] {
    return [
      serving(cutCalls.probe, () => this.#checkRegistered() ?? this.context.partitions.list.length),
      serving(cutCalls.hold, ({ cutId, holdMs }) =>
        this.#hold(cutId, Math.min(holdMs, this.context.limits.holdMsMax)),
      ),
      serving(cutCalls.release, ({ cutId }) => this.#release(cutId)),
      serving(cutCalls.readTransactions, ({ cutId, shard }) => {
        const found = this.#find(this.#use(cutId), shard);
        if (found === null) return [];
        if (isFailure<Recorded>(found)) return found;
        return found.transactions === undefined ? loading : exportTransactions(found.transactions);
      }),
      serving(cutCalls.readGroups, async ({ cutId, shard, committed }, timeoutMs) => {
        const { sync, view, limits } = this.context;
        const cut = this.#use(cutId);
        if (cut === undefined) return discarded;
        const found = this.#find(cut, shard);
        if (found !== null && isFailure<Recorded>(found)) return found;
        const image = found === null ? emptyState.image : found.groups;
        if (image === undefined) return loading;
        // A queue needs a position in every partition that the backup has.
        cut.barrier ??= sync.barrier(limits.backupWaitMs);
        const hasEnded = await within(this.context, cut.barrier, Math.min(timeoutMs, pollMsMax));
        if (!hasEnded || !(await cut.barrier)) return outdated;
        await backgroundOf(this.context).nextSlice();
        return exportGroups(image, view.image, committed);
      }),
      serving(cutCalls.upload, ({ cutId, partitions }, timeoutMs) => {
        const cut = this.#use(cutId);
        return Promise.all(partitions.map((each) => upload(this.#find(cut, each), timeoutMs)));
      }),
      serving(cutCalls.readGrace, () => this.context.limits.collectGraceMs),
      serving(cutCalls.discard, ({ cutId }) => this.#discard(cutId)),
    ];
  }

  onLeader(leader: LeaderReplica): void {
    this.#everLed.add(leader.ref);
    for (const { hold } of this.#cuts.values()) hold.onLeader(leader);
  }

  stop(): void {
    for (const cutId of this.#cuts.keys()) this.#discard(cutId);
  }

  /** Until a process has registered, the metadata may name its predecessor as a leader. */
  #checkRegistered(): Failure | null {
    const { view, nodeId, sender } = this.context;
    if (view.image.brokers.get(nodeId)?.brokerEpoch === sender().brokerEpoch) return null;
    return failure("BROKER_NOT_AVAILABLE", `Broker ${nodeId} is still starting`);
  }

  #hold(cutId: string, holdMs: Millis): Failure | null {
    const refused = this.#checkRegistered();
    if (refused !== null) return refused;
    const partitions: LocalCut["partitions"] = new Map();
    for (const partition of this.context.partitions.list) {
      if (!this.#everLed.has(partition.ref)) continue;
      partitions.set(partitionKey(partition.ref), this.#record(partition));
    }
    this.#cuts.set(cutId, { partitions, hold: new CommitHold(this.context, holdMs) });
    this.#use(cutId);
    return null;
  }

  #record(partition: Partition): Recorded | Failure {
    const { view, remote, limits } = this.context;
    const leader = leaderReplicaOf(partition);
    const topic = view.image.topics.get(partition.ref.topicId);
    if (leader === null || topic === undefined) return partition.logError ?? leaderChanged;
    const { leaderEpoch } = leader.state;
    if (!isUploadedTopic(topic.name)) return { leader, leaderEpoch };
    const unfinished = partition.producers?.unfinishedTransactions();
    if (unfinished === undefined) return leader.logOfflineError();
    const retained = remote.retain(leader.ref, { retainMs: 10 * limits.backupWaitMs });
    if (isFailure<RetainedCut>(retained)) return retained;
    return { leader, leaderEpoch, records: { retained, unfinished } };
  }

  /**
   * A coordinator replays its log behind the high watermark, and so may still acknowledge commands
   * during the hold. Its image is therefore recorded at the end of the hold.
   */
  #release(cutId: string): Failure | null {
    const { groups, transactions, nodeId } = this.context;
    const cut = this.#use(cutId);
    if (cut === undefined || !cut.hold.isActive) {
      return failure("REQUEST_TIMED_OUT", `The hold of broker ${nodeId} expired`);
    }
    for (const each of cut.partitions.values()) {
      if (isFailure<Recorded>(each) || each.records !== undefined) continue;
      // A re-election advances the high watermark before the new epoch can be held.
      if (each.leader.state.leaderEpoch !== each.leaderEpoch) continue;
      each.groups = groups.committedImageOf(each.leader);
      each.transactions = transactions.committedImageOf(each.leader);
    }
    cut.hold.release();
    return null;
  }

  /** Returns the cut, and restarts its idle timer. */
  #use(cutId: string): LocalCut | undefined {
    const { timers, limits } = this.context;
    const cut = this.#cuts.get(cutId);
    if (cut === undefined) return undefined;
    cut.idleTimer?.cancel();
    const idleMs = limits.holdMsMax + limits.backupWaitMs;
    cut.idleTimer = timers.after(idleMs, () => this.#discard(cutId));
    return cut;
  }

  /** Returns null if the partition was so new that it had never had a leader, and thus empty. */
  #find(cut: LocalCut | undefined, wanted: CutPartition): Recorded | Failure | null {
    if (cut === undefined) return discarded;
    const found = cut.partitions.get(partitionKey(wanted));
    if (found === undefined) return wanted.leaderEpoch === 0 ? null : leaderChanged;
    if (isFailure<Recorded>(found)) return found;
    return found.leaderEpoch === wanted.leaderEpoch ? found : leaderChanged;
  }

  #discard(cutId: string): null {
    const cut = this.#cuts.get(cutId);
    this.#cuts.delete(cutId);
    cut?.idleTimer?.cancel();
    cut?.hold.release();
    for (const each of cut?.partitions.values() ?? []) {
      if (!isFailure<Recorded>(each)) each.records?.retained.release();
    }
    return null;
  }
}

async function upload(found: Recorded | Failure | null, timeoutMs: Millis): Promise<UploadResult> {
  if (found === null) return { copy: copyOf(undefined), unfinished: [] };
  if (isFailure<Recorded>(found)) return { problem: found.message, isRunning: false };
  if (found.records === undefined) return { problem: "It is never uploaded", isRunning: false };
  const { retained, unfinished } = found.records;
  const copy = await retained.upload(Math.min(timeoutMs, pollMsMax));
  if (!isFailure<BackupPartition>(copy)) return { copy, unfinished };
  // A partition without records is complete even if its topic has been deleted since the cut.
  if (retained.end === 0) return { copy: copyOf(undefined), unfinished };
  const isRunning = copy.error === "REQUEST_TIMED_OUT";
  return { problem: copy.message, isRunning, isSlow: isRunning && !retained.isFailing };
}

const leaderChanged = failure("NOT_LEADER_OR_FOLLOWER", "Its leader was changing");
const loading = failure("COORDINATOR_LOAD_IN_PROGRESS", "Its coordinator was loading");
const outdated = failure("REQUEST_TIMED_OUT", "Its leader cannot reach the active controller");
const discarded = failure("INVALID_REQUEST", "Its leader has restarted, or has waited too long");
