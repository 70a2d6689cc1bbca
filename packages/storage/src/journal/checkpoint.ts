import {
  ByteReader,
  ByteWriter,
  type Crc32c,
  crc32c,
  type Timers,
  totalBytesOf,
} from "@sordini/base";
import { logsPerTickMax } from "../limits.ts";
import { yieldToEventLoop } from "../ports/event-loop.ts";
import { FileError, type Files, readWhole, replaceFile } from "../ports/files.ts";
import type { JournalBounds } from "./journal-scan.ts";
import { type LogState, readLogState } from "./log-state.ts";

/**
 * The state of every log at one moment, and the point in the journal at which later changes begin.
 * The file is replaced atomically.
 */
export interface Checkpoint extends JournalBounds {
  /** The clean-shutdown flag. If it is set, nothing was written after this checkpoint (I25). */
  readonly isClean: boolean;
  readonly logs: readonly LogState[];
}

export const checkpointFileName = "checkpoint";
const magic = 0x53_52_43_31;

/**
 * Reads the checkpoint, or returns a description of the problem if it is missing or corrupt.
 * Rejects with FileError if it cannot be read, or is intact but has an unsupported format.
 */
export async function readCheckpoint(
  files: Files,
  directory: string,
): Promise<Checkpoint | { readonly corruption: string }> {
  const path = `${directory}/${checkpointFileName}`;
  try {
    const bytes = await readWhole(files, path);
    if (!hasValidCrc(bytes)) return { corruption: `${path} is corrupt: its checksum is wrong` };
    return decode(bytes, path);
  } catch (error) {
    if (error instanceof FileError && error.code === "ENOENT") {
      return { corruption: `${path} is missing` };
    }
    throw error;
  }
}

interface CheckpointPorts {
  readonly files: Files;
  readonly timers: Timers;
  readonly crc32c: Crc32c;
  readonly directory: string;
}

/**
 * Replaces the checkpoint durably. The log states are passed already encoded, so that the caller
 * needs to encode only those that changed.
 */
export async function writeCheckpoint(
  { files, timers, crc32c, directory }: CheckpointPorts,
  checkpoint: Omit<Checkpoint, "logs"> & { readonly logs: readonly Uint8Array[] },
): Promise<void> {
  const { logs, salt } = checkpoint;
  const writer = new ByteWriter(64 + totalBytesOf(logs));
  writer.uint32(magic).int8(checkpoint.isClean ? 1 : 0);
  writer.uint32(salt.high).uint32(salt.low);
  writer.int64(checkpoint.firstGroup).int64(checkpoint.durableGroup);
  writer.uint32(logs.length);
  for (const [index, bytes] of logs.entries()) {
    writer.raw(bytes);
    if (shouldYield(index)) await yieldToEventLoop(timers);
  }
  writer.uint32(crc32c(writer.written));
  await replaceFile(files, { directory, name: checkpointFileName, bytes: writer.written });
}

/** Returns true if a loop over all logs should yield to the event loop after this index. */
export function shouldYield(index: number): boolean {
  return index % logsPerTickMax === logsPerTickMax - 1;
}

function hasValidCrc(bytes: Uint8Array): boolean {
  if (bytes.length < 8) return false;
  return new ByteReader(bytes, bytes.length - 4).uint32() === crc32c(bytes.subarray(0, -4));
}

function decode(bytes: Uint8Array, path: string): Checkpoint {
  const reader = new ByteReader(bytes.subarray(0, -4));
  if (reader.uint32() !== magic) {
    // This is not reported as corruption, because recovery would then overwrite the file.
    const advice = "use the version of Sordini that wrote it";
    throw new FileError("OTHER", `${path} has an unsupported format: ${advice}`);
  }
  const isClean = reader.int8() === 1;
  const salt = { high: reader.uint32(), low: reader.uint32() };
  const bounds = { firstGroup: reader.int64(), durableGroup: reader.int64() };
  const count = reader.uint32();
  const logs: LogState[] = [];
  for (let i = 0; i < count; i++) logs.push(readLogState(reader));
  return { isClean, salt, ...bounds, logs };
}
