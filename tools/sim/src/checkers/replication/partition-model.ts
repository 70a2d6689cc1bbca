import {
  type BrokerEpoch,
  EpochHistory,
  type Epoch,
  type NodeId,
  type Offset,
} from "@sordini/base";
import type { PartitionState } from "@sordini/metadata";
import type { RemotePointer } from "@sordini/model";
import type { IsrProposal, Replica } from "@sordini/replication";
import type { PartitionLog } from "@sordini/storage";
import { Arrivals, type TrueTime } from "./arrivals.ts";

/** A replica whose process is running and whose log is open. */
export interface RunningReplica {
  readonly replica: Replica;
  readonly log: PartitionLog;
  readonly brokerEpoch: BrokerEpoch;
}

/** The true state of one partition, independent of what each replica knows. */
export class PartitionModel {
  readonly name: string;
  readonly arrivals: Arrivals;
  /** The running replicas with an open log, as of the last observation. */
  readonly replicas = new Map<NodeId, RunningReplica>();
  /** The replicas whose disk has lost records undetectably, until they rejoin the ISR. */
  readonly staleReplicas = new Set<NodeId>();
  /** The replicas whose process has ended, until they replicate again. */
  readonly endedReplicas = new Set<NodeId>();
  /** The highest durable end that each follower reached in each epoch, across restarts. */
  readonly #held = new Map<Epoch, Map<NodeId, Offset>>();
  /** The newest committed state. It is null before the first one and after the topic's deletion. */
  state: PartitionState | null = null;
  /** The ISR proposals whose partition epoch still allows them to be committed. */
  proposals: IsrProposal[] = [];
  /** The leader of each epoch, as "node.incarnation". */
  readonly leaders = new Map<Epoch, string>();
  /** The highest high watermark that clients could see, and the epoch of its leader. */
  visible = { epoch: -1, offset: 0 };
  /** The highest high watermark that clients could see in earlier epochs. */
  visibleBefore = 0;
  /** The highest log start that clients could ever see. */
  logStart: Offset = 0;
  /** The highest local start that any replica ever had. Only tiering takes it beyond `logStart`. */
  localStart: Offset = 0;
  /** The log start in the committed pointer, or null while the partition is not tiered. */
  tieredStart: Offset | null = null;
  /** The highest offset below which a tiered pointer has made the local records dispensable. */
  tieredEnd: Offset = 0;
  /** The highest offset of any DeleteRecords request. */
  deletionRequestedTo: Offset = 0;
  /** The highest low watermark of any DeleteRecords response. */
  deletedTo: Offset = 0;
  #highWatermark: Offset = 0;
  #epochs = EpochHistory.empty;

  constructor(name: string, time: TrueTime) {
    this.name = name;
    this.arrivals = new Arrivals(time);
  }

  /** The true high watermark, which is the highest that any leader ever had. */
  get highWatermark(): Offset {
    return this.#highWatermark;
  }

  /** The epoch of each committed offset, according to the leader that committed it. */
  get epochs(): EpochHistory {
    return this.#epochs;
  }

  /** Adopts a newly committed state, and drops the proposals of older partition epochs. */
  change(state: PartitionState): void {
    this.state = state;
    this.proposals = this.proposals.filter(
      ({ partitionEpoch }) => partitionEpoch >= state.partitionEpoch,
    );
  }

  /** Adopts the committed pointer. `PointerChecker` has checked its log start and its records. */
  setPointer({ isTiered, logStart, end }: RemotePointer): void {
    this.tieredStart = isTiered ? logStart : null;
    this.logStart = Math.max(this.logStart, isTiered ? logStart : this.localStart);
    if (isTiered) this.tieredEnd = Math.max(this.tieredEnd, logStart, end);
  }

  /** Records the durable end of a follower in a leader epoch. */
  hold(
    member: NodeId,
    { leaderEpoch, durableEnd }: { readonly leaderEpoch: Epoch; readonly durableEnd: Offset },
  ): void {
    const held = this.#held.get(leaderEpoch) ?? new Map<NodeId, Offset>();
    this.#held.set(leaderEpoch, held);
    if (durableEnd > (held.get(member) ?? 0)) held.set(member, durableEnd);
  }

  /** Returns the follower's highest durable end in the epoch, or 0 if it never followed in it. */
  heldIn(leaderEpoch: Epoch, member: NodeId): Offset {
    return this.#held.get(leaderEpoch)?.get(member) ?? 0;
  }

  /** Records that a leader with this epoch history has committed everything below `offset`. */
  commit(offset: Offset, epochs: EpochHistory): void {
    const from = this.#highWatermark;
    let history = this.#epochs.assign({ epoch: epochs.epochOf(from), start: from });
    for (const entry of epochs.entries) {
      if (entry.start > from && entry.start < offset) history = history.assign(entry);
    }
    this.#epochs = history;
    this.#highWatermark = offset;
  }
}

/**
 * Returns the first offset in the range whose epoch differs between two logs, or null. An epoch has
 * one leader, so equal epochs imply equal records.
 */
export function firstDifference(
  a: EpochHistory,
  b: EpochHistory,
  { from, to }: { readonly from: Offset; readonly to: Offset },
): Offset | null {
  if (from >= to) return null;
  if (a.epochOf(from) !== b.epochOf(from)) return from;
  const starts = [...a.entries, ...b.entries]
    .map(({ start }) => start)
    .filter((start) => start > from && start < to)
    .sort((x, y) => x - y);
  return starts.find((start) => a.epochOf(start) !== b.epochOf(start)) ?? null;
}
