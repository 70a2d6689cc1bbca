import { type Bytes, partitionOfKey } from "@sordini/client";
import type { Header } from "../contracts/plan.ts";
import { copyOf, type StoredRecord } from "../task/stored-records.ts";

export interface NewRecord {
  readonly key: Bytes | null;
  readonly value: Bytes | null;
  readonly timestampMs: number;
  readonly headers?: readonly Header[] | undefined;
  readonly partition?: number | undefined;
}

/** The committed records of a topic. */
export class MemoryTopic {
  readonly name: string;
  readonly #partitions: StoredRecord[][];
  readonly #records: StoredRecord[] = [];

  constructor(name: string, partitionCount: number) {
    this.name = name;
    this.#partitions = Array.from({ length: partitionCount }, () => []);
  }

  get partitionCount(): number {
    return this.#partitions.length;
  }

  /** The records of all partitions, in the order in which they were appended. */
  get records(): readonly StoredRecord[] {
    return this.#records;
  }

  /** Returns the records of one partition. A record's offset is its index. */
  recordsOf(partition: number): readonly StoredRecord[] {
    return this.#partitions[partition] as StoredRecord[];
  }

  /** Appends a record to its key's partition. Records without a key are distributed round robin. */
  append({ key, value, timestampMs, headers = [], partition: given }: NewRecord): void {
    const count = this.partitionCount;
    const partition =
      given ?? (key === null ? this.#records.length % count : partitionOfKey(key, count));
    const log = this.#partitions[partition] as StoredRecord[];
    const content = { key: copyOf(key), value: copyOf(value), timestampMs, headers };
    const record = { topic: this.name, partition, offset: log.length, ...content };
    log.push(record);
    this.#records.push(record);
  }
}
