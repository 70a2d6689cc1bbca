import { type Clock, type Crc32c, type Failure, isFailure, type Millis } from "@sordini/base";
import { buildMarkerBatch, iterateBatches } from "@sordini/records";
import { checkMarker } from "@sordini/replication";
import type { ProduceSuccess } from "../api.ts";
import { findLeaderReplica, type ReplicaLookup } from "../replicas/find-leader.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";
import type { MarkerRequest, MarkerWriter } from "../ports/transaction-ports.ts";

export interface PartitionMarkerWriterOptions extends ReplicaLookup {
  readonly clock: Clock;
  readonly crc32c: Crc32c;
}

/** All markers count as one caller of the produce budget. */
const markersCaller = "markers";

/**
 * Appends markers to the partitions of ordinary topics. No budget can refuse a marker, because
 * consumers are waiting for it, and its producer cannot expire without it.
 *
 * A marker is appended or refused before `writeMarker` returns, so markers reach the log in the
 * order of the calls. A marker that has timed out therefore cannot be appended after its own retry,
 * where it would end the producer's next transaction (B48).
 */
export class PartitionMarkerWriter implements MarkerWriter {
  readonly #options: PartitionMarkerWriterOptions;

  constructor(options: PartitionMarkerWriterOptions) {
    this.#options = options;
  }

  async writeMarker(request: MarkerRequest, timeoutMs: Millis): Promise<Failure | null> {
    const leader = findLeaderReplica(this.#options, { ...request.partition, leaderEpoch: -1 });
    if (isFailure<LeaderReplica>(leader)) return leader;
    const unwritable = leader.checkClientWritable() ?? leader.checkAppendable(-1);
    if (unwritable !== null) return unwritable;
    const stale = checkMarker(request, leader.producers.transactionStateOf(request.producerId));
    if (stale !== null) return stale;
    const result = await this.#append(request, leader, timeoutMs);
    return isFailure<ProduceSuccess>(result) ? result : null;
  }

  /** Appends even if no transaction is open, because the marker's epochs fence later writes. */
  #append(
    request: MarkerRequest,
    leader: LeaderReplica,
    timeoutMs: Millis,
  ): Promise<ProduceSuccess | Failure> {
    const { clock, crc32c } = this.#options;
    const bytes = buildMarkerBatch(request, { timestamp: clock.wallMs(), crc32c });
    const baseOffset = leader.logEnd;
    leader.verifications.onMarker(request);
    const end = leader.append(bytes, [...iterateBatches(bytes)]);
    const location = { baseOffset, end, sizeBytes: bytes.length, appendTimeMs: -1 };
    return new Promise((resolve) => {
      const done = (_: number, result: ProduceSuccess | Failure) => resolve(result);
      leader.waitFor({ caller: markersCaller, acks: -1, index: 0, done, ...location }, timeoutMs);
    });
  }
}
