import type { Credentials } from "../../cluster/credentials.ts";

/** A record in a form that every client library can send. */
export interface GeneratedRecord {
  readonly key: string;
  readonly value: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** By default, the library's partitioner chooses the partition from the key. */
  readonly partition?: number;
}

/** Where a record was stored. `offset` is -1 if the delivery failed. */
export interface RecordMetadata {
  readonly partition: number;
  readonly offset: number;
}

/** Called once per record. `error` is null if all in-sync replicas acknowledged the record. */
export type OnDelivery = (error: Error | null, metadata: RecordMetadata) => void;

export interface GeneratorOptions {
  readonly bootstrap: string;
  readonly credentials?: Credentials | undefined;
  readonly clientId: string;
  readonly topic: string;
  readonly partitions: number;
  /** Only the SDK's generator supports 1, which also turns idempotence off. Default: "all". */
  readonly acks?: "all" | 1 | undefined;
}

/**
 * A load generator: an idempotent acks=all producer for one topic. This interface lets every client
 * library run under the same load and the same checkers.
 */
export interface Generator {
  /** Resolves once the buffer has space for records. Rejects if no broker is reachable. */
  ready(): Promise<void>;
  /** Enqueues a record without waiting. Returns false, and drops it, if the buffer is full. */
  enqueue(record: GeneratedRecord, onDelivery: OnDelivery): boolean;
  /** Waits until every enqueued record has been acknowledged or has failed. */
  flush(): Promise<void>;
  /** Closes the producer and abandons unacknowledged records. */
  close(): Promise<void>;
}

export type OpenGenerator = (options: GeneratorOptions) => Generator;
