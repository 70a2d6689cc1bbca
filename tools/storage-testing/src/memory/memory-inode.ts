import { assert, type Rng, randomBelow } from "@sordini/base";

const sectorBytes = 512;

/** A sync in progress, and the writes that it will make durable. */
export interface BegunSync {
  /** The previous contents of the sectors that the sync covers. */
  readonly before: Map<number, Uint8Array>;
  readonly sizeBytes: number;
}

/**
 * A simulated file. It holds the bytes in the page cache, and the old contents of each sector that
 * was written since the last sync. A power loss keeps or reverts each such sector independently.
 */
export class MemoryInode {
  #bytes = new Uint8Array(0);
  #sizeBytes = 0;
  #durableSizeBytes = 0;
  #before = new Map<number, Uint8Array>();
  readonly #begunSyncs: BegunSync[] = [];
  /** The device's contents of sectors whose sync failed, until they are rewritten and synced. */
  readonly #lost = new Map<number, Uint8Array>();

  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  write(buffers: readonly Uint8Array[], position: number): void {
    let at = position;
    for (const buffer of buffers) {
      if (buffer.length === 0) continue; // An empty write does not extend the file.
      this.#remember(at, at + buffer.length);
      this.#grow(at + buffer.length);
      this.#bytes.set(buffer, at);
      at += buffer.length;
    }
    if (at > position) this.#sizeBytes = Math.max(this.#sizeBytes, at);
  }

  read({ position, length }: { readonly position: number; readonly length: number }): Uint8Array {
    assert(length >= 0, `cannot read ${length} bytes`);
    return this.#bytes.slice(position, Math.min(position + length, this.#sizeBytes));
  }

  /** Changes a byte without a write, as a failing device or memory module does. */
  corrupt(position: number, value: number): void {
    assert(position < this.#sizeBytes, `byte ${position} of a file of ${this.#sizeBytes}`);
    this.#bytes[position] = value;
  }

  truncate(sizeBytes: number): void {
    this.#remember(sizeBytes, this.#sizeBytes);
    this.#grow(sizeBytes);
    this.#bytes.fill(0, sizeBytes);
    this.#sizeBytes = sizeBytes;
  }

  beginSync(): BegunSync {
    const begun = { before: this.#before, sizeBytes: this.#sizeBytes };
    this.#before = new Map();
    this.#begunSyncs.push(begun);
    return begun;
  }

  /**
   * Makes the writes that preceded this sync durable, including those that an earlier, unfinished
   * sync covers. Writes that happened after it began stay unsynced (B9).
   */
  endSync(begun: BegunSync): void {
    const index = this.#begunSyncs.indexOf(begun);
    if (index < 0) return;
    for (const { before } of this.#begunSyncs.splice(0, index + 1)) {
      for (const sector of before.keys()) this.#lost.delete(sector);
    }
    this.#durableSizeBytes = begun.sizeBytes;
  }

  /**
   * Simulates a failed sync as on Linux (ATC'20). The pages stay cached and are marked clean, so
   * the next sync succeeds without writing them. They reach the device only if they are written
   * again.
   */
  failSync(begun: BegunSync): void {
    const index = this.#begunSyncs.indexOf(begun);
    if (index < 0) return;
    this.#begunSyncs.splice(index, 1);
    for (const [sector, bytes] of begun.before) {
      if (!this.#lost.has(sector)) this.#lost.set(sector, bytes);
    }
  }

  /** Returns the file as it is after a power loss. */
  afterPowerLoss(rng: Rng): MemoryInode {
    const lossPercent = [0, 100, 50, randomBelow(rng, 101)][randomBelow(rng, 4)] as number;
    const survivor = this.copy();
    const kept = new Set<number>();
    const generations = [
      this.#before,
      ...this.#begunSyncs.map(({ before }) => before).toReversed(),
      this.#lost,
    ];
    for (const generation of generations) {
      for (const [sector, bytes] of generation) {
        if (kept.has(sector)) continue;
        if (randomBelow(rng, 100) < lossPercent) survivor.#revert(sector, bytes);
        else kept.add(sector);
      }
    }
    const begunSizes = this.#begunSyncs.map(({ sizeBytes }) => sizeBytes);
    const sizes = [this.#sizeBytes, this.#durableSizeBytes, ...begunSizes];
    const sizeBytes = sizes[randomBelow(rng, sizes.length)] as number;
    survivor.#grow(sizeBytes);
    survivor.#bytes.fill(0, sizeBytes);
    survivor.#sizeBytes = sizeBytes;
    survivor.#durableSizeBytes = sizeBytes;
    return survivor;
  }

  /** Returns a copy in which all bytes are durable. */
  copy(): MemoryInode {
    const copied = new MemoryInode();
    copied.#bytes = this.#bytes.slice();
    copied.#sizeBytes = this.#sizeBytes;
    copied.#durableSizeBytes = this.#sizeBytes;
    return copied;
  }

  /** Saves the old contents of the sectors that are about to change. */
  #remember(from: number, to: number): void {
    const first = Math.floor(Math.min(from, this.#sizeBytes) / sectorBytes);
    for (let sector = first; sector * sectorBytes < to; sector++) {
      if (this.#before.has(sector)) continue;
      const start = sector * sectorBytes;
      this.#before.set(sector, this.#bytes.slice(start, start + sectorBytes));
    }
  }

  #revert(sector: number, bytes: Uint8Array): void {
    const start = sector * sectorBytes;
    this.#grow(start + sectorBytes);
    this.#bytes.fill(0, start, start + sectorBytes);
    this.#bytes.set(bytes, start);
  }

  #grow(sizeBytes: number): void {
    if (sizeBytes <= this.#bytes.length) return;
    const bigger = new Uint8Array(Math.max(sizeBytes, this.#bytes.length * 2));
    bigger.set(this.#bytes);
    this.#bytes = bigger;
  }
}
