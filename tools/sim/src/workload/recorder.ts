import type { PartitionRef } from "@sordini/metadata";
import { type Millis, type TopicId, utf8Decode } from "@sordini/base";
import { type HistoryEvent, type RecordName, unknownRecord } from "@sordini/toolkit/history";
import type { World } from "../world/world.ts";

/** Records the history of what clients did and saw. */
export class Recorder {
  readonly events: HistoryEvent[] = [];
  readonly #world: World;
  readonly #partitions = new Map<string, number>();
  readonly #refs: PartitionRef[] = [];
  #names = 0;
  /** The producers whose retries may create duplicates. */
  readonly #repeating = new Set<number>();
  #producers = 0;
  acknowledged = 0;
  read = 0;
  /** The number of operations in flight. All of them must finish eventually (L4). */
  pending = 0;

  constructor(world: World) {
    this.#world = world;
  }

  /**
   * Returns a new producer number. Its records to one partition must keep their order, and must be
   * stored at most once unless `repeats` is set.
   */
  newProducer({ repeats = false } = {}): number {
    const producer = this.#producers++;
    if (repeats) this.#repeating.add(producer);
    return producer;
  }

  /** Returns the number of a partition in the history. A recreated topic gets new numbers. */
  partition(topicId: TopicId, partition: number): number {
    const key = `${topicId}-${partition}`;
    let number = this.#partitions.get(key);
    if (number === undefined) {
      number = this.#partitions.size;
      this.#partitions.set(key, number);
      this.#refs[number] = { topicId, partition };
    }
    return number;
  }

  /** The partitions, indexed by their numbers. */
  get partitions(): readonly PartitionRef[] {
    return this.#refs;
  }

  sent(producer: number): RecordName {
    const name = this.#names++;
    const once = !this.#repeating.has(producer);
    this.#add({ kind: "sent", atMs: this.#atMs, name, producer, once });
    return name;
  }

  recordAcknowledged(name: RecordName, partition: number, offset: number): void {
    this.acknowledged += 1;
    this.#add({ kind: "acknowledged", atMs: this.#atMs, name, partition, offset });
  }

  /** Records a failure. `definite` means that the record was not appended and never will be. */
  recordFailed(name: RecordName, error: string, definite = false): void {
    this.#add({ kind: "failed", atMs: this.#atMs, name, error, definite });
  }

  /** Records that an idempotent producer received a sequence or epoch error. */
  recordRefused(name: RecordName, partition: number, error: string): void {
    this.#add({ kind: "refused", atMs: this.#atMs, name, partition, error });
  }

  recordRead(read: {
    readonly reader: string;
    readonly partition: number;
    readonly offset: number;
    readonly name: RecordName;
  }): void {
    this.read += 1;
    this.#add({ kind: "read", atMs: this.#atMs, ...read });
  }

  /** Records the latest offset that a client received. */
  recordListed(listed: {
    readonly reader: string;
    readonly partition: number;
    readonly offset: number;
  }): void {
    this.#add({ kind: "listed", atMs: this.#atMs, ...listed });
  }

  /** Records that retention may have deleted the records below `offset`. */
  recordExpired(partition: number, offset: number): void {
    this.#add({ kind: "expired", atMs: this.#atMs, partition, offset });
  }

  /** Records that the reader has read everything after the faults. */
  readToEnd(reader: string): void {
    this.#add({ kind: "readToEnd", atMs: this.#atMs, reader });
  }

  get #atMs(): Millis {
    return this.#world.nowMs;
  }

  #add(event: HistoryEvent): void {
    this.events.push(event);
    const { hash } = this.#world;
    hash.add(event.kind);
    if ("name" in event) hash.addNumber(event.name);
    if ("offset" in event) hash.addNumber(event.offset);
  }
}

/** Returns the record name in a value, or `unknownRecord` if no producer wrote such a value. */
export function nameIn(value: unknown): RecordName {
  const text = value instanceof Uint8Array ? utf8Decode(value) : "";
  return /^\d+$/.test(text) ? Number(text) : unknownRecord;
}
