import { crc32c } from "@sordini/base";
import type { StoredBatches } from "@sordini/client";
import { nodeCompression } from "@sordini/compression";
import { BatchBuilder, type CompressionCodec, type RecordContent } from "@sordini/records";
import type { Conditions, Decoders, Rendering, Renderings } from "../../src/api/messages/model.ts";
import { Codecs, type SchemaLookups } from "../../src/api/messages/worker/codecs.ts";
import { examine, type ExamineRequest } from "../../src/api/messages/worker/examine.ts";

export type TestRecord = RecordContent & { readonly timestampMs?: number };

export const automatic: Decoders = { key: "auto", value: "auto" };

export function buildBatch(
  baseOffset: number,
  records: readonly TestRecord[],
  codec: CompressionCodec = "none",
): Uint8Array {
  const builder = new BatchBuilder({ bytesMax: 1 << 30 });
  for (const record of records) builder.append(record, record.timestampMs ?? 0);
  const bytes = builder.build({ crc32c, compressWith: { codec, compression: nodeCompression } });
  new DataView(bytes.buffer, bytes.byteOffset).setBigInt64(0, BigInt(baseOffset));
  return bytes;
}

/** Returns the request that examines one partition from its start. */
export function requestFor<Form extends Rendering>(
  rendering: Form,
  bytes: StoredBatches["bytes"],
  options: { readonly conditions?: Conditions; readonly decoders?: Decoders } = {},
): ExamineRequest<Form> {
  const state = { partition: 0, position: 0, rank: -Infinity, to: 1_000, readOffset: 0 };
  return {
    chunks: [{ ...state, bytes, abortedOffsets: [] }],
    direction: "forward",
    conditions: options.conditions ?? {},
    decoders: options.decoders ?? automatic,
    rendering,
    capacity: { rows: 1_000, bytes: Infinity },
  };
}

/** Renders the records that match, in this thread. */
export async function rowsOf<Form extends Rendering>(
  rendering: Form,
  records: readonly TestRecord[],
  options: Parameters<typeof requestFor>[2] & { readonly schemas?: SchemaLookups } = {},
): Promise<Renderings[Form][]> {
  const codecs = await Codecs.load(options.schemas ?? { key: new Map(), value: new Map() });
  // One call may stop early on a busy machine, but always examines at least one record.
  return records.flatMap((record, offset) => {
    const request = requestFor(rendering, buildBatch(offset, [record]), options);
    const matches = examine(request, codecs).partitions.flatMap((state) => state.matches);
    return matches.map(({ row }) => row as Renderings[Form]);
  });
}
