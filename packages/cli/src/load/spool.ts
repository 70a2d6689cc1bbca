// The checked records of a load wait in a temporary file. So memory stays flat, and what is sent is
// exactly what was checked, without a second parsing and encoding.
import { randomUUID } from "node:crypto";
import { appendFileSync } from "node:fs";
import { type FileHandle, open, unlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { deserialize, serialize } from "node:v8";
import type { OutgoingRecord } from "@sordini/client";
import { messageOf, UserError } from "../errors.ts";
import { lengthOf } from "./topic-rules.ts";

const chunkRecordsMax = 10_000;
const chunkLengthMax = 8 * 1024 * 1024;

/** Creates a private file that has no name, so that it disappears even if the process is killed. */
export async function temporaryFile(): Promise<FileHandle> {
  const path = join(tmpdir(), `sordini-${randomUUID()}`);
  const file = await open(path, "wx+", 0o600).catch(failTemporary);
  await unlink(path);
  return file;
}

/** Appends to a temporary file. It blocks, so that loops over records need no promises. */
export function appendTo(file: FileHandle, bytes: Uint8Array): void {
  try {
    appendFileSync(file.fd, bytes);
  } catch (error) {
    failTemporary(error);
  }
}

function failTemporary(error: unknown): never {
  throw new UserError(
    `cannot write a temporary file in ${tmpdir()}: ${messageOf(error)}. ` +
      "Set TMPDIR to a directory with room for the whole load.",
  );
}

/** Keeps records in chunks, all but the last of them in a temporary file. */
export class Spool {
  readonly #file: FileHandle;
  /** The size of each chunk in the file. */
  readonly #sizes: number[] = [];
  #last: OutgoingRecord[] = [];
  #lastLength = 0;

  constructor(file: FileHandle) {
    this.#file = file;
  }

  /** The limits of a chunk depend only on its records, so a resumed load forms the same chunk. */
  add(record: OutgoingRecord): void {
    if (this.#last.length === chunkRecordsMax || this.#lastLength >= chunkLengthMax) {
      const block = serialize(this.#last);
      appendTo(this.#file, block);
      this.#sizes.push(block.length);
      this.#last = [];
      this.#lastLength = 0;
    }
    this.#last.push(record);
    // Counting the bytes also flattens a concatenated value, which eases garbage collection.
    this.#lastLength += Math.max(lengthOf(record), Buffer.byteLength(record.value ?? ""));
  }

  /** Yields the chunks in the order of their records. */
  async *chunks(): AsyncGenerator<readonly OutgoingRecord[], void> {
    let position = 0;
    for (const sizeBytes of this.#sizes) {
      const { buffer } = await this.#file.read(Buffer.alloc(sizeBytes), { position });
      yield deserialize(buffer) as OutgoingRecord[];
      position += sizeBytes;
    }
    if (this.#last.length > 0) yield this.#last;
  }
}
