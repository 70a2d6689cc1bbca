import { MalformedError, viewOf } from "@sordini/base";
import { DecompressedTooLargeError } from "@sordini/records";
import { zstdFramesMax } from "./limits.ts";

/**
 * The data frames of a zstd payload, each as a view. Writers that flush close a frame and begin
 * another one, and Node's decoder stops in silence after the first. Skippable frames are left out.
 * Only lengths are read here (RFC 8878, 3.1.1): what is inside of a block is for the decoder.
 * Throws MalformedError where no frame stands, for a payload without any data frame, and for one of
 * more than `zstdFramesMax`; DecompressedTooLargeError for more than `countMax`, if that is less.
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

/** False beyond `countMax` frames of any kind. What is malformed costs nothing: it is refused. */
export function hasFewZstdFrames(bytes: Uint8Array, countMax: number): boolean {
  let count = 0;
  try {
    for (const _ of walkFrames(bytes)) if (++count > countMax) return false;
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error;
  }
  return true;
}

interface FramePlace {
  readonly start: number;
  readonly end: number;
  readonly isData: boolean;
}

function* walkFrames(bytes: Uint8Array): Generator<FramePlace, void> {
  const view = viewOf(bytes);
  for (let start = 0; start < bytes.length; ) {
    const magic = within(view, { at: start, length: 4 }).getUint32(start, true);
    const isData = !isSkippable(magic);
    const end = isData ? frameEnd(view, { at: start, magic }) : skippableEnd(view, start);
    if (end > bytes.length) throw new MalformedError(`a zstd frame at ${start} is cut`);
    yield { start, end, isData };
    start = end;
  }
}

/** Frames of anybody's own data that LZ4 and zstd have in common: readers pass over them. */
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
    if (type === 3) throw new MalformedError(`a zstd block at ${position} of a reserved type`);
    position += 3 + (type === 1 ? 1 : header >> 3); // one byte that repeats, or the block's bytes
    if ((header & 1) === 1) break;
  }
  const hasChecksum = (descriptor & 0b100) !== 0;
  return position + (hasChecksum ? 4 : 0);
}

/** Window, dictionary id and content size: which of them are there, and how long they are. */
function headerFieldsBytes(descriptor: number): number {
  const isSingleSegment = (descriptor & 0b10_0000) !== 0;
  const dictionaryBytes = [0, 1, 2, 4][descriptor & 0b11] as number;
  const sizeBytes = [isSingleSegment ? 1 : 0, 2, 4, 8][descriptor >> 6] as number;
  return (isSingleSegment ? 0 : 1) + dictionaryBytes + sizeBytes;
}

function within(view: DataView, { at, length }: { at: number; length: number }): DataView {
  if (at + length <= view.byteLength) return view;
  throw new MalformedError(`zstd data is cut at ${view.byteLength}`);
}
