import { type Crc32c, isFailure, type Millis } from "@sordini/base";
import type { TopicConfig } from "@sordini/metadata";
import {
  permissiveRecordRules,
  type CheckedRecords,
  type CheckQuery,
  opaqueBatch,
  iterateBatches,
  type LocatedBatch,
  type TargetCompression,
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

  /**
   * Validates the only batch of a produced record set. Returns synchronously if that is cheap,
   * which it is unless the batch is large and compressed.
   */
  check(
    recordSet: RecordSet,
    { query, caller }: ValidationRequest,
  ): ValidationResult | Promise<ValidationResult> {
    const batch = opaqueBatch(recordSet.bytes, recordSet.batches[0] as LocatedBatch);
    const checked = this.#inspector.inspect(batch, query, caller);
    return checked instanceof Promise
      ? checked.then((result) => this.#corrected(recordSet, result, query))
      : this.#corrected(recordSet, checked, query);
  }

  /** Returns the batch as it is stored: recompressed if necessary, with its true `maxTimestamp`. */
  #corrected(sent: RecordSet, checked: Checked, query: CheckQuery): ValidationResult {
    if (isFailure<CheckedRecords>(checked)) return checked;
    const { block, maxTimestamp } = checked;
    const batch = sent.batches[0] as LocatedBatch;
    const codec = query.targetCompression?.codec;
    const isRecompressed = block !== undefined && codec !== undefined;
    const hasWrongTimestamp = batch.header.maxTimestamp !== maxTimestamp;
    if (!isRecompressed && !hasWrongTimestamp) return sent;
    const crc32c = this.#crc32c;
    const bytes = isRecompressed
      ? withBlock(sent.bytes, batch, { block, codec, crc32c })
      : sent.bytes;
    if (hasWrongTimestamp) stampMaxTimestamp(bytes, 0, { maxTimestamp, crc32c });
    return { bytes, batches: [...iterateBatches(bytes)] };
  }

  /** Stamps the batches with the append time, for `message.timestamp.type=LogAppendTime`. */
  stampAppendTime({ bytes, batches }: RecordSet, appendTimeMs: Millis): RecordSet {
    for (const { position } of batches) {
      stampAppendTime(bytes, position, { appendTimeMs, crc32c: this.#crc32c });
    }
    return { bytes, batches: [...iterateBatches(bytes)] };
  }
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
  const query: CheckQuery = {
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
  };
  if (compression === "producer") return query;
  return { ...query, targetCompression: targetCompressionOf(compression, config) };
}

function targetCompressionOf(
  compression: Exclude<TopicConfig["compression"], "producer">,
  { compressionLevel: level, maxMessageBytes: batchBytesMax }: TopicConfig,
): TargetCompression {
  const codec = compression === "uncompressed" ? "none" : compression;
  return { codec, batchBytesMax, ...(level === null ? {} : { level }) };
}
