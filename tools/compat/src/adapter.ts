// The operations that the checks perform with a client. Each client has an adapter that translates
// them into calls of its own API. Adapters in other languages read them as JSON lines on stdin.

import type { SaslMechanism, TransactionResult } from "@sordini/model";

/** A record whose key, value and headers are text. A null key or value is Kafka's null. */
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

/** The request and response type of each operation. */
export interface Operations {
  /**
   * Sends the records and responds once all are acknowledged. The client chooses the batching. With
   * acks "all", the producer is idempotent if the client supports that.
   */
  readonly produce: {
    readonly request: {
      readonly topic: string;
      readonly records: readonly SentRecord[];
      readonly codec: Codec;
      readonly acks: 0 | 1 | "all";
    };
    readonly response: null;
  };
  /** Seeks to an offset or a timestamp in one partition, and reads `count` records. */
  readonly read: {
    readonly request: {
      readonly topic: string;
      readonly partition: number;
      readonly from: { readonly offset: number } | { readonly timeMs: number };
      readonly count: number;
      /** Without it, the client uses its default isolation level. */
      readonly isolation?: "read_committed";
    };
    readonly response: readonly ReadRecord[];
  };
  /** Returns the earliest and latest offset of a partition. */
  readonly offsets: {
    readonly request: { readonly topic: string; readonly partition: number };
    readonly response: { readonly earliest: number; readonly latest: number };
  };
  readonly createTopic: {
    readonly request: {
      readonly topic: string;
      readonly partitions: number;
      readonly replicationFactor: number;
    };
    readonly response: null;
  };
  readonly deleteTopic: { readonly request: { readonly topic: string }; readonly response: null };
  /** `partitions` is the new total. */
  readonly addPartitions: {
    readonly request: { readonly topic: string; readonly partitions: number };
    readonly response: null;
  };
  readonly countPartitions: {
    readonly request: { readonly topic: string };
    readonly response: number;
  };
  /** Deletes the records below `offset`. */
  readonly deleteRecords: {
    readonly request: {
      readonly topic: string;
      readonly partition: number;
      readonly offset: number;
    };
    readonly response: null;
  };
  readonly setConfig: {
    readonly request: { readonly topic: string; readonly name: string; readonly value: string };
    readonly response: null;
  };
  readonly getConfig: {
    readonly request: { readonly topic: string; readonly name: string };
    readonly response: string;
  };
  /**
   * Joins a group and consumes in the background, with automatic commits, until the adapter is
   * closed. Without a committed offset the member starts at the earliest one. An adapter can join
   * only once.
   */
  readonly join: {
    readonly request: {
      readonly group: string;
      readonly topic: string;
      readonly protocol: GroupProtocol;
      /** The `group.instance.id` of a static member (KIP-345). */
      readonly instance: string | null;
    };
    readonly response: null;
  };
  /** Returns the member's current assignment and the values that it has consumed. */
  readonly progress: {
    readonly request: object;
    readonly response: {
      readonly partitions: readonly number[];
      readonly values: readonly string[];
    };
  };
  /**
   * Joins a group with automatic commits turned off, waits for a record, commits `offset` of
   * partition 0, and leaves.
   */
  readonly commit: {
    readonly request: { readonly group: string; readonly topic: string; readonly offset: number };
    readonly response: null;
  };
  /** Returns the group's lag in partition 0. */
  readonly lag: {
    readonly request: { readonly group: string; readonly topic: string };
    readonly response: number;
  };
  /** Begins a transaction. The first call creates the adapter's only transactional producer. */
  readonly beginTransaction: {
    readonly request: { readonly transactionalId: string };
    readonly response: null;
  };
  /** Sends records with a key and a value, and responds once all are acknowledged. */
  readonly sendInTransaction: {
    readonly request: {
      readonly topic: string;
      readonly records: readonly { readonly key: string; readonly value: string }[];
    };
    readonly response: null;
  };
  readonly endTransaction: {
    readonly request: { readonly result: TransactionResult };
    readonly response: null;
  };
  /**
   * Joins a group and consumes the `count` remaining records of `input`, which has one partition.
   * Then it copies them to `topic` and adds the next offset in one transaction, ends that
   * transaction with `result`, and leaves the group.
   */
  readonly transform: {
    readonly request: {
      readonly transactionalId: string;
      readonly group: string;
      readonly input: string;
      readonly count: number;
      readonly topic: string;
      readonly result: TransactionResult;
    };
    readonly response: null;
  };
  /** Returns the broker ids. */
  readonly listBrokers: { readonly request: object; readonly response: readonly number[] };
}

/**
 * The rebalance protocol: eager classic, cooperative classic (KIP-429), or the consumer protocol,
 * in which the coordinator assigns the partitions (KIP-848).
 */
export type GroupProtocol = "classic" | "cooperative" | "consumer";

/** The session timeout of group members. It is the lowest that brokers allow by default. */
export const sessionTimeoutMs = 6_000;
export const heartbeatIntervalMs = 1_000;

export type OperationName = keyof Operations;

/** A connected client. Checks that need an omitted operation are reported as not tested. */
export type Adapter = {
  readonly [V in OperationName]?: (
    request: Operations[V]["request"],
  ) => Promise<Operations[V]["response"]>;
} & {
  /** Leaves the group, if any, and disconnects. */
  close(): Promise<void>;
  /** Kills the client's process, so that it does not leave its group. */
  kill?(): void;
};

/** The hash function with which a client maps keys to partitions. */
export type Partitioner = "murmur2" | "crc32" | "fnv1a";

/** A client library or command-line client. */
export interface ClientUnderTest {
  readonly name: string;
  readonly partitioner: Partitioner;
  /** Whether the library has an idempotent producer. Without one, a retry may store a duplicate. */
  readonly isIdempotent: boolean;
  /** Installs the client. Rejects with a MissingRuntimeError if its runtime is not installed. */
  prepare(): Promise<PreparedClient>;
}

export interface PreparedClient {
  readonly version: string;
  /** Whether the client renews its SASL login on an open connection (KIP-368). */
  readonly canReauthenticate: boolean;
  /** Without `security`, the client connects in plaintext. */
  open(bootstrap: string, security?: Security): Promise<Adapter>;
  /** Opens the client in a child process. It is defined only if `open` runs in this process. */
  openInSubprocess?(bootstrap: string): Promise<Adapter>;
}

/** How a client connects over TLS. Each adapter translates this into its client's own settings. */
export interface Security {
  /** The CA's certificate in PEM format. */
  readonly caFile: string;
  /** The same certificate, for Java. */
  readonly trustStore: JavaStore;
  /** The client's certificate for mutual TLS. */
  readonly certificate?: ClientCertificate;
  readonly sasl?: PasswordLogin | TokenLogin;
}

export interface JavaStore {
  readonly file: string;
  readonly type: "JKS" | "PKCS12";
  readonly password: string;
}

export interface ClientCertificate {
  readonly certFile: string;
  readonly keyFile: string;
  /** The same certificate and key, for Java. */
  readonly keyStore: JavaStore;
}

export interface PasswordLogin {
  readonly mechanism: Exclude<SaslMechanism, "OAUTHBEARER">;
  readonly username: string;
  readonly password: string;
}

/** A client that can request tokens by itself uses `endpoint`. The others are given `token`. */
export interface TokenLogin {
  readonly mechanism: "OAUTHBEARER";
  readonly token: string;
  readonly endpoint: {
    readonly url: string;
    readonly clientId: string;
    readonly clientSecret: string;
  };
}

/**
 * Reports that the client does not implement a feature. The message names the feature, and appears
 * in docs/compatibility.md after "lacks". Verify it against the client's source or documentation.
 */
export class UnsupportedError extends Error {
  override readonly name = "UnsupportedError";
}

/** Reports that the adapter does not exercise a feature. The message says why. */
export class NotTestedError extends Error {
  override readonly name = "NotTestedError";
}

/** Returns the error for an operation that an adapter omits. */
export function missingOperation(operation: string): NotTestedError {
  return new NotTestedError(`The adapter does not implement ${operation}.`);
}
