// The portable store's file is a sequence of frames, each of which holds one batch. All integers
// are unsigned, big-endian and 32 bits long.
//
//   frame:     its own position, body length, CRC-32C of the body, CRC-32C of these 12 bytes, body
//   body:      a sequence of operations
//   operation: key length, value length (or 0xffffffff for a deletion), key, value

import { viewOf } from "@sordini/base";
import { systemCrc32c } from "@sordini/compression/crc";
import type { KeyValueOperation } from "@sordini/storage";

const frameHeaderBytes = 16;
const operationHeaderBytes = 8;
const deletion = 0xffff_ffff;

export interface DecodedFile {
  /** The operations of the frames before the first invalid one. They are views of the input. */
  readonly operations: readonly KeyValueOperation[];
  /** The position after those frames. */
  readonly validBytes: number;
  readonly tail: "none" | "torn" | "corrupt";
}

/** Returns the number of bytes that an operation takes in a frame. */
export function sizeOf(operation: KeyValueOperation): number {
  const valueBytes = operation.kind === "put" ? operation.value.length : 0;
  return operationHeaderBytes + operation.key.length + valueBytes;
}

/** Encodes a batch as a frame that is valid only at `position` in the file. */
export function encodeFrame(batch: readonly KeyValueOperation[], position: number): Uint8Array {
  const bodyBytes = batch.reduce((sum, operation) => sum + sizeOf(operation), 0);
  const frame = new Uint8Array(frameHeaderBytes + bodyBytes);
  const view = viewOf(frame);
  let start = frameHeaderBytes;
  for (const operation of batch) {
    const keyStart = start + operationHeaderBytes;
    view.setUint32(start, operation.key.length);
    view.setUint32(start + 4, operation.kind === "put" ? operation.value.length : deletion);
    frame.set(operation.key, keyStart);
    if (operation.kind === "put") frame.set(operation.value, keyStart + operation.key.length);
    start += sizeOf(operation);
  }
  view.setUint32(0, position);
  view.setUint32(4, bodyBytes);
  view.setUint32(8, systemCrc32c(frame.subarray(frameHeaderBytes)));
  view.setUint32(12, systemCrc32c(frame.subarray(0, 12)));
  return frame;
}

/**
 * Decodes a file up to its first invalid frame. A crash can tear only the last frame, because each
 * is synced before the next is written. It cannot tear the first, which is renamed into place.
 * Corruption of the last frame looks like a torn write, and the Raft store detects it
 * (docs/design/metadata-quorum.md#voters).
 */
export function decodeFile(bytes: Uint8Array): DecodedFile {
  const file = { bytes, view: viewOf(bytes) };
  const operations: KeyValueOperation[] = [];
  let position = 0;
  do {
    const end = frameEndOf(file, position);
    const body = bytes.subarray(position + frameHeaderBytes, end ?? position);
    const isComplete = end !== null && end <= bytes.length;
    if (!isComplete || systemCrc32c(body) !== file.view.getUint32(position + 8)) {
      const isLast = end === null ? !hasHeaderAfter(file, position) : end >= bytes.length;
      const tail = isLast && position > 0 ? "torn" : "corrupt";
      return { operations, validBytes: position, tail };
    }
    for (const operation of decodeBody(body)) operations.push(operation);
    position = end;
  } while (position < bytes.length);
  return { operations, validBytes: position, tail: "none" };
}

interface FileContents {
  readonly bytes: Uint8Array;
  readonly view: DataView;
}

/** Returns the end of the frame at `position`, or null if there is no valid header. */
function frameEndOf({ bytes, view }: FileContents, position: number): number | null {
  const bodyStart = position + frameHeaderBytes;
  if (bodyStart > bytes.length || view.getUint32(position) !== position) return null;
  const crc = systemCrc32c(bytes.subarray(position, position + 12));
  return crc === view.getUint32(position + 12) ? bodyStart + view.getUint32(position + 4) : null;
}

function hasHeaderAfter(file: FileContents, position: number): boolean {
  for (let next = position + frameHeaderBytes; next < file.bytes.length; next++) {
    if (frameEndOf(file, next) !== null) return true;
  }
  return false;
}

function* decodeBody(body: Uint8Array): Iterable<KeyValueOperation> {
  const view = viewOf(body);
  for (let start = 0; start < body.length;) {
    const keyEnd = start + operationHeaderBytes + view.getUint32(start);
    const key = body.subarray(start + operationHeaderBytes, keyEnd);
    const valueBytes = view.getUint32(start + 4);
    const operation: KeyValueOperation =
      valueBytes === deletion
        ? { kind: "delete", key }
        : { kind: "put", key, value: body.subarray(keyEnd, keyEnd + valueBytes) };
    yield operation;
    start += sizeOf(operation);
  }
}
