import {
  type Crc32c,
  type Epoch,
  type Failure,
  failure,
  MalformedError,
  type Offset,
} from "@sordini/base";
import { isBatchIntact, iterateBatches, readBatchHeader } from "@sordini/records";
import type { PartitionLog } from "@sordini/storage";
import type { ReplicaPush } from "../replication-stream.ts";

/** What a follower expects of a run that its leader pushed. */
export interface ExpectedRun {
  readonly baseOffset: Offset;
  /** No batch is of a later epoch than the leader that pushes it. */
  readonly leaderEpoch: Epoch;
}

/** Where each run ends; they ascend from `baseOffset` on. Errors as of `endOfRun`. */
export function validatePushedBatches(
  runs: readonly Uint8Array[],
  { baseOffset, leaderEpoch }: ExpectedRun,
  crc32c: Crc32c,
): Offset[] | Failure {
  const ends: Offset[] = [];
  for (const run of runs) {
    const end = endOfRun(run, { baseOffset: ends.at(-1) ?? baseOffset, leaderEpoch }, crc32c);
    if (typeof end !== "number") return end;
    ends.push(end);
  }
  return ends;
}

/**
 * Where the run ends, or CORRUPT_MESSAGE when its batches do not ascend from `baseOffset` on, are
 * cut, or fail their CRC: then nothing of it may be appended (I20). That none is missing between
 * them only the push can say, by where it begins: a compacted log has holes.
 */
function endOfRun(
  run: Uint8Array,
  { baseOffset, leaderEpoch }: ExpectedRun,
  crc32c: Crc32c,
): Offset | Failure {
  let next = baseOffset;
  let position = 0;
  try {
    for (const { position: start, header } of iterateBatches(run)) {
      if (header.baseOffset < next || header.nextOffset <= header.baseOffset) {
        return corrupt(`batch ${header.baseOffset} where ${next} was due`);
      }
      if (header.leaderEpoch > leaderEpoch) {
        return corrupt(`batch ${next} is of epoch ${header.leaderEpoch}, after ${leaderEpoch}`);
      }
      if (!isBatchIntact(run, start, crc32c)) return corrupt(`batch ${next} fails its CRC`);
      next = header.nextOffset;
      position = start + header.sizeBytes;
    }
  } catch (error) {
    if (error instanceof MalformedError) return corrupt(error.message);
    throw error;
  }
  if (position === run.length && next > baseOffset) return next;
  return corrupt(`${run.length - position} bytes after the batch that ends at ${next}`);
}

/**
 * Where the batches of a push begin. That is before the offset that was due where records were
 * deleted up to the middle of a batch, and a follower without any begins there: it is given the
 * whole batch. Kafka's followers do the same (KAFKA-6975).
 */
export function firstBatchOffset(
  { runs: [first], baseOffset }: Pick<ReplicaPush, "runs" | "baseOffset">,
  log: PartitionLog,
): Offset {
  if (first === undefined || log.logStart < log.logEnd) return baseOffset;
  try {
    const header = readBatchHeader(first, 0);
    const isWithin = header.baseOffset < baseOffset && baseOffset < header.nextOffset;
    return isWithin ? header.baseOffset : baseOffset;
  } catch (error) {
    if (error instanceof MalformedError) return baseOffset; // `endOfRun` says what is wrong
    throw error;
  }
}

function corrupt(what: string): Failure {
  return failure("CORRUPT_MESSAGE", what);
}
