import type { Millis } from "@sordini/base";
import { Chance } from "@sordini/toolkit/chance";
import { drawShape, type ShapeOverrides } from "../cluster/draw-shape.ts";
import { keepsAll } from "../cluster/shape.ts";
import { fastSync, instantIo } from "../cluster/sim-disk.ts";
import { diskFaults } from "../faults/disk-faults.ts";
import type { Fault } from "../faults/fault.ts";
import { drawActionsOf } from "../faults/index.ts";
import { networkFaults } from "../faults/network-faults.ts";
import { serverTimeouts } from "../cluster/quorum-shape.ts";
import { ordinaryEvents } from "../faults/ordinary-events.ts";
import { processFaults } from "../faults/process-faults.ts";
import { queueEvents } from "../faults/queue-events.ts";
import { staleDiskFaults } from "../faults/stale-disk-faults.ts";
import { defaultNetwork } from "../network/network.ts";
import { storeAccidents } from "../restores/store-accidents.ts";
import { World } from "../world/world.ts";
import { noOptionalWorkloads } from "./focus.ts";
import { drawScenario, type Scenario } from "./scenario.ts";

/** What a profile selects for one seed. */
interface Ingredients {
  /** Replaces parts of `drawSmallCluster`. The seed draws whatever neither of them fixes. */
  readonly shape: ShapeOverrides;
  /** The names of the faults to inject. */
  readonly faults: readonly string[];
  /** The mean time between two faults. */
  readonly intervalMs: Millis;
  /** The duration of the fault phase. */
  readonly faultsMs: Millis;
}

/** Each profile spends its seeds on one part of the product, in a cluster that is cheap to run. */
const profiles = {
  log: drawLog,
  groups: (chance) =>
    withFailovers(chance, {
      ...chance.pick([
        { groups: 1 },
        { groups: 2, hasCopartitionedGroup: chance.isHit(0.2) },
        { transactionalWriters: 1 },
        { transactionalWriters: 2 },
      ]),
      partitions: 2,
      // The coordinators' markers and tombstones expire within a run.
      configs: { "log.cleaner.delete.retention.ms": "100" },
    }),
  queues: drawQueues,
  workers: drawWorkers,
  jobs: (chance) => withFailovers(chance, jobOperatorShape),
  store: (chance) => withFailovers(chance, { hasStore: true }),
  restore: drawRestore,
  retention: drawRetention,
  streams: drawStreams,
  ordinary: drawOrdinaryDay,
  growth: drawGrowth,
} satisfies Record<string, (chance: Chance) => Ingredients>;

/** Retention and compaction are off, so that nothing excuses a missing or repeated job. */
export const jobOperatorShape = {
  hasJobOperator: true,
  retention: keepsAll,
  cleanerBackoffMs: 0,
  messageBytesMax: 1 << 20,
} satisfies ShapeOverrides;

/** No setting chooses a factor or a minimum, and the operator adds and drains brokers. */
export const growthShape = {
  hasAutomaticFactors: true,
  replicationFactor: 1,
  minInsync: 1,
  spareBrokers: 2,
  moveIntervalMs: 200,
} satisfies ShapeOverrides;

export type ProfileName = keyof typeof profiles;

export const profileNames = Object.keys(profiles) as readonly ProfileName[];

/** Returns the scenario that a seed has in a profile, or its usual scenario without one. */
export function drawProfileScenario(seed: number, profile?: ProfileName): Scenario {
  if (profile === undefined) return drawScenario(seed);
  const streams = new World({ seed });
  const chance = new Chance(streams.stream(`profile ${profile}`));
  const small = drawSmallCluster(chance);
  const { shape: fixed, faults, intervalMs, faultsMs } = profiles[profile](chance);
  const shape = drawShape(new Chance(streams.stream("shape")), { ...small, ...fixed });
  const actions = drawActionsOf(chance, faults, { meanMs: intervalMs, horizonMs: faultsMs });
  const scenario = { seed, profile, shape, faultsMs, actions };
  if (profile !== "restore") return scenario;
  const accident = storeAccidents[seed % (2 * storeAccidents.length)];
  return { ...scenario, storeAccident: accident?.name ?? "none" };
}

/**
 * Draws a cluster in the promise's configuration (docs/concepts.md) with little load. Most events
 * of an idle cluster are heartbeats, so they are rare here, and most quorums have one controller.
 */
function drawSmallCluster(chance: Chance): ShapeOverrides {
  const hasQuorum = chance.isHit(0.15);
  return {
    ...noOptionalWorkloads,
    minInsync: 2,
    controllers: hasQuorum ? 3 : 1,
    combined: hasQuorum,
    spareControllers: 0,
    raftLoss: 0,
    raft: { heartbeatMs: 100, restartWaitMs: 0, electionTimeoutMs: { min: 300, max: 600 } },
    controller: { heartbeatIntervalMs: 200, sessionTimeoutMs: 800 },
    partitions: 1,
    producers: 1,
    readers: 1,
    thinkMs: 300,
    spareBrokers: 1,
  };
}

/** Power failures and bad disks. Two kinds of run are drawn separately, since a mix hides them. */
function drawLog(chance: Chance): Ingredients {
  if (chance.isHit(0.7)) return drawMixedDiskFaults(chance);
  const shape = { idempotent: 1, thinkMs: 40 };
  const timing = { intervalMs: 300, faultsMs: 2_000 };
  if (chance.isHit(0.5)) {
    // A disk may lose records silently only while no other disk is faulty.
    return { ...timing, shape, faults: staleDiskFaults.map(({ name }) => name) };
  }
  // The journal wraps around while slow checkpoints are still running.
  const storage = { journalFileCount: 2, journalFileBytes: 4 << 10 };
  const syncMs = { min: 0.1, max: chance.pick([5, 40]), spike: 400, spikeProbability: 0.1 };
  return { ...timing, shape: { ...shape, storage, syncMs }, faults: ["power loss", "blackout"] };
}

/** Several kinds of faults, while replicas move and records and topics are deleted. */
function drawMixedDiskFaults(chance: Chance): Ingredients {
  return {
    shape: {
      partitions: chance.pick([1, 1, 2]),
      idempotent: 1,
      recurs: chance.isHit(0.2),
      thinkMs: chance.pick([80, 150]),
      deleters: chance.pick([0, 0, 0, 1]),
      cleanerBackoffMs: chance.pick([0, 0, 0, 100]),
      ...(chance.isHit(0.45) && { moveIntervalMs: 300, brokers: 4, spareBrokers: 0 }),
    },
    faults: [
      "power loss",
      ...someOf(chance, 0.3, [...diskFaults, ...staleDiskFaults]),
      ...someOf(chance, 0.2, [...processFaults, ...networkFaults]),
      ...(chance.isHit(0.5) ? ["administration"] : []),
    ],
    intervalMs: chance.pick([100, 200, 400]),
    faultsMs: 2_500,
  };
}

/** Healthy machines with the default timeouts, and only events that need no defence (I100). */
function drawOrdinaryDay(chance: Chance): Ingredients {
  const everyday = [
    "kill",
    "kill all",
    "clean restart",
    "rolling restart",
    "slow links",
    "administration",
  ];
  const workloads: ShapeOverrides[] = [
    { groups: 1 },
    { transactionalWriters: 1 },
    { scheduleWriters: 1 },
    { deleters: 1 },
  ];
  return {
    shape: {
      ...(chance.isHit(0.5) && chance.pick(workloads)),
      brokers: chance.pick([2, 3, 3, 3, 4]),
      replicationFactor: chance.pick([2, 3, 3]),
      minInsync: chance.pick([1, 2]),
      combined: chance.isHit(0.5),
      partitions: chance.pick([1, 3]),
      ...serverTimeouts,
      replicaLagMs: 30_000,
      network: defaultNetwork,
      syncMs: { ...fastSync, spikeProbability: 0.01 },
      ioMs: instantIo,
      segmentBytes: chance.pick([4_000, 1 << 20]),
      cleanerBackoffMs: 300,
      moveIntervalMs: chance.pick([0, 700]),
    },
    faults: [
      chance.pick(ordinaryEvents).name,
      ...someOf(chance, 0.5, ordinaryEvents),
      ...everyday.filter(() => chance.isHit(0.4)),
    ],
    intervalMs: chance.pick([700, 1_500]),
    faultsMs: 10_000,
  };
}

function drawGrowth(chance: Chance): Ingredients {
  return {
    shape: {
      ...growthShape,
      ...chance.pick([{}, {}, { groups: 1 }]),
      brokers: chance.pick([1, 1, 2]),
      combined: false,
      partitions: chance.pick([1, 2]),
      idempotent: 1,
    },
    faults: ["administration", ...someOf(chance, 0.3, [...processFaults, ...networkFaults])],
    intervalMs: chance.pick([300, 700]),
    faultsMs: 3_000,
  };
}

function drawQueues(chance: Chance): Ingredients {
  if (chance.isHit(0.35)) return drawWorkers(chance);
  return withFailovers(chance, chance.isHit(0.7) ? { shareMembers: 2 } : { scheduleWriters: 2 });
}

/** Machines and links are healthy, so only a fault of its own worker lets a job start again. */
function drawWorkers(chance: Chance): Ingredients {
  const bytes = 256 << 10;
  return {
    shape: {
      jobWorkers: chance.between(1, 3),
      brokers: 4,
      producers: 0,
      readers: 0,
      controller: { heartbeatIntervalMs: 500, sessionTimeoutMs: 3_000, disconnectGraceMs: 100 },
      replicaLagMs: 30_000,
      retention: keepsAll,
      messageBytesMax: 1 << 20,
      produceInFlightBytes: 1 << 20,
      delayedCallFraction: 0,
      network: { ...defaultNetwork, latencyMs: { min: 0.05, max: chance.pick([0.3, 8]) } },
      syncMs: { ...fastSync, spikeProbability: 0.01 },
      ioMs: instantIo,
      segmentBytes: 1 << 20,
      segmentMs: 60_000,
      storage: { journalFileBytes: bytes, checkpointBytes: bytes, openFilesMax: 100 },
    },
    faults: [chance.pick(queueEvents).name, ...someOf(chance, 0.5, queueEvents)],
    intervalMs: chance.pick([1_000, 2_500]),
    faultsMs: 8_000,
  };
}

/** Adds faults that are far enough apart for a coordinator to make progress between them. */
function withFailovers(chance: Chance, workload: ShapeOverrides): Ingredients {
  return {
    shape: {
      cleanerBackoffMs: chance.pick([0, 100]),
      moveIntervalMs: chance.pick([0, 0, 0, 400]),
      ...workload,
    },
    faults: [
      "coordinator deposed",
      ...someOf(chance, 0.4, [...processFaults, ...networkFaults]),
      ...someOf(chance, 0.1, [...diskFaults, ...staleDiskFaults]),
    ],
    intervalMs: chance.pick([300, 700]),
    faultsMs: 3_000,
  };
}

/** The app has dozens of partitions, whose replicas and checkpoints would take most of the time. */
function drawStreams(chance: Chance): Ingredients {
  const bytes = 256 << 10;
  return withFailovers(chance, {
    streamsHosts: chance.pick([2, 3]),
    brokers: chance.pick([1, 1, 3]),
    ioMs: instantIo,
    segmentBytes: 4_000,
    segmentMs: 60_000,
    storage: { journalFileBytes: bytes, checkpointBytes: bytes, openFilesMax: 100 },
  });
}

/** These runs have their own clients and faults (retention/), and last for simulated months. */
function drawRetention(chance: Chance): Ingredients {
  return {
    shape: {
      controllers: 1,
      combined: false,
      hasDefaultRetention: true,
      retention: keepsAll,
      hasStore: chance.isHit(0.3),
      uploadDelayMs: 200,
      messageBytesMax: 1 << 20,
      delayedCallFraction: 0,
      network: defaultNetwork,
      syncMs: fastSync,
      ioMs: instantIo,
      segmentMs: 60_000,
      configs: { "offsets.retention.minutes": "5000000", "sordini.backup.interval.ms": "0" },
    },
    faults: [],
    intervalMs: 1_000,
    faultsMs: 0,
  };
}

/** These runs have their own clients (restores/) and several clusters, so machines are fast. */
function drawRestore(chance: Chance): Ingredients {
  const bytes = 256 << 10;
  return {
    shape: {
      hasStore: true,
      storeFaultFraction: chance.pick([0, 0, 0.01, 0.03]),
      objectBytes: 4_000,
      backupRetentionMs: chance.pick([4_000, 60_000]),
      streamsHosts: chance.pick([0, 1]),
      replicationFactor: chance.pick([1, 2, 3, 3]),
      cleanerBackoffMs: 40,
      retention: keepsAll,
      messageBytesMax: 1 << 20,
      produceInFlightBytes: 1 << 20,
      checksConnectionsStrictly: true,
      expiresTransactionalIds: false,
      delayedCallFraction: chance.pick([0, 0.03]),
      network: defaultNetwork,
      syncMs: { ...fastSync, spikeProbability: 0.01 },
      ioMs: instantIo,
      segmentBytes: 1 << 20,
      segmentMs: 60_000,
      storage: { journalFileBytes: bytes, checkpointBytes: bytes, openFilesMax: 100 },
    },
    faults: ["coordinator deposed", ...someOf(chance, 0.5, [...processFaults, ...networkFaults])],
    intervalMs: chance.pick([600, 1_500]),
    faultsMs: 3_000,
  };
}

/**
 * Returns the names of about this fraction of the faults. A few kinds interact more than many do.
 */
function someOf(chance: Chance, fraction: number, faults: readonly Fault[]): string[] {
  return faults.filter(() => chance.isHit(fraction)).map(({ name }) => name);
}
