import { MalformedError, viewOf } from "@sordini/base";
import { DecompressedTooLargeError } from "@sordini/records";
import { zstdFramesMax } from "./limits.ts";

/**
 * Splits a zstd payload into its data frames, and omits skippable ones. A writer may start a new
 * frame on each flush, and Node's decoder silently stops after the first. Only lengths are parsed
 * here (RFC 8878, 3.1.1).
 *
 * Throws MalformedError if a frame is invalid, there is no data frame, or there are more than
 * `zstdFramesMax`. Throws DecompressedTooLargeError if a lower `countMax` is exceeded.
 */
export function zstdFrames(bytes: Uint8Array, countMax = zstdFramesMax): readonly Uint8Array[] {
  const frames: Uint8Array[] = [];
  let count = 0;
  for (const { start, end, isData } of walkFrames(bytes)) {
    if (++count > countMax) {
      const Kind = countMax < zstdFramesMax ? DecompressedTooLargeError : MalformedError;
      throw new Kind(`more than ${countMax} zstd frames`);
    }
    if (isData) frames.push(bytes.subarray(start, end));
  }
  if (frames.length === 0) throw new MalformedError("no zstd frame");
  return frames;
}

/**
 * Returns false if there are more than `countMax` frames. Malformed input is left to the decoder.
 */
export function hasFewZstdFrames(bytes: Uint8Array, countMax: number): boolean {
  let count = 0;
  try {
    for (const _ of walkFrames(bytes)) if (++count > countMax) return false;
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error;
  }
  return true;
}

interface FrameRange {
  readonly start: number;
  readonly end: number;
  readonly isData: boolean;
}

function* walkFrames(bytes: Uint8Array): Generator<FrameRange, void> {
  const view = viewOf(bytes);
  for (let start = 0; start < bytes.length;) {
    const magic = within(view, { at: start, length: 4 }).getUint32(start, true);
    const isData = !isSkippable(magic);
    const end = isData ? frameEnd(view, { at: start, magic }) : skippableEnd(view, start);
    if (end > bytes.length) throw new MalformedError(`the zstd frame at ${start} is truncated`);
    yield { start, end, isData };
    start = end;
  }
}

/** Returns the decompressed size that a frame from `zstdFrames` declares, if it declares one. */
export function zstdContentBytes(frame: Uint8Array): number | undefined {
  const descriptor = frame[4] as number;
  const fieldBytes = contentSizeFieldBytes(descriptor);
  if (fieldBytes === 0) return undefined;
  const end = 5 + headerFieldsBytes(descriptor);
  let size = 0;
  for (let i = 1; i <= fieldBytes; i++) size = size * 256 + (frame[end - i] as number);
  return fieldBytes === 2 ? size + 256 : size;
}

/** Returns true for the magic number of a skippable frame, which is the same in LZ4 and zstd. */
export function isSkippable(magic: number): boolean {
  return (magic & 0xffff_fff0) >>> 0 === 0x184d_2a50;
}

function skippableEnd(view: DataView, at: number): number {
  return at + 8 + within(view, { at: at + 4, length: 4 }).getUint32(at + 4, true);
}

function frameEnd(view: DataView, { at, magic }: { at: number; magic: number }): number {
  if (magic !== 0xfd2f_b528) {
    throw new MalformedError(`not a zstd frame: 0x${magic.toString(16)} at ${at}`);
  }
  const descriptor = within(view, { at: at + 4, length: 1 }).getUint8(at + 4);
  let position = at + 5 + headerFieldsBytes(descriptor);
  for (;;) {
    within(view, { at: position, length: 3 });
    const header = view.getUint16(position, true) | (view.getUint8(position + 2) << 16);
    const type = (header >> 1) & 0b11;
    if (type === 3) throw new MalformedError(`the zstd block at ${position} has a reserved type`);
    position += 3 + (type === 1 ? 1 : header >> 3); // An RLE block (type 1) stores one byte.
    if ((header & 1) === 1) break;
  }
  const hasChecksum = (descriptor & 0b100) !== 0;
  return position + (hasChecksum ? 4 : 0);
}

/** Returns the total size of the optional window, dictionary id and content size fields. */
function headerFieldsBytes(descriptor: number): number {
  const windowBytes = isSingleSegment(descriptor) ? 0 : 1;
  const dictionaryBytes = [0, 1, 2, 4][descriptor & 0b11] as number;
  return windowBytes + dictionaryBytes + contentSizeFieldBytes(descriptor);
}

function contentSizeFieldBytes(descriptor: number): number {
  return [isSingleSegment(descriptor) ? 1 : 0, 2, 4, 8][descriptor >> 6] as number;
}

function isSingleSegment(descriptor: number): boolean {
  return (descriptor & 0b10_0000) !== 0;
}

function within(view: DataView, { at, length }: { at: number; length: number }): DataView {
  if (at + length <= view.byteLength) return view;
  throw new MalformedError(`zstd data is truncated at ${view.byteLength}`);
}
