import { ByteReader, ByteWriter, type Crc32c, crc32c, type Timers } from "@sordini/base";
import { logsPerTurnMax } from "../limits.ts";
import { yieldToEventLoop } from "../ports/event-loop.ts";
import { FileError, type Files, readWhole, replaceFile } from "../ports/files.ts";
import type { JournalBounds } from "./journal-scan.ts";
import { type LogState, readLogState } from "./log-state.ts";

/**
 * The directory's table of contents: the state of every log at one moment, and where in the journal
 * the changes since then begin. Replaced as a whole, so it is the old or the new one after a crash.
 */
export interface Checkpoint extends JournalBounds {
  /** The clean-shutdown marker: nothing was written after this (I25). */
  readonly isClean: boolean;
  readonly logs: readonly LogState[];
}

export const checkpointFileName = "checkpoint";
const magic = 0x53_52_43_31;

/** The checkpoint of `directory`; a sentence when it is missing or damaged. */
export async function readCheckpoint(
  files: Files,
  directory: string,
): Promise<Checkpoint | { readonly damage: string }> {
  const path = `${directory}/${checkpointFileName}`;
  try {
    const bytes = await readWhole(files, path);
    return decode(bytes) ?? { damage: `${path} is damaged: its checksum is wrong` };
  } catch (error) {
    if (error instanceof FileError && error.code === "ENOENT") {
      return { damage: `${path} is missing` };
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
 * Replaces the checkpoint. `logs` come as `encodeLogState` made them, so that who writes the next
 * one encodes only what has changed.
 */
export async function writeCheckpoint(
  { files, timers, crc32c, directory }: CheckpointPorts,
  checkpoint: Omit<Checkpoint, "logs"> & { readonly logs: readonly Uint8Array[] },
): Promise<void> {
  const { logs, salt } = checkpoint;
  const writer = new ByteWriter(64 + logs.reduce((sum, bytes) => sum + bytes.length, 0));
  writer.uint32(magic).int8(checkpoint.isClean ? 1 : 0);
  writer.uint32(salt.high).uint32(salt.low);
  writer.int64(checkpoint.firstGroup).int64(checkpoint.durableGroup);
  writer.uint32(logs.length);
  for (const [index, bytes] of logs.entries()) {
    writer.raw(bytes);
    if (isTurnOver(index)) await yieldToEventLoop(timers);
  }
  writer.uint32(crc32c(writer.written));
  await replaceFile(files, { directory, name: checkpointFileName, bytes: writer.written });
}

/** Whether who looks at all logs, one after the other, has done enough for one turn. */
export function isTurnOver(index: number): boolean {
  return index % logsPerTurnMax === logsPerTurnMax - 1;
}

function decode(bytes: Uint8Array): Checkpoint | undefined {
  if (bytes.length < 8) return undefined;
  const body = bytes.subarray(0, -4);
  if (new ByteReader(bytes, body.length).uint32() !== crc32c(body)) return undefined;
  const reader = new ByteReader(body);
  if (reader.uint32() !== magic) return undefined;
  const isClean = reader.int8() === 1;
  const salt = { high: reader.uint32(), low: reader.uint32() };
  const bounds = { firstGroup: reader.int64(), durableGroup: reader.int64() };
  const count = reader.uint32();
  const logs: LogState[] = [];
  for (let i = 0; i < count; i++) logs.push(readLogState(reader));
  return { isClean, salt, ...bounds, logs };
}
