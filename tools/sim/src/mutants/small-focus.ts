import { keepsAll, type ShapeOverrides } from "../cluster/shape.ts";
import { fastSync, instantIo } from "../cluster/sim-disk.ts";
import type { Focus } from "../run/focus.ts";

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

/** Returns a focus in which frequent faults hit one replicated partition. */
export function logFocus(faults: readonly string[], shape: ShapeOverrides = {}): Focus {
  return { shape: { ...smallCluster, ...shape }, faults, intervalMs: 300 };
}

/** Returns a focus with a compacted topic whose segments are small enough to be cleaned often. */
export function cleanerFocus(faults: readonly string[], shape: ShapeOverrides = {}): Focus {
  const cleaning = { cleanerBackoffMs: 20, tombstoneMs: 100, segmentBytes: 300 };
  return logFocus(faults, { ...fastMachines, ...cleaning, ...shape });
}

/** Returns a focus with three controllers, whose metadata changes during the faults. */
export function quorumFocus(faults: readonly string[], shape: ShapeOverrides = {}): Focus {
  const raft = { heartbeatMs: 20, restartWaitMs: 0, electionTimeoutMs: { min: 80, max: 160 } };
  return {
    shape: { ...smallCluster, controllers: 3, brokers: 1, thinkMs: 300, raft, ...shape },
    faults: [...faults, "administration"],
    intervalMs: 150,
  };
}

/** Returns a focus with a consumer group. With `groups: 2`, a second group uses the SDK. */
export function groupFocus(faults: readonly string[], shape: ShapeOverrides = {}): Focus {
  return coordinatorFocus(faults, { groups: 1, partitions: 3, ...shape });
}

function coordinatorFocus(faults: readonly string[], shape: ShapeOverrides): Focus {
  return {
    shape: { ...smallCluster, ...fastMachines, brokers: 1, ...shape },
    faults,
    intervalMs: 700,
  };
}
