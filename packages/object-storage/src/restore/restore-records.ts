import {
  type Crc32c,
  type Failure,
  failure,
  isFailure,
  type Offset,
  recordBatchBytesMax,
} from "@sordini/base";
import {
  type Call,
  callerIdOf,
  findLeaderReplica,
  type LeaderReplica,
  notImporting,
  type PartitionWithEpoch,
  type Pause,
  type RecordDeleter,
  type ReplicaLookup,
  validatePushedBatches,
} from "@sordini/broker/feature";
import { type RestoredRecords, restoredOffsetsMax } from "@sordini/model";
import {
  baseOffsetAt,
  batchOverheadBytes,
  compressionBits,
  isBatchIntact,
  isCompacted,
  iterateBatches,
  type LocatedBatch,
  logAppendTimeBit,
  opaqueBatch,
  permissiveRecordRules,
  type RecordsQuery,
} from "@sordini/records";
import type { RecordInspector } from "@sordini/storage";
import type { DiskPacer } from "./disk-pacer.ts";

export interface AppendPorts extends ReplicaLookup {
  readonly crc32c: Crc32c;
  readonly inspector: RecordInspector;
  readonly deleter: RecordDeleter;
  readonly pacer: DiskPacer | undefined;
}

export type RestoreRecordsRequest = RestoredRecords & PartitionWithEpoch;

interface Scope {
  readonly context: Call;
  readonly pause: Pause;
  readonly releaseSlot: () => void;
}

const mirrorDeletionWaitMs = 250;

export type RestoredEnd = { readonly logEnd: Offset } | Failure;

/**
 * Appends each partition's batches if they begin at its log end, and returns that end once it has
 * committed. All partitions are validated first, so that their appends share a sync.
 */
export async function appendRestored(
  ports: AppendPorts,
  requests: readonly RestoreRecordsRequest[],
  scope: Scope,
): Promise<readonly RestoredEnd[]> {
  // The log keeps the bytes, and the listener may reuse its buffer.
  const copies = requests.map((each) => ({ ...each, batches: new Uint8Array(each.batches) }));
  const validated: Validated[] = [];
  for (const request of copies) {
    const leader = findRestoringLeader(ports, request);
    if (isFailure<LeaderReplica>(leader)) validated.push({ request, batches: leader });
    else validated.push({ request, batches: await validate(ports, request.batches, scope) });
  }
  scope.releaseSlot();
  return Promise.all(validated.map((each) => append(ports, each, scope.context)));
}

interface Validated {
  readonly request: RestoreRecordsRequest;
  readonly batches: readonly LocatedBatch[] | Failure;
}

async function append(
  ports: AppendPorts,
  { request, batches }: Validated,
  { caller, timeoutMs }: Call,
): Promise<RestoredEnd> {
  if (isFailure<readonly LocatedBatch[]>(batches)) return batches;
  const bytes = request.batches;
  const full = await ports.pacer?.waitForSpace(request, timeoutMs / 4);
  if (full) return full;
  const leader = findRestoringLeader(ports, request);
  if (isFailure<LeaderReplica>(leader)) return leader;
  const unwritable = leader.checkAppendable(-1, "copied");
  if (unwritable !== null) {
    // A mirror has no retention, so only its source's log start can free a full disk. If this
    // deletion fails, the retry of the request repeats it.
    if (leader.config.isMirrored && request.logStart > leader.logStart) {
      const beforeOffset = Math.min(request.logStart, leader.highWatermark);
      await ports.deleter.delete([{ ...request, beforeOffset }], { caller, timeoutMs: 0 });
    }
    return unwritable;
  }
  const isNext = batches[0]?.header.baseOffset === leader.logEnd;
  const logEnd = isNext ? leader.append(bytes, batches) : leader.logEnd;
  const committed = await new Promise<object>((resolve) => {
    const location = { baseOffset: logEnd, end: logEnd, sizeBytes: isNext ? bytes.length : 0 };
    const waiter = { caller: callerIdOf(caller), acks: -1, index: 0, appendTimeMs: -1 } as const;
    leader.waitFor({ ...waiter, ...location, done: (_, result) => resolve(result) }, timeoutMs);
  });
  if (isFailure(committed)) return committed;
  const current = findLeaderReplica(ports, request);
  if (isFailure<LeaderReplica>(current)) return current;
  const start = Math.min(request.logStart, current.highWatermark);
  if (start <= Math.max(0, current.lowWatermark)) return { logEnd };
  // A deletion can need the object store, whose outage must not stop a mirror. Its next request has
  // the start again.
  const { isMirrored } = current.config;
  const waitMs = isMirrored ? mirrorDeletionWaitMs : timeoutMs;
  const deleted = await ports.deleter.deleteBelow(start, current, waitMs);
  return isFailure(deleted) && !isMirrored ? deleted : { logEnd };
}

function findRestoringLeader(
  ports: AppendPorts,
  partition: PartitionWithEpoch,
): LeaderReplica | Failure {
  const leader = findLeaderReplica(ports, partition);
  if (isFailure<LeaderReplica>(leader)) return leader;
  const { name, config } = leader;
  if (!config.isImporting && !config.isMirrored) return notImporting(name);
  return leader;
}

const fullQueries: readonly RecordsQuery[] = [
  { kind: "check", rules: permissiveRecordRules, decompressedBytesMax: Infinity },
];
/** These queries parse a compacted batch, whose offset gaps a `check` query would refuse. */
const compactedQueries: readonly RecordsQuery[] = [
  { kind: "keys", secret: [0, 0, 0, 0] },
  { kind: "find", timestampMs: Infinity, offsetMin: 0, parsesHeaders: true },
];

/**
 * Parses and validates restored batches. The topic's limits on sizes and timestamps do not apply,
 * because the records were once legal.
 */
async function validate(
  { crc32c, inspector }: AppendPorts,
  bytes: Uint8Array,
  { context, pause }: Scope,
): Promise<readonly LocatedBatch[] | Failure> {
  if (bytes.length === 0) return [];
  if (bytes.length > recordBatchBytesMax) return invalid(`exceed ${recordBatchBytesMax} bytes`);
  const parsed = validatePushedBatches([bytes], { baseOffset: 0, leaderEpoch: Infinity }, crc32c);
  if (isFailure<typeof parsed>(parsed)) return invalid(`are corrupt: ${parsed.message}`);
  const batches = [...iterateBatches(bytes)];
  let next = baseOffsetAt(bytes, 0);
  const endMax = Math.min(next + restoredOffsetsMax, Number.MAX_SAFE_INTEGER);
  for (const batch of batches) {
    const { header } = batch;
    // A client can construct invalid CRCs that cancel out in the check of the whole record set.
    if (!isBatchIntact(bytes, batch.position, crc32c)) {
      return invalid(`have an invalid CRC at offset ${header.baseOffset}`);
    }
    if (header.baseOffset !== next) return invalid(`have a gap at offset ${next}`);
    next = header.nextOffset;
    if (next > endMax) return invalid(`cover more than ${restoredOffsetsMax} offsets`);
    const flags = header.attributes & ~(compressionBits | logAppendTimeBit);
    if (header.producerId !== -1 || flags !== 0) {
      return invalid("must have no producer, transaction or delete horizon");
    }
    if (header.attributes === 0 && header.recordCount === 0) {
      if (header.sizeBytes === batchOverheadBytes) continue;
    }
    for (const query of isCompacted(header) ? compactedQueries : fullQueries) {
      const caller = callerIdOf(context.caller);
      const result = await inspector.inspect(opaqueBatch(bytes, batch), query, caller);
      if (isFailure(result)) return result;
    }
    await pause();
  }
  return batches;
}

function invalid(problem: string): Failure {
  return failure("INVALID_RECORD", `The restored batches ${problem}`);
}
