import { joinBytes, type Offset } from "@sordini/base";
import type { LogState } from "../journal/log-state.ts";
import { readBytesMax, restBytesMax } from "../limits.ts";
import { parseSegmentName, segmentPath } from "../log/names.ts";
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
 * The segment files of a log that is being recovered, and nobody else's meanwhile: looked for once,
 * and what was written last is not read back.
 */
export class SegmentFiles {
  readonly #context: { readonly files: Files; readonly cache: FileCache };
  readonly #path: string;
  /** Written, cut or made since the last sync. */
  readonly #touched = new Set<Offset>();
  /** The end of what was written to each, as long as it is small. */
  readonly #written = new Map<Offset, Piece>();
  #found: readonly FoundSegment[] = [];
  /** Files that a cleaner has replaced, or had not finished. */
  readonly #leftovers: string[] = [];
  #hasCut = false;

  private constructor(context: { readonly files: Files; readonly cache: FileCache }, path: string) {
    this.#context = context;
    this.#path = path;
  }

  /**
   * Those in the folder at `path`. Below the end of `synced` only what it names is the log's.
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
      const parsed = parseSegmentName(name);
      if (parsed === undefined) continue;
      const { baseOffset, generation, kind } = parsed;
      const isUnknown = wasReplaced && baseOffset < synced.endOffset;
      const expected = generations.get(baseOffset) ?? (isUnknown ? -1 : 0);
      if (generation !== expected) segments.#leftovers.push(`${path}/${name}`);
      else if (kind === "log") segments.#put({ baseOffset, generation, sizeBytes });
    }
    return segments;
  }

  /** Ascending. */
  get found(): readonly FoundSegment[] {
    return this.#found;
  }

  has(baseOffset: Offset): boolean {
    return this.sizeOf(baseOffset) !== undefined;
  }

  sizeOf(baseOffset: Offset): number | undefined {
    return this.#found.find((found) => found.baseOffset === baseOffset)?.sizeBytes;
  }

  pathOf(baseOffset: Offset): string {
    return segmentPath(this.#path, { ...this.#nameOf(baseOffset), kind: "log" });
  }

  generationOf(baseOffset: Offset): number {
    return this.#nameOf(baseOffset).generation;
  }

  /** What nobody reads any more; one that was removed before may have come back. */
  async removeLeftovers(): Promise<void> {
    for (const path of this.#leftovers.splice(0)) {
      await this.#context.files.remove(path);
      this.#hasCut = true;
    }
  }

  /** Makes the file if it is not there. */
  async write(baseOffset: Offset, piece: Piece): Promise<void> {
    const { position, bytes } = piece;
    if (!this.has(baseOffset)) await this.#context.cache.create(this.pathOf(baseOffset));
    await this.#use(baseOffset, (file) => file.write([bytes], position));
    const sizeBytes = Math.max(this.sizeOf(baseOffset) ?? 0, position + bytes.length);
    this.#put({ ...this.#nameOf(baseOffset), sizeBytes });
    this.#touched.add(baseOffset);
    this.#noteWritten(baseOffset, piece);
  }

  async read(baseOffset: Offset, range: Range): Promise<Uint8Array> {
    const written = this.#writtenIn(baseOffset, range);
    return written ?? this.#use(baseOffset, (file) => file.read(range));
  }

  /**
   * After a sync that failed, pages are clean that the device never got: no other sync brings them
   * there, until they are written again (B37, ATC'20). Bytes that were written here are not.
   */
  async writeAgain(baseOffset: Offset, { position, length }: Range): Promise<void> {
    const end = position + length;
    for (let at = position; at < end; at += readBytesMax) {
      const range = { position: at, length: Math.min(readBytesMax, end - at) };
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
    this.#hasCut = true;
  }

  /** With its indexes. */
  async remove(baseOffset: Offset): Promise<void> {
    await this.#context.cache.forget(this.pathOf(baseOffset));
    const segment = this.#nameOf(baseOffset);
    for (const kind of ["log", "index", "timeindex"] as const) {
      await this.#context.files.remove(segmentPath(this.#path, { ...segment, kind }));
    }
    this.#found = this.#found.filter((found) => found.baseOffset !== baseOffset);
    this.#written.delete(baseOffset);
    this.#touched.delete(baseOffset);
    this.#hasCut = true;
  }

  /** False also when something was removed or cut away, which may come back without a sync. */
  isOnlyChange(baseOffset: Offset): boolean {
    return !this.#hasCut && [...this.#touched].every((touched) => touched === baseOffset);
  }

  /** Files that were touched, and then the folder: also if a name there may not be durable. */
  async sync({ hasNewNames }: { readonly hasNewNames: boolean }): Promise<void> {
    for (const baseOffset of this.#touched) await this.#use(baseOffset, (file) => file.sync());
    if (hasNewNames || this.#touched.size > 0) await this.syncFolder();
  }

  syncFolder(): Promise<void> {
    return this.#context.files.syncDirectory(this.#path);
  }

  #nameOf(baseOffset: Offset): Pick<FoundSegment, "baseOffset" | "generation"> {
    const found = this.#found.find((each) => each.baseOffset === baseOffset);
    return { baseOffset, generation: found?.generation ?? 0 };
  }

  #put(segment: FoundSegment): void {
    const others = this.#found.filter(({ baseOffset }) => baseOffset !== segment.baseOffset);
    this.#found = [...others, segment].sort((a, b) => a.baseOffset - b.baseOffset);
  }

  #noteWritten(baseOffset: Offset, { position, bytes }: Piece): void {
    const before = this.#written.get(baseOffset);
    const isNext = before !== undefined && before.position + before.bytes.length === position;
    const piece = isNext
      ? { position: before.position, bytes: joinBytes([before.bytes, bytes]) }
      : { position, bytes };
    if (piece.bytes.length <= restBytesMax) this.#written.set(baseOffset, piece);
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
