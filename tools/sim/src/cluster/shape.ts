import type { Millis } from "@sordini/base";
import type { ControllerConfig } from "@sordini/controller";
import type { TopicConfig } from "@sordini/metadata";
import type { RaftOptions } from "@sordini/raft";
import type { Durability, LogConfig, StorageLimits } from "@sordini/storage";
import type { NetworkConfig } from "../network/network.ts";
import type { InstanceFault } from "./instance-faults.ts";
import type { MoveShape } from "./move-shape.ts";
import type { IoMs, SyncMs } from "./sim-disk.ts";
import type { StoreShape } from "./store-shape.ts";

/** The session timeout of consumer group members. */
export const sessionMs: Millis = 1_500;

/** `producer.id.expiration.ms` in runs in which producers expire. */
export const producerExpirationMs: Millis = 1_200;
/** `sordini.producer.id.early.expiration.ms` in those runs. */
export const earlyExpirationMs: Millis = 500;
/** The fastest that a faulty clock runs, relative to true time. */
export const clockRateMax = 1.5;

/** The cluster configuration and workload that a seed selects. */
export interface Shape extends MoveShape, StoreShape {
  /** The number of initial voters. */
  readonly controllers: number;
  /** The number of controllers that start as observers and may become voters. */
  readonly spareControllers: number;
  readonly brokers: number;
  /** If true, nodes 1 to n have both roles. Otherwise controller ids start at 101. */
  readonly combined: boolean;
  readonly replicationFactor: number;
  readonly minInsync: number;
  readonly partitions: number;
  readonly durability: Durability;
  readonly raft: RaftOptions;
  readonly controller: ControllerConfig;
  readonly storage: Partial<StorageLimits>;
  readonly segmentBytes: number;
  readonly indexIntervalBytes: number;
  readonly replicaLagMs: Millis;
  readonly produceInFlightBytes: number;
  readonly network: NetworkConfig;
  /** The fraction of Raft messages that are dropped on a healthy connection. */
  readonly raftLoss: number;
  readonly pushesInFlightMax: number;
  readonly syncMs: SyncMs;
  readonly ioMs: IoMs;
  readonly producers: number;
  readonly readers: number;
  /** The number of services that use the SDK, which retries requests. */
  readonly sdks: number;
  /** True if another SDK client uses a topic that is repeatedly deleted and recreated. */
  readonly recurs: boolean;
  /** The number of consumer groups. The second one uses the SDK. */
  readonly groups: number;
  /** The mean pause of a producer between two batches. */
  readonly thinkMs: Millis;
  readonly recordsPerBatchMax: number;
  /** The number of idempotent producers, which retry each batch until it gets a response. */
  readonly idempotent: number;
  readonly retention: Pick<LogConfig, "retentionMs" | "retentionBytes">;
  readonly segmentMs: Millis;
  readonly messageBytesMax: number;
  /** How far a record's timestamp may be behind or ahead of the leader's clock. */
  readonly timestampMsMax: { readonly before: Millis; readonly after: Millis };
  /** The number of administrators that delete records. */
  readonly deleters: number;
  /** True if some readers stop within uncommitted records and resume there later (`Stragglers`). */
  readonly straggles: boolean;
  readonly timestampType: TopicConfig["timestampType"];
  readonly compression: TopicConfig["compression"];
  /** `log.cleaner.backoff.ms`, or 0 if the run has no compacted topic. */
  readonly cleanerBackoffMs: Millis;
  /** `delete.retention.ms` of the compacted topic. */
  readonly tombstoneMs: Millis;
  /** The number of racks for fetching from followers (KIP-392), or 0 to disable it. */
  readonly racks: number;
  /** The number of hosts that the brokers share, or 0 if they report none. */
  readonly hosts: number;
  /** True if clients often send out of order, retry very late and read from any replica. */
  readonly erratic: boolean;
  /** The initial bound of the producer state, which then rises in steps, or 0 for the default. */
  readonly producerEntriesMax: number;
  /** How many times a client of the Kafka listener pipelines a few requests. */
  readonly kafkaRounds: number;
  /** True if idempotent producers expire within the run. */
  readonly expiresProducers: boolean;
  /** The number of services that write in transactions. With 0 the run has no transactions. */
  readonly transactionalWriters: number;
  /** True if the last of those services uses the SDK. The others use Kafka's protocol. */
  readonly hasSdkWriter: boolean;
  /** Which client copies their records to another topic exactly once. */
  readonly copier: "none" | "kafka" | "sdk";
  readonly transactionTimeoutMs: Millis;
  /** How long a transaction may exceed its timeout. */
  readonly timeoutGraceMs: Millis;
  /** `sordini.transactions.strict.connection.check` */
  readonly checksConnectionsStrictly: boolean;
  /** If true, the SDK clients that also work with Kafka see brokers that resemble Kafka 3. */
  readonly looksLikeKafka3: boolean;
  /** True if idle transactional ids expire within the run. */
  readonly expiresTransactionalIds: boolean;
  /** True if the transactional producers start a few epochs before the last one. */
  readonly exhaustsEpochs: boolean;
  /** The fraction of the brokers' verifications and markers that arrive after their retries. */
  readonly delayedCallFraction: number;
  /** The fraction of sends that a writer aborts without awaiting the response. Default: 0.04. */
  readonly abandonedSendFraction?: number;
  /** True if the brokers enforce ACLs, logins and quotas, which an administrator keeps changing. */
  readonly isSecure: boolean;
  /** The number of clients that change the schema registry. With 0 the run does not use it. */
  readonly registryWriters: number;
  /** The number of clients that schedule records for later delivery. */
  readonly scheduleWriters: number;
  /** True if another registry writes to `_schemas` as well. */
  readonly hasForeignRegistry: boolean;
  /** True if a run with the registry also has producers and a consumer with the Avro serde. */
  readonly usesSerdes: boolean;
  /** True if a run with groups has an additional one that uses the copartitioned assignor. */
  readonly hasCopartitionedGroup: boolean;
  /** The number of members of a share group. With 0 the run has no such group. */
  readonly shareMembers: number;
  /** True if those members are workers of the SDK. Otherwise they speak Kafka's protocol. */
  readonly usesQueueWorkers: boolean;
  /** The number of workers whose every start is checked (I104). Only a profile has them. */
  readonly jobWorkers: number;
  /** Whether an operator changes single jobs (I130, I131). Only a profile has one. */
  readonly hasJobOperator: boolean;
  /** The number of machines that run instances of a Streams app. With 0 the run has no app. */
  readonly streamsHosts: number;
  /** The faults that hit those instances. Only a focus leaves out some kinds. */
  readonly instanceFaults: readonly InstanceFault[];
  /** Whether the instances run different versions of the app. Default: in half of the runs. */
  readonly deploysStreams?: boolean;
  /** Whether only the app with timeouts runs. Otherwise a third of the runs have it as well. */
  readonly hasOnlyTimeouts?: boolean;
  /** Broker settings that a test or a profile puts in place of the simulator's. */
  readonly configs?: Readonly<Record<string, string>>;
  /** True if no node sets `log.retention.ms`. */
  readonly hasDefaultRetention?: boolean;
}

/** Returns the rack of the node or reader with this number, or null if the run has no racks. */
export function rackOf({ racks, hosts }: Shape, number: number): string | null {
  // The brokers of one host are in one rack.
  return racks === 0 ? null : `rack-${(hosts === 0 ? number : number % hosts) % racks}`;
}

/** Returns a broker's `sordini.host.id`, or undefined if the run has no hosts. */
export function hostIdOf({ hosts }: Pick<Shape, "hosts">, nodeId: number): string | undefined {
  return hosts === 0 ? undefined : `host-${nodeId % hosts}`;
}

/** The settings of a topic that accepts records however wrong the leader's clock is. */
export const anyTimestampConfigs = {
  "message.timestamp.before.max.ms": `${Number.MAX_SAFE_INTEGER}`,
  "message.timestamp.after.max.ms": `${Number.MAX_SAFE_INTEGER}`,
};

export const keepsAll = { retentionMs: -1, retentionBytes: -1 };

/** Returns true if neither retention nor an administrator deletes records. */
export function keepsRecords({ retention, deleters }: Shape): boolean {
  return retention.retentionMs < 0 && retention.retentionBytes < 0 && deleters === 0;
}

export const dayMs = 24 * 3_600_000;

/** Returns true if tombstones can expire within a run. */
export function dropsTombstones({ tombstoneMs }: Shape): boolean {
  return tombstoneMs < dayMs;
}
