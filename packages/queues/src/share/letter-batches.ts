import { escapedBytesOf, type Failure, isFailure, type Offset } from "@sordini/base";
import type { ClusterClock, LeaderReplica } from "@sordini/broker/feature";
import {
  deadLetterPrefix,
  type LetterContent,
  type LetterForm,
  letterForms,
  letterInForm,
  type ProducerIdentity,
} from "@sordini/model";
import {
  BatchBuilder,
  type CheckedRecords,
  opaqueBatch,
  permissiveRecordRules,
  readBatchHeader,
  type RecordContent,
  withBlock,
} from "@sordini/records";
import { shareReadBytesMin } from "../limits.ts";
import type { ChunkReaderOptions } from "./chunk-reader.ts";

export interface DeadLetter {
  readonly offset: Offset;
  /** The result of `recordIdOf`. */
  readonly id: string;
  readonly content: LetterContent;
  /** Whether a redrive can send its record, which it holds or refers to. */
  readonly hasCopy: boolean;
  /** Set if `content` lacks the record's headers, so that only a reference may be written. */
  readonly lacksHeaders?: boolean;
  readonly isRecordLost?: boolean;
}

interface BatchRules extends ProducerIdentity {
  readonly batchBytesMax: number;
}

interface BatchHost extends Pick<ChunkReaderOptions, "inspector" | "crc32c"> {
  readonly clock: ClusterClock;
  readonly leader: LeaderReplica;
}

/** Yields the letters of each batch. A large one is alone, so that only it can be refused. */
export function* splitLetters(letters: readonly DeadLetter[], batchBytesMax: number) {
  for (let start = 0, end = 0; start < letters.length; start = end) {
    const builder = new BatchBuilder({ bytesMax: Math.min(shareReadBytesMin, batchBytesMax) });
    const fits = (letter: DeadLetter) => builder.append(recordOf(letter, "whole"), 0);
    while (end < letters.length && fits(letters[end] as DeadLetter)) end++;
    end = Math.max(end, start + 1);
    yield letters.slice(start, end);
  }
}

/** Builds one batch of all the letters, in the first of the `letterForms` that fits. */
export async function buildLetters(
  letters: readonly DeadLetter[],
  rules: BatchRules,
  host: BatchHost,
): Promise<Uint8Array | Failure> {
  const producer = { id: rules.producerId, epoch: rules.producerEpoch, baseSequence: 0 };
  const timestamp = host.clock.wallMs();
  const build = (form: LetterForm) => {
    const builder = new BatchBuilder({ bytesMax: Infinity });
    for (const letter of letters) builder.append(recordOf(letter, form), timestamp);
    return compressToFit(builder.build({ crc32c: host.crc32c, producer }), rules, host);
  };
  let batch = await build("whole");
  for (const form of letterForms.slice(1)) {
    if (!isFailure<Uint8Array>(batch) || batch.error !== "MESSAGE_TOO_LARGE") break;
    // Several letters are too large together only if the limit was lowered after they were split.
    if (form === "reference" && letters.length > 1) break;
    batch = await build(form);
  }
  return batch;
}

function recordOf(deadLetter: DeadLetter, wanted: LetterForm): RecordContent {
  const { content, id, hasCopy, lacksHeaders } = deadLetter;
  const form = lacksHeaders ? "reference" : wanted;
  const letter = hasCopy ? letterInForm(content, form, id) : content;
  // A broker retries a job from its letter's content if the letter has this header. A reference
  // therefore names its topic only in Kafka's header.
  const dropped = form === "reference" ? `${deadLetterPrefix}topic` : null;
  const headers = letter.headers
    .filter(([name]) => name !== dropped)
    .map(([name, value]) => ({ key: escapedBytesOf(name) ?? name, value }));
  return { ...letter, headers };
}

/**
 * Compresses a batch that is too large for the dead-letter topic, because the original record may
 * also have fit only when compressed. It uses gzip, which every client can read.
 */
export async function compressToFit(
  bytes: Uint8Array,
  { batchBytesMax }: Pick<BatchRules, "batchBytesMax">,
  { inspector, crc32c, leader }: Omit<BatchHost, "clock">,
): Promise<Uint8Array | Failure> {
  if (bytes.length <= batchBytesMax) return bytes;
  const batch = { position: 0, header: readBatchHeader(bytes, 0) };
  const targetCompression = { codec: "gzip", batchBytesMax } as const;
  const query = { kind: "check", rules: permissiveRecordRules, targetCompression } as const;
  const result = await inspector.inspect(opaqueBatch(bytes, batch), query, `queues:${leader.name}`);
  if (isFailure<CheckedRecords>(result)) return result;
  return withBlock(bytes, batch, { block: result.block as Uint8Array, codec: "gzip", crc32c });
}
