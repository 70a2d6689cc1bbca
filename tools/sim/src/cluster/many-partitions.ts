import { defaultControllerConfig } from "@sordini/controller";
import { defaultRaftOptions } from "@sordini/raft";
import { dayMs, keepsAll, type Shape } from "./shape.ts";
import { instantIo } from "./sim-disk.ts";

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
