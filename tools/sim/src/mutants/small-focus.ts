import type { ShapeOverrides } from "../cluster/draw-shape.ts";
import { keepsAll } from "../cluster/shape.ts";
import { fastSync, instantIo } from "../cluster/sim-disk.ts";
import type { FaultFocus } from "../run/focus.ts";

/** One controller, three brokers and little load. Heartbeats are rare, because they cost most. */
const smallCluster = {
  controllers: 1,
  combined: false,
  spareControllers: 0,
  raft: { heartbeatMs: 100, restartWaitMs: 0, electionTimeoutMs: { min: 300, max: 600 } },
  controller: { heartbeatIntervalMs: 100, sessionTimeoutMs: 600, disconnectGraceMs: 100 },
  replicaLagMs: 1_000,
  minInsync: 2,
  partitions: 1,
  producers: 1,
  readers: 1,
  thinkMs: 80,
  retention: keepsAll,
} satisfies ShapeOverrides;

/** On slow machines a run completes few operations, and a slow disk does not stand out. */
export const fastMachines = {
  network: { latencyMs: { min: 0.05, max: 0.3 }, spikeMs: 5 },
  syncMs: fastSync,
  ioMs: instantIo,
} satisfies ShapeOverrides;

/** Leaves time for a crash or a message between a write and its sync. */
export const slowSyncs = { min: 2, max: 40, spike: 400, spikeProbability: 0.1 };

/** With these storage limits, a restart finds most recent changes only in the journal. */
export const rareCheckpoints = {
  journalFileCount: 4,
  journalFileBytes: 64 << 10,
  checkpointBytesPerLog: 16 << 10,
  checkpointBytes: 64 << 10,
};

/** Returns a focus in which frequent faults hit one replicated partition. */
export function logFocus(faults: readonly string[], shape: ShapeOverrides = {}): FaultFocus {
  return { shape: merge(smallCluster, shape), faults, intervalMs: 300 };
}

/** Replicas move all the time, while their brokers are killed. */
export const removalFocus = logFocus(["kill"], {
  ...fastMachines,
  controller: { disconnectGraceMs: 10 },
  moveIntervalMs: 50,
  thinkMs: 300,
  partitions: 3,
  brokers: 4,
  minInsync: 1,
});

/** Returns a focus with a compacted topic whose segments are small enough to be cleaned often. */
export function cleanerFocus(faults: readonly string[], shape: ShapeOverrides = {}): FaultFocus {
  const cleaning = { cleanerBackoffMs: 20, tombstoneMs: 100, segmentBytes: 300 };
  return logFocus(faults, { ...fastMachines, ...cleaning, ...shape });
}

/** Returns a focus with three controllers, whose metadata changes during the faults. */
export function quorumFocus(faults: readonly string[], shape: ShapeOverrides = {}): FaultFocus {
  const raft = { heartbeatMs: 20, restartWaitMs: 0, electionTimeoutMs: { min: 80, max: 160 } };
  return {
    shape: merge({ ...smallCluster, controllers: 3, brokers: 1, thinkMs: 300, raft }, shape),
    faults: [...faults, "administration"],
    intervalMs: 150,
  };
}

/** Returns a focus with a consumer group. With `groups: 2`, a second group uses the SDK. */
export function groupFocus(faults: readonly string[], shape: ShapeOverrides = {}): FaultFocus {
  return coordinatorFocus(faults, { groups: 1, partitions: 3, ...shape });
}

/** Returns a focus with two transactional producers that speak Kafka's protocol. */
export function transactionFocus(
  faults: readonly string[],
  shape: ShapeOverrides = {},
): FaultFocus {
  const writers = { transactionalWriters: 2, hasSdkWriter: false, copier: "none" } as const;
  return coordinatorFocus(faults, { ...writers, transactionTimeoutMs: 500, ...shape });
}

/** Returns a focus for a workload with many partitions, whose files would take most of the time. */
export function featureFocus(faults: readonly string[], shape: ShapeOverrides): FaultFocus {
  const bytes = 256 << 10;
  return coordinatorFocus(faults, {
    thinkMs: 300,
    controller: { heartbeatIntervalMs: 200, sessionTimeoutMs: 800 },
    segmentBytes: 4_000,
    segmentMs: 60_000,
    storage: { journalFileBytes: bytes, checkpointBytes: bytes, openFilesMax: 100 },
    ...shape,
  });
}

/** Returns a focus in which the instances of a Streams app come and go. */
export function appFocus(shape: ShapeOverrides = {}): FaultFocus {
  const app = { streamsHosts: 2, deploysStreams: false, delayedCallFraction: 0.15 };
  return featureFocus(["reset"], { ...app, ...shape });
}

function coordinatorFocus(faults: readonly string[], shape: ShapeOverrides): FaultFocus {
  return {
    shape: merge({ ...smallCluster, ...fastMachines, brokers: 1 }, shape),
    faults,
    intervalMs: 700,
  };
}

function merge(base: ShapeOverrides, shape: ShapeOverrides): ShapeOverrides {
  const raft = { ...base.raft, ...shape.raft };
  return { ...base, ...shape, raft, controller: { ...base.controller, ...shape.controller } };
}
