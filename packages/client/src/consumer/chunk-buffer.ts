import { Fifo } from "@sordini/base";
import type { AssignedPartition } from "./assigned-partition.ts";
import type { Chunk } from "./chunk.ts";
import { RoundRobin } from "./round-robin.ts";

/** Holds the fetched chunks of all partitions, and chooses the one to read the next batch from. */
export class ChunkBuffer {
  /** The chunk that `next` has last returned, unless it was discarded. */
  current: Chunk | null = null;
  readonly #chunks = new Map<AssignedPartition, Fifo<Chunk>>();
  readonly #ready = new RoundRobin<AssignedPartition>();

  /** Whether a partition may be waiting for its next batch to be read. */
  get hasWaiting(): boolean {
    return !this.#ready.isEmpty;
  }

  add(chunk: Chunk): void {
    const { partition } = chunk;
    const chunks = this.#chunks.get(partition) ?? new Fifo();
    this.#chunks.set(partition, chunks);
    chunks.push(chunk);
    this.offer(partition);
  }

  /** Queues the partition if it has a chunk that the application would take. */
  offer(partition: AssignedPartition): void {
    if (partition.readAhead.isBusy || partition === this.current?.partition) return;
    if (this.#chunks.has(partition)) this.#ready.add(partition);
  }

  /** Ends the use of `current`. Returns its partition if the chunk was read to its end. */
  settle(): AssignedPartition | null {
    const chunk = this.current;
    if (chunk === null) return null;
    this.current = null;
    const { partition, isRead } = chunk;
    if (isRead) {
      const chunks = this.#chunks.get(partition) as Fifo<Chunk>;
      chunks.shift();
      if (chunks.length === 0) this.#chunks.delete(partition);
      chunk.release();
    }
    this.offer(partition);
    return isRead ? partition : null;
  }

  /** Returns the first chunk of the next partition, or null. Call `settle` before. */
  next(): Chunk | null {
    while (this.current === null) {
      const partition = this.#ready.shift();
      if (partition === undefined) break;
      if (!partition.readAhead.isBusy) this.current = this.#chunks.get(partition)?.first ?? null;
    }
    return this.current;
  }

  /** Drops the partition's chunks. Returns false if it had none. */
  discard(partition: AssignedPartition): boolean {
    if (this.current?.partition === partition) this.current = null;
    for (const chunk of this.#chunks.get(partition) ?? []) chunk.release();
    return this.#chunks.delete(partition);
  }

  clear(): void {
    this.current = null;
    this.#chunks.clear();
  }
}
