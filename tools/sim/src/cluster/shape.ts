import type { Millis } from "@sordini/base";
import { type ControllerConfig, defaultControllerConfig } from "@sordini/controller";
import type { TopicConfig } from "@sordini/metadata";
import { defaultRaftOptions, type RaftOptions } from "@sordini/raft";
import type { Durability, LogConfig, StorageLimits } from "@sordini/storage";
import type { Chance } from "@sordini/toolkit/chance";
import type { NetworkConfig } from "../network/network.ts";
import { drawDirectSyncs, drawIo, drawStorage, drawSync, shortTailBytes } from "./disk-shape.ts";
import { type InstanceFault, instanceFaults } from "./instance-faults.ts";
import { drawMoveShape, moveConfigsOf, type MoveShape } from "./move-shape.ts";
import { drawController, drawRaft } from "./quorum-shape.ts";
import { instantIo, type IoMs, type SyncMs } from "./sim-disk.ts";
import { drawStoreShape, storeConfigsOf, type StoreShape } from "./store-shape.ts";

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

const dayMs = 24 * 3_600_000;
/** Returns true if tombstones can expire within a run. */
export function dropsTombstones({ tombstoneMs }: Shape): boolean {
  return tombstoneMs < dayMs;
}

type NestedKey = "raft" | "controller" | "storage" | "network";

/** Values that replace the drawn ones. Nested settings are merged with those that were drawn. */
export type ShapeOverrides = Partial<Omit<Shape, NestedKey>> & {
  readonly [Key in NestedKey]?: Partial<Shape[Key]>;
};

/** Draws a shape, applies the overrides, and adjusts the values that depend on each other. */
export function drawShape(chance: Chance, overrides: ShapeOverrides = {}): Shape {
  const random = drawValues(chance);
  // These values are drawn last, so that recorded seeds still produce the same earlier values.
  const autoJoin = chance.isHit(0.125);
  const directSyncs = drawDirectSyncs(chance);
  // One seed in six has hosts. The values 0, 6 and 7 were chosen to change the fewest recorded
  // seeds.
  const hosts = [0, 6, 7].includes(chance.between(0, 17)) ? chance.pick([2, 2, 3]) : 0;
  const drawn = {
    ...random,
    hosts,
    checksConnectionsStrictly: chance.isHit(0.4),
    timeoutGraceMs: chance.pick([1, 1, 100]),
    looksLikeKafka3: chance.isHit(0.25),
    scheduleWriters: chance.isHit(1 / 6) ? 2 : 0,
    shareMembers: chance.isHit(1 / 8) ? chance.pick([2, 3]) : 0,
    usesQueueWorkers: chance.isHit(0.35),
    ...drawStoreShape(chance, random.streamsHosts > 0),
    ...overrides,
    raft: { ...random.raft, ...overrides.raft },
    controller: { ...random.controller, autoJoin, ...overrides.controller },
    storage: { ...random.storage, ...directSyncs, ...overrides.storage },
    network: { ...random.network, ...overrides.network },
  };
  return {
    ...withValidReplication(drawn.expiresProducers ? withoutRetryingProducers(drawn) : drawn),
    raft: { ...drawn.raft, electionTimeoutMs: electionTimeoutOf(drawn) },
    // With a larger tail cache, the stragglers would never read from disk.
    straggles: drawn.straggles && drawn.storage.tailBytesMax === shortTailBytes,
  };
}

/** Caps the replication factor and `min.insync.replicas` at what the brokers allow. */
export function withValidReplication(shape: Shape): Shape {
  const replicationFactor = Math.min(shape.replicationFactor, shape.brokers);
  return { ...shape, replicationFactor, minInsync: Math.min(shape.minInsync, replicationFactor) };
}

type DrawnLast =
  | keyof StoreShape
  | "hosts"
  | "checksConnectionsStrictly"
  | "timeoutGraceMs"
  | "looksLikeKafka3"
  | "scheduleWriters"
  | "shareMembers"
  | "usesQueueWorkers";

/** Most values are typical, and each is occasionally extreme. */
function drawValues(chance: Chance): Omit<Shape, DrawnLast> {
  const controllers = chance.pick([1, 3, 3, 3, 3, 5]);
  const brokers = chance.pick([1, 2, 3, 3, 3, 3, 4, 5]);
  const replicationFactor = Math.min(brokers, chance.pick([1, 2, 3, 3, 3]));
  const heartbeatMs = chance.pick([20, 50, 50, 100]);
  const electionMs = heartbeatMs * chance.pick([3, 4, 6]);
  return {
    controllers,
    spareControllers: chance.pick([0, 0, 1, 2]),
    brokers,
    combined: chance.isHit(0.5),
    replicationFactor,
    minInsync: Math.min(replicationFactor, chance.pick([1, 1, 2, 2, 3])),
    partitions: chance.pick([1, 1, 2, 3, 5]),
    durability: chance.isHit(0.9) ? "fsync" : "page-cache",
    raft: drawRaft(chance, { heartbeatMs, electionMs }),
    controller: drawController(chance),
    storage: drawStorage(chance),
    segmentBytes: chance.pick([300, 1_000, 4_000, 1 << 20]),
    indexIntervalBytes: chance.pick([0, 200, 4_096]),
    replicaLagMs: chance.pick([300, 1_000, 1_000, 5_000]),
    produceInFlightBytes: chance.pick([2_000, 1 << 20]),
    network: drawNetwork(chance),
    raftLoss: chance.pick([0, 0, 0.01, 0.1]),
    pushesInFlightMax: chance.pick([1, 2, 16]),
    syncMs: drawSync(chance),
    producers: chance.pick([1, 2, 3]),
    readers: chance.pick([1, 2]),
    sdks: chance.pick([0, 0, 1]),
    thinkMs: chance.pick([20, 80, 150, 300]),
    recordsPerBatchMax: chance.pick([1, 3, 10]),
    retention: drawRetention(chance),
    segmentMs: chance.pick([dayMs, dayMs, 200, 2_000]),
    messageBytesMax: chance.pick([1 << 20, 1 << 20, 150]),
    timestampMsMax: drawTimestampLimits(chance),
    recurs: chance.isHit(0.1),
    idempotent: chance.pick([0, 1, 1, 2]),
    deleters: chance.pick([0, 0, 0, 1]),
    timestampType: chance.pick(["CreateTime", "CreateTime", "CreateTime", "LogAppendTime"]),
    compression: chance.pick(["producer", "producer", "producer", "gzip", "lz4", "uncompressed"]),
    racks: chance.pick([0, 2, 3]),
    groups: chance.pick([0, 0, 1, 1, 2]),
    cleanerBackoffMs: chance.pick([0, 0, 20, 300]),
    straggles: chance.isHit(0.15),
    erratic: chance.isHit(0.2),
    tombstoneMs: chance.pick([dayMs, dayMs, 100, 0, 300]),
    producerEntriesMax: chance.pick([0, 0, 0, 1, 3]),
    kafkaRounds: chance.pick([0, 0, 5, 10]),
    ioMs: drawIo(chance),
    expiresProducers: chance.isHit(0.15),
    transactionalWriters: chance.pick([0, 0, 0, 0, 0, 0, 1, 2]),
    hasSdkWriter: chance.isHit(0.35),
    copier: chance.pick(["none", "kafka", "kafka", "sdk"]),
    transactionTimeoutMs: chance.pick([500, 1_000, 2_000]),
    expiresTransactionalIds: chance.isHit(0.2),
    exhaustsEpochs: chance.isHit(0.25),
    delayedCallFraction: chance.pick([0, 0.03, 0.15]),
    isSecure: chance.isHit(0.3),
    ...drawMoveShape(chance),
    registryWriters: chance.isHit(0.125) ? 3 : 0,
    hasForeignRegistry: chance.isHit(0.3),
    usesSerdes: chance.isHit(0.4),
    hasCopartitionedGroup: chance.between(1, 13) === 13,
    streamsHosts: chance.isHit(1 / 6) ? chance.pick([2, 3]) : 0,
    instanceFaults,
    jobWorkers: 0,
    hasJobOperator: false,
  };
}

/**
 * Removes the clients whose records must never be stored twice. Faults can delay one of their
 * retries for longer than any expiration time that fits into a run.
 */
function withoutRetryingProducers(shape: Shape): Shape {
  const groups = Math.min(shape.groups, 1);
  return { ...shape, idempotent: 0, sdks: 0, recurs: false, usesSerdes: false, groups };
}

/** The number of partitions in runs that test the cost per partition. */
const manyPartitions = 1_000;

/** Returns true if there are too many partitions to check each one after every event. */
export function hasManyPartitions({ partitions }: Shape): boolean {
  return partitions >= manyPartitions;
}

/**
 * Turns a shape into a typical cluster with many partitions and little load. Such runs look for
 * work that grows with the number of partitions, not for safety violations.
 */
export function withManyPartitions(shape: Shape): Shape {
  const size = { controllers: 3, spareControllers: 0, brokers: 3, replicationFactor: 3, hosts: 0 };
  const load = {
    producers: 1,
    readers: 1,
    sdks: 0,
    groups: 0,
    recurs: false,
    idempotent: 0,
    deleters: 0,
    straggles: false,
    kafkaRounds: 0,
    expiresProducers: false,
    transactionalWriters: 0,
    isSecure: false,
    hasStore: false,
    moveIntervalMs: 0,
    shareMembers: 0,
    registryWriters: 0,
    scheduleWriters: 0,
    streamsHosts: 0,
  };
  const cleaning = { cleanerBackoffMs: 0 };
  const logs = { storage: {}, segmentBytes: 1 << 20, segmentMs: dayMs, retention: keepsAll };
  const bytes = {
    indexIntervalBytes: 4_096,
    produceInFlightBytes: 1 << 20,
    messageBytesMax: 1 << 20,
  };
  return {
    ...shape,
    ...size,
    ...load,
    ...cleaning,
    ...logs,
    ...bytes,
    partitions: manyPartitions,
    minInsync: Math.min(2, shape.minInsync),
    thinkMs: 80,
    controller: defaultControllerConfig,
    raft: defaultRaftOptions,
    raftLoss: 0,
    syncMs: { min: 0.1, max: 0.5, spike: 20, spikeProbability: 0.01 },
    ioMs: instantIo,
    network: {
      latencyMs: { min: 0.05, max: 0.3 },
      spikeMs: 5,
      spikeProbability: 0.002,
      abortMs: { min: 200, max: 500 },
    },
    replicaLagMs: 10_000,
    pushesInFlightMax: 16,
  };
}

/**
 * Lengthens the election timeout to cover a vote, which takes two messages and two syncs. With a
 * shorter one no leader is ever elected (Raft paper, section 5.6; seed 10450).
 */
function electionTimeoutOf({
  raft,
  network,
  syncMs,
  ioMs,
}: Shape): RaftOptions["electionTimeoutMs"] {
  const voteMs = 2 * (network.latencyMs.max + syncMs.max + ioMs.max);
  const min = Math.max(raft.electionTimeoutMs.min, voteMs);
  return { min, max: 2 * min };
}

/** Returns the settings that every node has in its server.properties. */
export function staticConfigsOf(shape: Shape): ReadonlyMap<string, string> {
  const { retention, timestampMsMax } = shape;
  return new Map([
    ["num.partitions", `${shape.partitions}`],
    ...replicationConfigsOf(shape),
    ["log.index.interval.bytes", `${shape.indexIntervalBytes}`],
    ["sordini.log.durability", shape.durability],
    ...(shape.hasDefaultRetention
      ? []
      : [["log.retention.ms", `${retention.retentionMs}`] as const]),
    ["log.retention.bytes", `${retention.retentionBytes}`],
    ["log.roll.ms", `${shape.segmentMs}`],
    ["message.max.bytes", `${shape.messageBytesMax}`],
    ...groupConfigsOf(),
    ...transactionConfigsOf(shape),
    ...moveConfigsOf(shape),
    ...storeConfigsOf(shape),
    ["log.message.timestamp.type", shape.timestampType],
    ["compression.type", shape.compression],
    ["log.message.timestamp.before.max.ms", `${timestampMsMax.before}`],
    ["log.message.timestamp.after.max.ms", `${timestampMsMax.after}`],
    ["sordini.log.scrubber.backoff.ms", "2000"],
    ["log.cleaner.backoff.ms", `${shape.cleanerBackoffMs || dayMs}`],
    ["sordini.producer.state.max.entries", `${shape.producerEntriesMax || 1_000_000}`],
    ...(shape.expiresProducers ? shortExpirations : []),
    ...Object.entries(shape.configs ?? {}),
  ]);
}

const shortExpirations = [
  ["producer.id.expiration.ms", `${producerExpirationMs}`],
  ["sordini.producer.id.early.expiration.ms", `${earlyExpirationMs}`],
] as const;

function replicationConfigsOf(shape: Shape): readonly (readonly [string, string])[] {
  if (shape.hasAutomaticFactors === true) return [];
  return [
    ["default.replication.factor", `${shape.replicationFactor}`],
    ["offsets.topic.replication.factor", `${shape.replicationFactor}`],
    ["transaction.state.log.replication.factor", `${shape.replicationFactor}`],
    ["min.insync.replicas", `${shape.minInsync}`],
    ["transaction.state.log.min.isr", `${shape.minInsync}`],
  ];
}

function groupConfigsOf(): readonly (readonly [string, string])[] {
  return [
    ["offsets.topic.num.partitions", "2"],
    ["group.initial.rebalance.delay.ms", "50"],
    ["group.min.session.timeout.ms", "100"],
    ["group.consumer.session.timeout.ms", `${sessionMs}`],
    ["group.consumer.min.session.timeout.ms", `${sessionMs}`],
    ["group.consumer.min.heartbeat.interval.ms", "100"],
    ["offsets.retention.check.interval.ms", "500"],
  ];
}

function transactionConfigsOf(shape: Shape): readonly (readonly [string, string])[] {
  return [
    ["transaction.state.log.num.partitions", "2"],
    ["transaction.abort.timed.out.transaction.cleanup.interval.ms", `${shape.timeoutGraceMs}`],
    ["sordini.transactions.strict.connection.check", `${shape.checksConnectionsStrictly}`],
    ["transactional.id.expiration.ms", `${shape.expiresTransactionalIds ? 400 : dayMs}`],
  ];
}

function drawRetention(chance: Chance): Shape["retention"] {
  return chance.pick([
    keepsAll,
    keepsAll,
    keepsAll,
    { ...keepsAll, retentionBytes: chance.pick([1_000, 10_000]) },
    { ...keepsAll, retentionMs: 1_000 }, // Many records have older timestamps.
  ]);
}

function drawTimestampLimits(chance: Chance): Shape["timestampMsMax"] {
  return chance.pick([
    { before: Number.MAX_SAFE_INTEGER, after: dayMs },
    { before: Number.MAX_SAFE_INTEGER, after: dayMs },
    { before: Number.MAX_SAFE_INTEGER, after: 5_000 },
    { before: 60_000, after: dayMs },
  ]);
}

function drawNetwork(chance: Chance): NetworkConfig {
  return {
    latencyMs: chance.pick([
      { min: 0.05, max: 0.3 },
      { min: 0.05, max: 0.3 },
      { min: 0.05, max: 8 },
      { min: 5, max: 12 },
    ]),
    spikeMs: chance.pick([5, 30, 200]),
    spikeProbability: chance.pick([0, 0.002, 0.02]),
    abortMs: { min: 200, max: chance.pick([500, 3_000]) },
  };
}
