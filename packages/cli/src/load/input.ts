import { randomUUID } from "node:crypto";
import { type FileHandle, open, stat, unlink } from "node:fs/promises";
import { createReadStream } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { addAbortSignal, pipeline, type Readable } from "node:stream";
import { crc32, createGunzip } from "node:zlib";
import { bounded } from "@sordini/base";
import { UserError } from "../errors.ts";
import { printable } from "../output/printable.ts";
import { isGzip } from "../records/lines.ts";

const blockBytes = 64 * 1024;

/** A file that is read several times. Every reading yields the bytes of the first, or fails. */
export class Input implements AsyncDisposable {
  readonly name: string;
  readonly sizeBytes: number;
  /** How many bytes of the file the latest reading has passed, for the progress bar. */
  position = 0;
  /** The copy of a pipe, or null for a regular file. */
  readonly #copy: FileHandle | null;
  readonly #stop: AbortSignal;
  readonly #checksums: number[] = [];

  private constructor(
    file: Pick<Input, "name" | "sizeBytes">,
    copy: FileHandle | null,
    stop: AbortSignal,
  ) {
    this.name = file.name;
    this.sizeBytes = file.sizeBytes;
    this.#copy = copy;
    this.#stop = stop;
  }

  /** The path "-" means stdin. A pipe can be read only once, so it is copied to a private file. */
  static async open(path: string, stdin: () => Readable, stop: AbortSignal): Promise<Input> {
    const status = path === "-" ? null : await stat(path);
    if (status?.isFile()) return new Input({ name: path, sizeBytes: status.size }, null, stop);
    const copyPath = join(tmpdir(), `sordini-${randomUUID()}`);
    const copy = await open(copyPath, "wx+", 0o600);
    try {
      // A file without a name disappears with the process, even if that is killed.
      await unlink(copyPath);
      await copy.writeFile(addAbortSignal(stop, status ? createReadStream(path) : stdin()));
      const { size } = await copy.stat();
      return new Input({ name: status ? path : "stdin", sizeBytes: size }, copy, stop);
    } catch (error) {
      await copy.close();
      throw stop.aborted ? stop.reason : error;
    }
  }

  /** Yields the content, which is decompressed if it is gzip. */
  async *bytes(): AsyncGenerator<Uint8Array, void> {
    const handle = this.#copy ?? (await open(this.name));
    try {
      const { buffer: start } = await handle.read(Buffer.alloc(4), 0, 4, 0);
      const blocks = this.#blocks(handle);
      // The iteration reports the errors of the pipeline.
      yield* isGzip(start)
        ? pipeline(blocks, createGunzip({ chunkSize: blockBytes }), () => {})
        : blocks;
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      if (typeof code !== "string" || !code.startsWith("Z_")) throw error;
      throw new UserError(`${this.name} is a truncated or corrupt gzip file: ${message}`);
    } finally {
      if (handle !== this.#copy) await handle.close();
    }
  }

  /** Returns an error that names a line of this file. `problem` continues "line 7". */
  errorAt(line: number, problem: string): UserError {
    return new UserError(`${this.name}, line ${line}${/^[,:]/.test(problem) ? "" : " "}${problem}`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#copy?.close();
  }

  /** Compares each block before it is used, so that nothing unchecked is ever sent. */
  async *#blocks(handle: FileHandle): AsyncGenerator<Uint8Array, void> {
    let position = 0;
    for (let index = 0; ; index++) {
      this.#stop.throwIfAborted();
      const buffer = Buffer.allocUnsafe(blockBytes);
      const { bytesRead } = await handle.read(buffer, 0, blockBytes, position);
      const block = buffer.subarray(0, bytesRead);
      const checksum = crc32(block);
      this.#checksums[index] ??= checksum;
      if (this.#checksums[index] !== checksum) {
        throw new UserError(`${this.name} changed while it was read. Load it once it is complete.`);
      }
      if (bytesRead === 0) return;
      position += bytesRead;
      this.position = position;
      yield block;
    }
  }
}

/** A cell or a field, with its position for a message. */
export interface Cell {
  readonly input: Input;
  readonly line: number;
  readonly text: string;
}

/** Quotes a name or a value from a file for a message. */
export function shown(text: string): string {
  return printable(JSON.stringify(bounded(text)));
}

/** Returns how many times `character` occurs in `text`. */
export function countOf(character: string, text: string): number {
  let count = 0;
  for (let at = text.indexOf(character); at >= 0; at = text.indexOf(character, at + 1)) count++;
  return count;
}
