import { chunkBytesMax, joinBytes, type Offset } from "@sordini/base";
import { LogCorruptError } from "../errors.ts";
import type { LogState } from "../journal/log-state.ts";
import { ioBytesMin } from "../limits.ts";
import { isUnreadable, readUntilError } from "../log/bad-sectors.ts";
import { snapshotName } from "../log/log-snapshots.ts";
import {
  parseCleanedByAll,
  parseSegmentName,
  segmentFileKinds,
  segmentPath,
} from "../log/names.ts";
import type { FileCache } from "../ports/file-cache.ts";
import type { File, Files } from "../ports/files.ts";

interface FoundSegment {
  readonly baseOffset: Offset;
  readonly generation: number;
  readonly sizeBytes: number;
}

interface Piece {
  readonly position: number;
  readonly bytes: Uint8Array;
}

interface Range {
  readonly position: number;
  readonly length: number;
}

/**
 * The segment files of a log under recovery, which has exclusive access to them. This class lists
 * the directory only once, and serves recently written bytes from memory.
 */
export class SegmentFiles {
  readonly #context: { readonly files: Files; readonly cache: FileCache };
  readonly #path: string;
  /** The segments that were created, written or truncated since the last sync. */
  readonly #touched = new Set<Offset>();
  /** The latest contiguous bytes written to each segment, up to `ioBytesMin`. */
  readonly #written = new Map<Offset, Piece>();
  readonly #found = new Map<Offset, FoundSegment>();
  /** The files that the cleaner had replaced or not yet finished. */
  readonly #leftovers: string[] = [];
  #hasRemovedData = false;
  cleanedByAll: Offset = 0;

  private constructor(context: { readonly files: Files; readonly cache: FileCache }, path: string) {
    this.#context = context;
    this.#path = path;
  }

  /**
   * Lists the segments in `path`. Below the end offset of `synced`, a file that `synced` does not
   * list is a leftover of the cleaner.
   */
  static async find(
    context: { readonly files: Files; readonly cache: FileCache },
    path: string,
    synced: Pick<LogState, "segments" | "endOffset">,
  ): Promise<SegmentFiles> {
    const generations = new Map(
      synced.segments.map(({ baseOffset, generation }) => [baseOffset, generation]),
    );
    const wasReplaced = synced.segments.some(({ generation }) => generation > 0);
    const segments = new SegmentFiles(context, path);
    const entries = await context.files.list(path);
    for (const { name, sizeBytes } of entries) {
      segments.cleanedByAll = Math.max(segments.cleanedByAll, parseCleanedByAll(name));
      const parsed = parseSegmentName(name);
      if (parsed === undefined) continue;
      const { baseOffset, generation, kind } = parsed;
      const isUnknown = wasReplaced && baseOffset < synced.endOffset;
      const expected = generations.get(baseOffset) ?? (isUnknown ? -1 : 0);
      if (generation !== expected) segments.#leftovers.push(`${path}/${name}`);
      else if (kind === "log") segments.#put({ baseOffset, generation, sizeBytes });
    }
    // A killed process may not have synced these names, and the broker deletes because of them.
    const hasSnapshot = entries.some(({ name }) => snapshotName.test(name));
    if (hasSnapshot || segments.cleanedByAll > 0) await segments.syncDirectory();
    return segments;
  }

  /** The segments in offset order. */
  get found(): readonly FoundSegment[] {
    return [...this.#found.values()].sort((a, b) => a.baseOffset - b.baseOffset);
  }

  has(baseOffset: Offset): boolean {
    return this.sizeOf(baseOffset) !== undefined;
  }

  sizeOf(baseOffset: Offset): number | undefined {
    return this.#found.get(baseOffset)?.sizeBytes;
  }

  isShort({ baseOffset, sizeBytes }: FoundSegment): boolean {
    return (this.sizeOf(baseOffset) ?? 0) < sizeBytes;
  }

  /** Throws LogCorruptError if the file is missing, too short or, with `isExact`, too long. */
  expectSize({ baseOffset, sizeBytes }: FoundSegment, { isExact }: { isExact: boolean }): void {
    const path = this.pathOf(baseOffset);
    const actual = this.sizeOf(baseOffset);
    if (actual === undefined) throw new LogCorruptError(`${path} is missing`);
    if (actual === sizeBytes || (!isExact && actual > sizeBytes)) return;
    throw new LogCorruptError(`${path} has ${actual} bytes instead of ${sizeBytes}`);
  }

  /** Creates an empty file for a segment that is missing. */
  async ensureFile({ baseOffset, generation }: FoundSegment): Promise<void> {
    if (this.has(baseOffset)) return;
    this.#put({ baseOffset, generation, sizeBytes: 0 });
    await this.#context.cache.create(this.pathOf(baseOffset));
  }

  pathOf(baseOffset: Offset): string {
    return segmentPath(this.#path, { ...this.#nameOf(baseOffset), kind: "log" });
  }

  generationOf(baseOffset: Offset): number {
    return this.#nameOf(baseOffset).generation;
  }

  /** Removes the cleaner's leftovers, including any that a power loss has brought back. */
  async removeLeftovers(): Promise<void> {
    for (const path of this.#leftovers.splice(0)) {
      await this.#context.files.remove(path);
      this.#hasRemovedData = true;
    }
  }

  /** Removes all producer snapshots. `syncDirectory` makes that durable. */
  async removeSnapshots(): Promise<void> {
    const { files } = this.#context;
    for (const { name } of await files.list(this.#path)) {
      if (snapshotName.test(name)) await files.remove(`${this.#path}/${name}`);
    }
  }

  /** Writes to a segment, and creates its file if necessary. */
  async write(baseOffset: Offset, piece: Piece): Promise<void> {
    const { position, bytes } = piece;
    if (!this.has(baseOffset)) await this.#context.cache.create(this.pathOf(baseOffset));
    await this.#use(baseOffset, (file) => file.write([bytes], position));
    const sizeBytes = Math.max(this.sizeOf(baseOffset) ?? 0, position + bytes.length);
    this.#put({ ...this.#nameOf(baseOffset), sizeBytes });
    this.#touched.add(baseOffset);
    this.#noteWritten(baseOffset, piece);
  }

  /** Throws LogCorruptError at a bad sector, which must not keep the other logs from opening. */
  async read(baseOffset: Offset, range: Range): Promise<Uint8Array> {
    const written = this.#writtenIn(baseOffset, range);
    if (written !== undefined) return written;
    const read = async (part: Range) => this.#use(baseOffset, (file) => file.read(part));
    try {
      return await read(range);
    } catch (error) {
      if (!isUnreadable(error)) throw error;
    }
    const { bytes, error } = await readUntilError({ read }, range);
    if (error === null) return bytes;
    const location = `${this.pathOf(baseOffset)} at byte ${range.position + bytes.length}`;
    throw new LogCorruptError(`cannot read ${location}: ${error.message}`);
  }

  /**
   * Rewrites a range unless recovery has just written it. After a failed sync, pages that never
   * reached the device are marked clean, and no sync writes them until they are dirtied again (B37;
   * "Can Applications Recover from fsync Failures?", ATC 2020).
   */
  async writeAgain(baseOffset: Offset, { position, length }: Range): Promise<void> {
    const end = position + length;
    for (let at = position; at < end; at += chunkBytesMax) {
      const range = { position: at, length: Math.min(chunkBytesMax, end - at) };
      if (this.#writtenIn(baseOffset, range) !== undefined) continue;
      const bytes = await this.read(baseOffset, range);
      await this.#use(baseOffset, (file) => file.write([bytes], at));
      this.#noteWritten(baseOffset, { position: at, bytes });
    }
    this.#touched.add(baseOffset);
  }

  async truncate(baseOffset: Offset, sizeBytes: number): Promise<void> {
    await this.#use(baseOffset, (file) => file.truncate(sizeBytes));
    this.#put({ ...this.#nameOf(baseOffset), sizeBytes });
    this.#written.delete(baseOffset);
    this.#touched.add(baseOffset);
    this.#hasRemovedData = true;
  }

  /** Removes a segment and its indexes. */
  async remove(baseOffset: Offset): Promise<void> {
    await this.#context.cache.forget(this.pathOf(baseOffset));
    const segment = this.#nameOf(baseOffset);
    for (const kind of segmentFileKinds) {
      await this.#context.files.remove(segmentPath(this.#path, { ...segment, kind }));
    }
    this.#found.delete(baseOffset);
    this.#written.delete(baseOffset);
    this.#touched.delete(baseOffset);
    this.#hasRemovedData = true;
  }

  /**
   * Returns true if recovery has written only to this segment, and has removed or truncated
   * nothing.
   */
  isOnlyChange(baseOffset: Offset): boolean {
    return !this.#hasRemovedData && [...this.#touched].every((touched) => touched === baseOffset);
  }

  /**
   * Syncs the changed files. It also syncs the directory, unless all names are known to be durable.
   */
  async sync({ hasNewNames }: { readonly hasNewNames: boolean }): Promise<void> {
    for (const baseOffset of this.#touched) await this.#use(baseOffset, (file) => file.sync());
    if (hasNewNames || this.#touched.size > 0) await this.syncDirectory();
  }

  syncDirectory(): Promise<void> {
    return this.#context.files.syncDirectory(this.#path);
  }

  #nameOf(baseOffset: Offset): Pick<FoundSegment, "baseOffset" | "generation"> {
    return { baseOffset, generation: this.#found.get(baseOffset)?.generation ?? 0 };
  }

  #put(segment: FoundSegment): void {
    this.#found.set(segment.baseOffset, segment);
  }

  #noteWritten(baseOffset: Offset, { position, bytes }: Piece): void {
    const before = this.#written.get(baseOffset);
    const isNext = before !== undefined && before.position + before.bytes.length === position;
    const piece = isNext
      ? { position: before.position, bytes: joinBytes([before.bytes, bytes]) }
      : { position, bytes };
    if (piece.bytes.length <= ioBytesMin) this.#written.set(baseOffset, piece);
    else this.#written.delete(baseOffset);
  }

  #writtenIn(baseOffset: Offset, { position, length }: Range): Uint8Array | undefined {
    const written = this.#written.get(baseOffset);
    if (written === undefined) return undefined;
    const at = position - written.position;
    const isWithin = at >= 0 && at + length <= written.bytes.length;
    return isWithin ? written.bytes.subarray(at, at + length) : undefined;
  }

  #use<T>(baseOffset: Offset, action: (file: File) => T | Promise<T>): T | Promise<T> {
    return this.#context.cache.use(this.pathOf(baseOffset), action);
  }
}
