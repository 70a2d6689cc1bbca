// What the exam asks of a client, in words that every client has: an adapter turns them into calls
// of its own. Adapters in other languages read the same words as JSON from their standard input.

/** Keys, values and headers are text here; null is Kafka's null. */
export interface SentRecord {
  readonly key: string | null;
  readonly value: string | null;
  readonly headers?: Readonly<Record<string, string>>;
}

export interface ReadRecord extends SentRecord {
  readonly offset: number;
}

export const codecs = ["none", "gzip", "snappy", "lz4", "zstd"] as const;
export type Codec = (typeof codecs)[number];

/** What is asked, and what comes back. */
export interface Questions {
  /**
   * Sends all records, as many at a time as the client likes, and answers once all are
   * acknowledged. With acks "all" the client is idempotent, if it can be.
   */
  readonly produce: {
    readonly asks: {
      readonly topic: string;
      readonly records: readonly SentRecord[];
      readonly codec: Codec;
      readonly acks: 0 | 1 | "all";
    };
    readonly answers: null;
  };
  /** `count` records of one partition from an offset on, or from the first one of a time on. */
  readonly read: {
    readonly asks: {
      readonly topic: string;
      readonly partition: number;
      readonly from: { readonly offset: number } | { readonly timeMs: number };
      readonly count: number;
    };
    readonly answers: readonly ReadRecord[];
  };
  /** Where a partition begins and ends. */
  readonly offsets: {
    readonly asks: { readonly topic: string; readonly partition: number };
    readonly answers: { readonly earliest: number; readonly latest: number };
  };
  readonly createTopic: {
    readonly asks: {
      readonly topic: string;
      readonly partitions: number;
      readonly replicationFactor: number;
    };
    readonly answers: null;
  };
  readonly deleteTopic: { readonly asks: { readonly topic: string }; readonly answers: null };
  /** `partitions` is the new total. */
  readonly addPartitions: {
    readonly asks: { readonly topic: string; readonly partitions: number };
    readonly answers: null;
  };
  readonly countPartitions: {
    readonly asks: { readonly topic: string };
    readonly answers: number;
  };
  /** Those below `offset`. */
  readonly deleteRecords: {
    readonly asks: { readonly topic: string; readonly partition: number; readonly offset: number };
    readonly answers: null;
  };
  readonly setConfig: {
    readonly asks: { readonly topic: string; readonly name: string; readonly value: string };
    readonly answers: null;
  };
  readonly getConfig: {
    readonly asks: { readonly topic: string; readonly name: string };
    readonly answers: string;
  };
  /**
   * Becomes a member of a group, and reads for it until the adapter closes: from the first record
   * on where the group has not said how far it is. What was read is committed. Once an adapter.
   */
  readonly join: {
    readonly asks: {
      readonly group: string;
      readonly topic: string;
      readonly protocol: GroupProtocol;
      /** A name under which it may come back before it is missed (KIP-345). */
      readonly instance: string | null;
    };
    readonly answers: null;
  };
  /** The partitions that the member has now, and the values that it has read since it joined. */
  readonly progress: {
    readonly asks: object;
    readonly answers: {
      readonly partitions: readonly number[];
      readonly values: readonly string[];
    };
  };
  /**
   * Joins a group with automatic commits turned off, waits for a record, commits `offset` of
   * partition 0, and leaves.
   */
  readonly commit: {
    readonly asks: { readonly group: string; readonly topic: string; readonly offset: number };
    readonly answers: null;
  };
  /** Records of partition 0 after the group's committed offset. */
  readonly lag: {
    readonly asks: { readonly group: string; readonly topic: string };
    readonly answers: number;
  };
  /** The ids of the brokers. */
  readonly listBrokers: { readonly asks: object; readonly answers: readonly number[] };
}

/**
 * Who assigns: a member of the group, to all that have stopped for it; a member, while the others
 * read on (KIP-429); the group's coordinator (KIP-848).
 */
export type GroupProtocol = "classic" | "cooperative" | "consumer";

/** How soon a member of a classic group counts as dead: the least that brokers allow. */
export const sessionTimeoutMs = 6_000;
export const heartbeatIntervalMs = 1_000;

export type Verb = keyof Questions;

/** A client at work. A verb that it lacks is one that the library has no call for. */
export type Adapter = {
  readonly [V in Verb]?: (asked: Questions[V]["asks"]) => Promise<Questions[V]["answers"]>;
} & {
  /** A member leaves its group. */
  close(): Promise<void>;
  /** It ends without a word, as a process does that crashes. */
  kill?(): void;
};

/** How a client chooses the partition of a key. */
export type Partitioner = "murmur2" | "crc32" | "fnv1a";

/** One client library, or one program. */
export interface ClientUnderTest {
  readonly name: string;
  readonly partitioner: Partitioner;
  /** Whether the library has an idempotent producer. Without one, a retry may store a duplicate. */
  readonly isIdempotent: boolean;
  /** Installs what it needs. Rejects with a MissingRuntimeError where that cannot be. */
  prepare(): Promise<Prepared>;
}

export interface Prepared {
  readonly version: string;
  open(bootstrap: string): Promise<Adapter>;
  /** In a process of its own, where `open` gives none. */
  openApart?(bootstrap: string): Promise<Adapter>;
}

/** The library has no way to do this: nothing that a broker could be blamed for. */
export class UnsupportedError extends Error {
  override readonly name = "UnsupportedError";
}

/** Its client is skipped, and the report says so. */
export class MissingRuntimeError extends Error {
  override readonly name = "MissingRuntimeError";
}
