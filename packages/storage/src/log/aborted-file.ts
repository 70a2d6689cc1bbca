import { ByteReader, ByteWriter, type Crc32c, type Epoch, type Offset } from "@sordini/base";
import type { AbortedTransaction } from "@sordini/model";
import type { OffsetRange } from "../types.ts";

// The format of a transaction index file, `<from>-<to>.txnindex`:
//
//   magic uint32, from int64, to int64, logEnd int64, lastEpoch int32
//   for each aborted transaction: producerId int64, firstOffset int64, markerOffset int64
//   the CRC-32C of everything before it, uint32

/** Every aborted transaction that has a batch in a range, even if its marker comes later. */
export interface AbortedRange extends OffsetRange {
  readonly aborted: readonly AbortedTransaction[];
}

/** The content of a transaction index file. */
export interface AbortedFile extends OffsetRange {
  /**
   * The end of the log from which the file was derived, and the epoch of its last record. This pair
   * identifies one log prefix (I20), which includes all the markers that decide the range.
   */
  readonly logEnd: Offset;
  readonly lastEpoch: Epoch;
  /** Holds the producer id, the first offset and the marker offset of each transaction. */
  readonly cells: Float64Array;
}

const magic = 0x53_52_41_31;
const headerBytes = 32;
const columns = 3;

/** Returns the name of the file for a range. Names sort by offset. */
export function abortedFileName({ from, to }: OffsetRange): string {
  return `${String(from).padStart(20, "0")}-${String(to).padStart(20, "0")}.txnindex`;
}

/** Parses the name of a transaction index file. Returns undefined for any other name. */
export function parseAbortedFileName(name: string): OffsetRange | undefined {
  const match = /^(\d{20})-(\d{20})\.txnindex$/.exec(name);
  return match === null ? undefined : { from: Number(match[1]), to: Number(match[2]) };
}

/** Encodes transactions into the `cells` of a file. */
export function cellsOf(aborted: readonly AbortedTransaction[]): Float64Array {
  const cells = new Float64Array(aborted.length * columns);
  for (const [row, { producerId, firstOffset, markerOffset }] of aborted.entries()) {
    cells.set([producerId, firstOffset, markerOffset], row * columns);
  }
  return cells;
}

/** Returns the transactions that begin below `to` and have their marker at or above `from`. */
export function abortedIn({ cells }: AbortedFile, { from, to }: OffsetRange): AbortedTransaction[] {
  const found: AbortedTransaction[] = [];
  for (let at = 0; at < cells.length; at += columns) {
    const firstOffset = cells[at + 1] as number;
    const markerOffset = cells[at + 2] as number;
    if (firstOffset >= to || markerOffset < from) continue;
    found.push({ producerId: cells[at] as number, firstOffset, markerOffset });
  }
  return found;
}

/** Returns the bytes of a file, including its checksum. */
export function encodeAbortedFile(file: AbortedFile, crc32c: Crc32c): Uint8Array {
  const writer = new ByteWriter(headerBytes + file.cells.byteLength + 4);
  writer.uint32(magic).int64(file.from).int64(file.to).int64(file.logEnd).int32(file.lastEpoch);
  for (const cell of file.cells) writer.int64(cell);
  return writer.uint32(crc32c(writer.written)).written;
}

/** Returns the content of a file, or null if it is corrupt or incomplete. */
export function decodeAbortedFile(bytes: Uint8Array, crc32c: Crc32c): AbortedFile | null {
  const body = bytes.subarray(0, -4);
  const cellCount = (body.length - headerBytes) / 8;
  if (cellCount < 0 || cellCount % columns !== 0) return null;
  if (new ByteReader(bytes, body.length).uint32() !== crc32c(body)) return null;
  const reader = new ByteReader(body);
  if (reader.uint32() !== magic) return null;
  const [from, to, logEnd] = [reader.int64(), reader.int64(), reader.int64()];
  const lastEpoch = reader.int32();
  const cells = new Float64Array(cellCount);
  for (let at = 0; at < cellCount; at++) cells[at] = reader.saturatedInt64();
  return { from, to, logEnd, lastEpoch, cells };
}
