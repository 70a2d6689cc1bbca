import { type Crc32c, isFailure, joinBytes, type Millis } from "@sordini/base";
import type { TopicConfig } from "@sordini/metadata";
import {
  permissiveRecordRules,
  type CheckedRecords,
  type CheckQuery,
  opaqueBatch,
  type CompressionCodec,
  iterateBatches,
  type LocatedBatch,
  type TargetCompression,
  readBatchHeader,
  type RecordsFailure,
  stampAppendTime,
  stampMaxTimestamp,
  withBlock,
  producedDecompressedBytesDefault,
} from "@sordini/records";
import type { RecordInspector } from "@sordini/storage";
import type { ClusterClock } from "../controller/cluster-clock.ts";
import type { CallerId } from "../admission/caller.ts";
import type { RecordSet, ValidationResult } from "../replicas/validation-queue.ts";

interface ValidationRequest {
  readonly query: CheckQuery;
  readonly caller: CallerId;
}

type Checked = CheckedRecords | RecordsFailure;

export interface RecordValidatorOptions {
  readonly inspector: RecordInspector;
  readonly crc32c: Crc32c;
}

/**
 * Validates the records inside produced batches, so that nothing is stored that a consumer could
 * not parse, and recompresses them if the topic requires it. Only the leader does this; followers
 * check just the CRC.
 */
export class RecordValidator {
  readonly #inspector: RecordInspector;
  readonly #crc32c: Crc32c;

  constructor({ inspector, crc32c }: RecordValidatorOptions) {
    this.#inspector = inspector;
    this.#crc32c = crc32c;
  }

  /** Returns synchronously if validation is cheap, which it is for uncompressed batches. */
  check(
    recordSet: RecordSet,
    request: ValidationRequest,
  ): ValidationResult | Promise<ValidationResult> {
    const { bytes, batches } = recordSet;
    const { query, caller } = request;
    const checked: (Checked | Promise<Checked>)[] = [];
    let isSynchronous = true;
    for (const [i, batch] of batches.entries()) {
      const each = this.#inspector.inspect(opaqueBatch(bytes, batch), query, caller);
      checked.push(each);
      if (each instanceof Promise) isSynchronous = false;
      else if (isFailure<CheckedRecords>(each))
        return withRecordSetIndexes(each, batches.slice(0, i));
    }
    if (isSynchronous) return this.#combine(recordSet, checked as readonly Checked[], query);
    return Promise.all(checked.map(async (each) => each)).then((all) =>
      this.#combine(recordSet, all, query),
    );
  }

  #combine(
    recordSet: RecordSet,
    checked: readonly Checked[],
    { targetCompression }: CheckQuery,
  ): ValidationResult {
    const valid: CheckedRecords[] = [];
    for (const [i, each] of checked.entries()) {
      if (isFailure<CheckedRecords>(each)) {
        return withRecordSetIndexes(each, recordSet.batches.slice(0, i));
      }
      valid.push(each);
    }
    const isRecompressed = valid.some(({ block }) => block !== undefined);
    const compressed =
      isRecompressed && targetCompression !== undefined
        ? this.#withRecompressedBlocks(recordSet, valid, targetCompression.codec)
        : recordSet;
    return this.#fixMaxTimestamps(compressed, valid);
  }

  #withRecompressedBlocks(
    { bytes, batches }: RecordSet,
    checked: readonly CheckedRecords[],
    codec: CompressionCodec,
  ): RecordSet {
    const crc32c = this.#crc32c;
    const parts = batches.map((batch, i) => {
      const { position, header } = batch;
      const block = checked[i]?.block;
      if (block === undefined) return bytes.subarray(position, position + header.sizeBytes);
      return withBlock(bytes, batch, { block, codec, crc32c });
    });
    const recompressed = joinBytes(parts);
    return { bytes: recompressed, batches: [...iterateBatches(recompressed)] };
  }

  /** Corrects each batch header whose `maxTimestamp` does not match its records. */
  #fixMaxTimestamps({ bytes, batches }: RecordSet, checked: readonly CheckedRecords[]): RecordSet {
    let corrected: LocatedBatch[] | null = null;
    for (const [i, { maxTimestamp }] of checked.entries()) {
      const { position, header } = batches[i] as LocatedBatch;
      if (header.maxTimestamp === maxTimestamp) continue;
      stampMaxTimestamp(bytes, position, { maxTimestamp, crc32c: this.#crc32c });
      corrected ??= [...batches];
      corrected[i] = { position, header: readBatchHeader(bytes, position) };
    }
    return { bytes, batches: corrected ?? batches };
  }

  /** Stamps the batches with the append time, for `message.timestamp.type=LogAppendTime`. */
  stampAppendTime({ bytes, batches }: RecordSet, appendTimeMs: Millis): RecordSet {
    for (const { position } of batches) {
      stampAppendTime(bytes, position, { appendTimeMs, crc32c: this.#crc32c });
    }
    return { bytes, batches: [...iterateBatches(bytes)] };
  }
}

/** Makes record indexes relative to the whole record set, which is how the producer counts. */
function withRecordSetIndexes(
  refused: RecordsFailure,
  before: readonly LocatedBatch[],
): RecordsFailure {
  const { recordErrors } = refused;
  if (recordErrors === undefined || before.length === 0) return refused;
  const skipped = before.reduce((sum, { header }) => sum + header.recordCount, 0);
  return {
    ...refused,
    recordErrors: recordErrors.map(({ index, message }) => ({ index: index + skipped, message })),
  };
}

/**
 * Returns the topic's validation rules for records that arrive now. If the local clock and the
 * cluster's time disagree, a timestamp may match either, because producers do not retry a refusal.
 */
export function validationQueryFor(config: TopicConfig, clock: ClusterClock): CheckQuery {
  const clusterMs = clock.wallMs();
  const localMs = clock.local.wallMs();
  const { timestampBeforeMsMax, timestampAfterMsMax, timestampType, compression } = config;
  const isCreateTime = timestampType === "CreateTime";
  return {
    kind: "check",
    decompressedBytesMax: Math.max(producedDecompressedBytesDefault, config.maxMessageBytes),
    decompressedRecordBytesMax: config.decompressedRecordBytesMax,
    rules: {
      requiresKey: config.cleanupPolicy.includes("compact"),
      timestampMin: isCreateTime
        ? Math.min(clusterMs, localMs) - timestampBeforeMsMax
        : permissiveRecordRules.timestampMin,
      timestampMax: isCreateTime
        ? Math.max(clusterMs, localMs) + timestampAfterMsMax
        : permissiveRecordRules.timestampMax,
    },
    ...(compression === "producer"
      ? {}
      : { targetCompression: targetCompressionOf(compression, config) }),
  };
}

function targetCompressionOf(
  compression: Exclude<TopicConfig["compression"], "producer">,
  { compressionLevel: level, maxMessageBytes: batchBytesMax }: TopicConfig,
): TargetCompression {
  const codec = compression === "uncompressed" ? "none" : compression;
  return { codec, batchBytesMax, ...(level === null ? {} : { level }) };
}
