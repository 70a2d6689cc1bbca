import type { RaftOptions } from "@sordini/raft";
import type { Chance } from "@sordini/toolkit/chance";
import type { NetworkConfig } from "../network/network.ts";
import { drawDirectSyncs, drawIo, drawStorage, drawSync, shortTailBytes } from "./disk-shape.ts";
import { instanceFaults } from "./instance-faults.ts";
import { drawMoveShape } from "./move-shape.ts";
import { drawController, drawRaft } from "./quorum-shape.ts";
import { dayMs, keepsAll, type Shape } from "./shape.ts";
import { drawStoreShape, type StoreShape } from "./store-shape.ts";

type NestedKey = "raft" | "controller" | "storage" | "network";

/** Values that replace the drawn ones. Nested settings are merged with those that were drawn. */
export type ShapeOverrides = Partial<Omit<Shape, NestedKey>> & {
  readonly [Key in NestedKey]?: Partial<Shape[Key]>;
};

/** Draws a shape, applies the overrides, and adjusts the values that depend on each other. */
export function drawShape(chance: Chance, overrides: ShapeOverrides = {}): Shape {
  const random = drawValues(chance);
  // Draw a new value last, so that the seeds in mutant-seeds.json keep their other values.
  const autoJoin = chance.isHit(0.125);
  const directSyncs = drawDirectSyncs(chance);
  // One seed in six has hosts.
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

/**
 * Lengthens the election timeout to cover a vote, which takes two messages and two syncs. With a
 * shorter one no leader is ever elected (Raft paper, section 5.6).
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
