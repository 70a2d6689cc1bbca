/** A record as every client library can send it. */
export interface GeneratedRecord {
  readonly key: string;
  readonly value: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** Default: what the library's own rule makes of the key. */
  readonly partition?: number;
}

/** Where a record was stored; `offset` is -1 for one that failed. */
export interface Place {
  readonly partition: number;
  readonly offset: number;
}

/** Called once a record; `error` is null when it was acknowledged by all in-sync replicas. */
export type OnDelivery = (error: Error | null, place: Place) => void;

export interface GeneratorOptions {
  readonly bootstrap: string;
  readonly clientId: string;
  readonly topic: string;
  readonly partitions: number;
}

/**
 * The producer of some client library, as a run uses it: idempotent, acks=all, one topic. So the
 * same load, and the same judge, serve every library.
 */
export interface Generator {
  /** The exception: an SDK from before idempotent producers, whose retries may be stored twice. */
  readonly mayDuplicate?: boolean;
  /** Resolves once there is space for records. Rejects while no broker answers. */
  ready(): Promise<void>;
  /** Never waits. False: there is no space, and nothing was taken. */
  enqueue(record: GeneratedRecord, onDelivery: OnDelivery): boolean;
  /** Resolves once everything taken is acknowledged or failed. */
  flush(): Promise<void>;
  /** Gives up what is not acknowledged. */
  close(): Promise<void>;
}

export type OpenGenerator = (options: GeneratorOptions) => Generator;
