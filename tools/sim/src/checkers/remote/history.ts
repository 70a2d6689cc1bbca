import { type Millis, type Offset, partitionKey } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import { type LogSources, TransactionalLog } from "../committed-log.ts";
import type { RemoteCopy } from "./bucket.ts";
import { type PlainRecord, plainRecordOf } from "./records.ts";

/** The topics of the workload for the object store. Each has one partition. */
export const storeTopics = {
  /** Only DeleteRecords removes its records. */
  tiered: "store-tiered",
  /** This topic is tiered, and has a short retention by size or by time. */
  expiring: "store-expiring",
  /** Tiering is switched on and off. */
  switched: "store-switched",
  compacted: "store-compacted",
  /** This topic is deleted during the run. */
  temporary: "store-temporary",
} as const;

export const restoredTopic = "store-restored";
export const storeGroup = "store-group";

export function isStoreTopic(name: string): boolean {
  return name.startsWith("store-");
}

/** A record, or an offset of the group, and the true wall time at which it was acknowledged. */
export interface Acknowledgement {
  readonly topic: string;
  readonly offset: Offset;
  readonly atMs: Millis;
}

/** What the partitions have committed, and what the clients were told. */
export class RemoteHistory {
  /** The records of a transaction are added when its commit is acknowledged. */
  readonly records: Acknowledgement[] = [];
  readonly commits: Acknowledgement[] = [];
  readonly sources: LogSources;
  readonly #logs = new Map<string, TransactionalLog<PlainRecord>>();

  constructor(sources: LogSources) {
    this.sources = sources;
  }

  logOf(ref: PartitionRef): TransactionalLog<PlainRecord> {
    const key = partitionKey(ref);
    const log = this.#logs.get(key) ?? new TransactionalLog(() => ref, this.sources, plainRecordOf);
    this.#logs.set(key, log);
    return log;
  }

  /** Returns the records that a copy must have. It may omit a transaction that spans its end. */
  recordsOf(copy: RemoteCopy): PlainRecord[] {
    const { end, omitted = [] } = copy;
    const producerIds = omitted.filter(({ to }) => to === end).map(({ producerId }) => producerId);
    return this.logOf(copy).recordsBelow(end, (producerId) => !producerIds.includes(producerId));
  }

  /** Returns the offset below which records were deleted. `LogStarts` checks each increase. */
  logStartOf(ref: PartitionRef): Offset {
    return this.sources.replication.logStartOf(ref);
  }

  /** Returns the offset after the last record that was acknowledged before this time. */
  acknowledgedEndOf(topic: string, beforeMs = Infinity): Offset {
    const earlier = this.records.filter((each) => each.topic === topic && each.atMs < beforeMs);
    return Math.max(0, ...earlier.map(({ offset }) => offset + 1));
  }
}
