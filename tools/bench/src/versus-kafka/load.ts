/** A load that the client in tools/bench/load puts on a new topic. */
export interface Load {
  readonly name: string;
  readonly description: string;
  /**
   * - `bulk` sends records as fast as the brokers acknowledge them.
   * - `waiting` waits for each record's acknowledgement before it sends the next.
   * - `steady` sends `recordsPerS` from each producer while consumers read them.
   * - `catch-up` sends `recordsPerS` while a consumer reads a backlog from the disk.
   * - The other modes belong to the shapes in shapes.ts.
   */
  readonly mode:
    | "bulk"
    | "waiting"
    | "steady"
    | "catch-up"
    | "replay"
    | "replay-wide"
    | "move"
    | "compaction"
    | "lag-exporter"
    | "commits"
    | "connections"
    | "transactions"
    | "large-records"
    | "idle-consumers";
  readonly replicationFactor: number;
  readonly partitions: number;
  readonly recordBytes: number;
  /** The largest batch that the producer builds. */
  readonly batchBytes: number;
  /** With a codec, the records are keyed JSON events. Without one, they are random bytes. */
  readonly codec?: "lz4" | "snappy" | "zstd";
  /** The producers in the modes `waiting` and `steady`, each with its own client. Default: 1. */
  readonly producers?: number;
  /** The consumers in the mode `steady`, each of which reads every record. Default: 1. */
  readonly consumers?: number;
  readonly recordsPerS?: number;
  /** True if the load runs on separate clusters, which are secured as with `--tls`. */
  readonly usesTls?: boolean;
  /** True if only the client uses TLS. That needs no separate clusters, and no second warm-up. */
  readonly usesTlsListener?: boolean;
  /** The limit for the rate of a shape that counts bytes. By default, or with 0, there is none. */
  readonly bytesPerS?: number;
  /** True if syncs and packets are delayed, as cloud.ts describes. */
  readonly isInCloud?: boolean;
  /** The records that are written before the load starts. */
  readonly fillRecords?: number;
  /** True if the runs of a variant share a topic, which saves creating and filling it again. */
  readonly keepsTopic?: boolean;
  readonly topicConfig?: Readonly<Record<string, string>>;
  /** The topic's `segment.bytes`, which shrinks with `fillRecords`. */
  readonly segmentBytes?: number;
  /** What the load counts, such as "commits". A load with a unit runs beside a light producer. */
  readonly unit?: string;
  /** The number of a shape's concurrent clients. */
  readonly clients?: number;
  readonly readsCommitted?: boolean;
}
