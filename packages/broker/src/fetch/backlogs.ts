import { type Clock, isFailure, type Millis, type Offset } from "@sordini/base";
import {
  type BatchHeader,
  deleteHorizonBit,
  type FoundRecord,
  iterateBatches,
  type OpaqueBatch,
  opaqueBatch,
} from "@sordini/records";
import type { RecordInspector } from "@sordini/storage";
import type { Call } from "../admission/caller.ts";
import type { PartitionFailure } from "../api.ts";
import type { LoadedAborts } from "../replicas/aborted-batches.ts";
import { backlogInspectedSpanMs, backlogReadBytes, backlogReadsMax } from "../limits.ts";
import {
  findLeaderReplica,
  type PartitionWithEpoch,
  type ReplicaLookup,
} from "../replicas/find-leader.ts";
import { type LeaderReplica, leaderReplicaOf } from "../replicas/leader-replica.ts";
import { highWatermarkNotKnown } from "./list-offsets.ts";
import type { TimeLookupQueue } from "../admission/time-lookup-queue.ts";

/** A consumer's position in a partition, usually its committed offset. */
export interface ConsumerPosition extends PartitionWithEpoch {
  /** The first offset that has not been consumed. An offset below the log start means the start. */
  readonly offset: Offset;
}

/** What a consumer has yet to read in one partition. */
export interface Backlog {
  readonly logStart: Offset;
  readonly highWatermark: Offset;
  /**
   * The age of the first record at or after the position, by the leader's wall clock. It is 0 if
   * there is no such record, or if its timestamp is in the future. Transaction markers and aborted
   * records do not count. It is null if the record has no timestamp or was not found in time.
   */
  readonly ageMs: Millis | null;
  /** The offset of that record. Absent if compaction has left gaps in its batch. */
  readonly recordOffset?: Offset;
  /** True if that record is at or after the last stable offset. */
  readonly isBehindTransaction?: boolean;
  /** True if offsets are left, but none of them has such a record. */
  readonly hasNoRecords?: boolean;
}

export interface BacklogReaderOptions extends ReplicaLookup {
  readonly clock: Clock;
  readonly inspector: RecordInspector;
  readonly timeLookups: TimeLookupQueue;
}

/**
 * Measures consumer lag in time, for the partitions that this broker leads. A batch's header is
 * nearly always enough, and a consumer that has caught up costs no read at all.
 */
export class BacklogReader {
  readonly #options: BacklogReaderOptions;

  constructor(options: BacklogReaderOptions) {
    this.#options = options;
  }

  /**
   * Resolves to one result for each position, in the same order. The offsets are taken at once. The
   * ages are looked up until the call's timeout, and the remaining ones are null. The caller splits
   * a list of more than `entriesPerStepMax` positions.
   */
  async describe(
    positions: readonly ConsumerPosition[],
    call: Call,
  ): Promise<readonly (Backlog | PartitionFailure)[]> {
    const backlogs = positions.map((position) => this.#withoutReading(position));
    const unread = [...positions.entries()].filter(([index]) => lacksAge(backlogs[index]));
    if (unread.length === 0) return backlogs;
    const byQueue = Map.groupBy(unread, ([, position]) => this.#queueFor(position));
    const lookUp = async ([index, position]: [number, ConsumerPosition]) => {
      backlogs[index] = await this.#withAge(position);
    };
    await Promise.all([...byQueue].map(([queue, items]) => queue.run(items, call, lookUp)));
    return backlogs;
  }

  #queueFor(position: ConsumerPosition): TimeLookupQueue {
    const { partitions, timeLookups } = this.#options;
    const leader = leaderReplicaOf(partitions.get(position));
    if (leader?.hasColdRecords !== true || position.offset >= leader.localStart) return timeLookups;
    return leader.cold.timeLookups ?? timeLookups;
  }

  #withoutReading(position: ConsumerPosition): Backlog | PartitionFailure {
    const leader = findLeaderReplica(this.#options, position);
    return isFailure<LeaderReplica>(leader) ? leader : offsetsOf(leader, position);
  }

  /** Finds the leader again, because it may have changed while the lookup was queued. */
  async #withAge(position: ConsumerPosition): Promise<Backlog | PartitionFailure> {
    const leader = findLeaderReplica(this.#options, position);
    if (isFailure<LeaderReplica>(leader)) return leader;
    const backlog = offsetsOf(leader, position);
    if (!lacksAge(backlog)) return backlog;
    try {
      const range = { from: position.offset, end: backlog.highWatermark };
      const found = await findFirstRecord(leader, range);
      if (found === "noRecord") return { ...backlog, ageMs: 0, hasNoRecords: true };
      if (found === "unknown") return backlog;
      const { batch, offset } = found;
      const timestampMs = await this.#timestampIn(batch, offset);
      return {
        ...backlog,
        ageMs: timestampMs < 0 ? null : Math.max(0, this.#options.clock.wallMs() - timestampMs),
        ...(hasNoGaps(batch.header) && { recordOffset: offset }),
        ...(offset >= (leader.lastStable ?? Infinity) && { isBehindTransaction: true }),
      };
    } catch (error) {
      return leader.toReadError(error);
    }
  }

  /**
   * The header has only the timestamp of the batch's original first record and the largest one. The
   * largest stands in for any other record if the two are close, or if the records cannot be read
   * now. The age is then never too high.
   */
  async #timestampIn(batch: OpaqueBatch, offset: Offset): Promise<Millis> {
    const { header } = batch;
    const { baseTimestamp, maxTimestamp } = header;
    if (header.timestampType !== "createTime") return maxTimestamp;
    if ((header.attributes & deleteHorizonBit) === 0) {
      if (offset <= header.baseOffset && hasNoGaps(header)) return baseTimestamp;
      if (maxTimestamp - baseTimestamp < backlogInspectedSpanMs) return maxTimestamp;
    }
    const query = { kind: "find", timestampMs: -1, offsetMin: offset } as const;
    const found = await this.#options.inspector.inspect(batch, query, "backlog lookups");
    return isFailure<FoundRecord>(found) || found.offset < 0 ? maxTimestamp : found.timestampMs;
  }
}

/** Returns the backlog without its age, unless it is empty. */
function offsetsOf(
  leader: LeaderReplica,
  { offset }: ConsumerPosition,
): Backlog | PartitionFailure {
  const { logStart, visibleHighWatermark: highWatermark } = leader;
  if (highWatermark === undefined) return highWatermarkNotKnown(leader);
  const isEmpty = Math.max(offset, logStart) >= highWatermark;
  return { logStart, highWatermark, ageMs: isEmpty ? 0 : null };
}

function lacksAge(
  result: Backlog | PartitionFailure | undefined,
): result is Backlog & { ageMs: null } {
  return result !== undefined && !isFailure<Backlog>(result) && result.ageMs === null;
}

/** Returns the first batch in the range that a consumer would receive, and where it would begin. */
export async function findFirstRecord(
  leader: LeaderReplica,
  { from, end }: { readonly from: Offset; readonly end: Offset },
): Promise<{ batch: OpaqueBatch; offset: Offset } | "noRecord" | "unknown"> {
  const aborted = leader.lastStable === undefined ? null : leader.abortedBatches();
  let offset = from;
  for (let reads = 0; reads < backlogReadsMax; reads++) {
    // Retention may have raised the log start during the previous read.
    offset = Math.max(offset, leader.logStart);
    if (offset >= Math.min(end, leader.logEnd)) break;
    const block = offset < leader.localStart ? await leader.cold.peek(leader, offset) : null;
    if (block === undefined) return "unknown";
    // The first batch is nearly always the right one, so the first read takes only that.
    const bytesMax = reads === 0 ? 1 : backlogReadBytes;
    const read = await (block ?? leader).read({ offset, bytesMax, end });
    if (block === null && (await aborted?.load(offset, read)) === false) return "unknown";
    for (const recordSet of read.recordSets) {
      for (const located of iterateBatches(recordSet)) {
        if (!isDelivered(located.header, block ?? aborted)) continue;
        const batch = opaqueBatch(recordSet, located);
        return { batch, offset: Math.max(offset, batch.header.baseOffset) };
      }
    }
    // An empty read means that compaction has left a gap up to the end.
    if (read.sizeBytes === 0 && offset >= leader.localStart) return "noRecord";
    offset = read.nextOffset;
  }
  return offset >= end ? "noRecord" : "unknown";
}

/** False for a marker, an aborted batch, and a batch that compaction has emptied. */
function isDelivered(header: BatchHeader, aborted: LoadedAborts | null): boolean {
  if (header.isControl || header.recordCount === 0) return false;
  return !header.isTransactional || aborted?.transactionOf(header) === undefined;
}

function hasNoGaps(header: BatchHeader): boolean {
  return header.recordCount === header.lastOffsetDelta + 1;
}
