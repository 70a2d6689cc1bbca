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
import type { CallerId } from "../admission/caller.ts";
import type { RecordSet, ValidationResult } from "../replicas/validation-queue.ts";

interface Asking {
  readonly question: CheckQuery;
  readonly caller: CallerId;
}

type Checked = CheckedRecords | RecordsFailure;

export interface RecordValidatorOptions {
  readonly inspector: RecordInspector;
  readonly crc32c: Crc32c;
}

/**
 * Looks into the batches of a produced run: nothing is stored that a consumer could not read. A
 * follower takes what its leader has, so this happens once in the life of a batch.
 */
export class RecordValidator {
  readonly #inspector: RecordInspector;
  readonly #crc32c: Crc32c;

  constructor({ inspector, crc32c }: RecordValidatorOptions) {
    this.#inspector = inspector;
    this.#crc32c = crc32c;
  }

  /** At once where that costs next to nothing: so it is for what is not compressed. */
  check(run: RecordSet, asking: Asking): ValidationResult | Promise<ValidationResult> {
    const { bytes, batches } = run;
    const { question, caller } = asking;
    const checked: (Checked | Promise<Checked>)[] = [];
    let isAtOnce = true;
    for (const [i, batch] of batches.entries()) {
      const each = this.#inspector.inspect(opaqueBatch(bytes, batch), question, caller);
      checked.push(each);
      if (each instanceof Promise) isAtOnce = false;
      else if (isFailure<CheckedRecords>(each)) return inRun(each, batches.slice(0, i));
    }
    if (isAtOnce) return this.#verdict(run, checked as readonly Checked[], question);
    return Promise.all(checked.map(async (each) => each)).then((all) =>
      this.#verdict(run, all, question),
    );
  }

  #verdict(
    run: RecordSet,
    checked: readonly Checked[],
    { targetCompression: packing }: CheckQuery,
  ): ValidationResult {
    const sound: CheckedRecords[] = [];
    for (const [i, each] of checked.entries()) {
      if (isFailure<CheckedRecords>(each)) return inRun(each, run.batches.slice(0, i));
      sound.push(each);
    }
    const isRepacked = sound.some(({ block }) => block !== undefined);
    const packed =
      isRepacked && packing !== undefined ? this.#repacked(run, sound, packing.codec) : run;
    return this.#timed(packed, sound);
  }

  #repacked(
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
    const repacked = joinBytes(parts);
    return { bytes: repacked, batches: [...iterateBatches(repacked)] };
  }

  /** A header that names another largest timestamp than its records have is set right. */
  #timed({ bytes, batches }: RecordSet, checked: readonly CheckedRecords[]): RecordSet {
    let right: LocatedBatch[] | null = null;
    for (const [i, { maxTimestamp }] of checked.entries()) {
      const { position, header } = batches[i] as LocatedBatch;
      if (header.maxTimestamp === maxTimestamp) continue;
      stampMaxTimestamp(bytes, position, { maxTimestamp, crc32c: this.#crc32c });
      right ??= [...batches];
      right[i] = { position, header: readBatchHeader(bytes, position) };
    }
    return { bytes, batches: right ?? batches };
  }

  /** Gives a run that is about to be appended the time at which it is. */
  appendedAt({ bytes, batches }: RecordSet, appendTimeMs: Millis): RecordSet {
    for (const { position } of batches) {
      stampAppendTime(bytes, position, { appendTimeMs, crc32c: this.#crc32c });
    }
    return { bytes, batches: [...iterateBatches(bytes)] };
  }
}

/** Records are counted through the whole run: its sender does not know where batches end. */
function inRun(refused: RecordsFailure, before: readonly LocatedBatch[]): RecordsFailure {
  const { recordErrors } = refused;
  if (recordErrors === undefined || before.length === 0) return refused;
  const skipped = before.reduce((sum, { header }) => sum + header.recordCount, 0);
  return {
    ...refused,
    recordErrors: recordErrors.map(({ index, message }) => ({ index: index + skipped, message })),
  };
}

/** What a topic asks of records that arrive now. */
export function checkQuestion(config: TopicConfig, now: Millis): CheckQuery {
  const { timestampBeforeMsMax, timestampAfterMsMax, timestampType, compression } = config;
  const isOwnTime = timestampType === "CreateTime";
  return {
    kind: "check",
    decompressedBytesMax: Math.max(producedDecompressedBytesDefault, config.maxMessageBytes),
    rules: {
      requiresKey: config.cleanupPolicy.includes("compact"),
      timestampMin: isOwnTime ? now - timestampBeforeMsMax : permissiveRecordRules.timestampMin,
      timestampMax: isOwnTime ? now + timestampAfterMsMax : permissiveRecordRules.timestampMax,
    },
    ...(compression === "producer" ? {} : { targetCompression: packingOf(compression, config) }),
  };
}

function packingOf(
  compression: Exclude<TopicConfig["compression"], "producer">,
  { compressionLevel: level, maxMessageBytes: batchBytesMax }: TopicConfig,
): TargetCompression {
  const codec = compression === "uncompressed" ? "none" : compression;
  return { codec, batchBytesMax, ...(level === null ? {} : { level }) };
}
