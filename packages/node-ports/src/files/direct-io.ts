import fs from "node:fs";
import { descriptorPath, supports } from "@sordini/platform";
import { codeOf } from "./file-errors.ts";
import { isOutOfDescriptors } from "./spare-descriptors.ts";
import { writeFully } from "./write-fully.ts";

const { O_WRONLY, O_DIRECT, O_DSYNC } = fs.constants;

/**
 * The `statfs` types of ext4 and XFS. Elsewhere, direct I/O can be unsafe or slow: FUSE may pass
 * `O_DSYNC` to a daemon that ignores it, and NFS writes all cached pages when a descriptor closes.
 */
const suitableFileSystems = new Set([0xef53, 0x5846_5342]);

const slabBytes = 256 << 10;
/** This covers a group commit of the usual maximum size. */
const idleSlabsMax = 32;
const idleSlabs: Uint8Array[] = [];

export interface DirectWriterOptions {
  /** Whether a write completes only when its bytes survive a power loss (`O_DSYNC`). */
  readonly isDurable: boolean;
  readonly onRefused: (error: Error) => void;
}

/**
 * Writes whole pages of an open file past the page cache (`O_DIRECT`), through a second descriptor.
 * A file system may refuse that when the descriptor is opened, or only at a write. The caller then
 * writes the same bytes through the cache, and direct I/O is not tried on that file again.
 */
export class DirectWriter {
  readonly #original: number;
  readonly #flags: number;
  readonly #onRefused: DirectWriterOptions["onRefused"];
  #descriptor: number | undefined;
  #writeCount = 0;
  #isSuitable = false;
  #isRefused = !supports.directIo;

  constructor(original: number, { isDurable, onRefused }: DirectWriterOptions) {
    this.#onRefused = onRefused;
    this.#original = original;
    this.#flags = O_WRONLY | O_DIRECT | (isDurable ? O_DSYNC : 0);
  }

  get isRefused(): boolean {
    return this.#isRefused;
  }

  /**
   * Resolves to false if the caller has to write the bytes instead. Both their start and their end
   * must be multiples of `pageBytes`. Rejects with the system's error.
   */
  async write(buffers: readonly Uint8Array[], position: number): Promise<boolean> {
    this.#descriptor ??= this.#open();
    if (this.#descriptor === undefined) return false;
    const slabs: Uint8Array[] = [];
    this.#writeCount += 1;
    try {
      await writeFully(this.#descriptor, copyToSlabs(buffers, slabs), position);
      return true;
    } catch (error) {
      if (codeOf(error) !== "EINVAL") throw error;
      this.#refuse(error);
      return false;
    } finally {
      this.#writeCount -= 1;
      for (const slab of slabs) if (idleSlabs.length < idleSlabsMax) idleSlabs.push(slab);
    }
  }

  /** Closes the second descriptor, unless a write is using it. The next write opens it again. */
  release(): void {
    const descriptor = this.#descriptor;
    if (descriptor === undefined || this.#writeCount > 0) return;
    this.#descriptor = undefined;
    fs.closeSync(descriptor);
  }

  #open(): number | undefined {
    // The file's own path could lead to another file by now.
    const path = descriptorPath(this.#original);
    try {
      this.#isSuitable ||= suitableFileSystems.has(fs.statfsSync(path).type);
      if (this.#isSuitable) return fs.openSync(path, this.#flags);
      this.#refuse(new Error("the file system is neither ext4 nor XFS"));
    } catch (error) {
      // The original descriptor can do the write whatever the cause is, and reports a real failure.
      if (!isOutOfDescriptors(error)) this.#refuse(error);
    }
    return undefined;
  }

  #refuse(error: unknown): void {
    this.#isRefused = true;
    this.#onRefused(error as Error);
  }
}

/** Returns a copy of `buffers` in memory that is aligned to pages, and adds that to `slabs`. */
function copyToSlabs(buffers: readonly Uint8Array[], slabs: Uint8Array[]): Uint8Array[] {
  let slab = takeSlab();
  let usedBytes = 0;
  for (let rest of buffers) {
    while (rest.length > slabBytes - usedBytes) {
      slab.set(rest.subarray(0, slabBytes - usedBytes), usedBytes);
      rest = rest.subarray(slabBytes - usedBytes);
      slabs.push(slab);
      slab = takeSlab();
      usedBytes = 0;
    }
    slab.set(rest, usedBytes);
    usedBytes += rest.length;
  }
  const views = [...slabs, slab.subarray(0, usedBytes)];
  slabs.push(slab);
  return views;
}

/**
 * Direct I/O needs aligned memory, for which Node has no function. V8 maps whole pages for a
 * resizable buffer. If a runtime did not, the system would refuse the write with EINVAL.
 */
function takeSlab(): Uint8Array {
  return (
    idleSlabs.pop() ??
    new Uint8Array(new ArrayBuffer(slabBytes, { maxByteLength: slabBytes }), 0, slabBytes)
  );
}
