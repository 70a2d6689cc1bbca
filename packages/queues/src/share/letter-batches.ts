import { type Failure, isFailure, type Offset } from "@sordini/base";
import type { ClusterClock, LeaderReplica } from "@sordini/broker/feature";
import { deadLetterStackHeader, type ProducerIdentity } from "@sordini/model";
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
  readonly content: RecordContent;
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
    while (end < letters.length && builder.append((letters[end] as DeadLetter).content, 0)) end++;
    end = Math.max(end, start + 1);
    yield letters.slice(start, end);
  }
}

/** Builds one batch of all the letters. They lose their stacks if it does not fit otherwise. */
export async function buildLetters(
  letters: readonly DeadLetter[],
  rules: BatchRules,
  host: BatchHost,
): Promise<Uint8Array | Failure> {
  const producer = { id: rules.producerId, epoch: rules.producerEpoch, baseSequence: 0 };
  const timestamp = host.clock.wallMs();
  const build = (contents: readonly RecordContent[]) => {
    const builder = new BatchBuilder({ bytesMax: Infinity });
    for (const content of contents) builder.append(content, timestamp);
    return compressToFit(builder.build({ crc32c: host.crc32c, producer }), rules, host);
  };
  const batch = await build(letters.map(({ content }) => content));
  const isTooLarge = isFailure<Uint8Array>(batch) && batch.error === "MESSAGE_TOO_LARGE";
  return isTooLarge ? build(letters.map(withoutStack)) : batch;
}

function withoutStack({ content }: DeadLetter): RecordContent {
  const headers = (content.headers ?? []).filter(({ key }) => key !== deadLetterStackHeader);
  return { ...content, headers };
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
