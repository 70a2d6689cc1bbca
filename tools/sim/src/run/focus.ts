import type { Millis } from "@sordini/base";
import { Chance } from "@sordini/toolkit/chance";
import { drawShape, type ShapeOverrides } from "../cluster/draw-shape.ts";
import { drawActionsOf } from "../faults/index.ts";
import { World } from "../world/world.ts";
import { drawDisasterScenario, drawManyPartitionsScenario, type Scenario } from "./scenario.ts";

/**
 * The ingredients that a rare bug needs. Ordinary seeds combine them only by chance, so a search
 * that fixes them needs far fewer seeds. Prefer values that ordinary seeds can draw too.
 */
export type Focus = FaultFocus | DisasterFocus | typeof manyPartitionsFocus | "disasters";

export interface FaultFocus {
  /** The fixed parts of the shape. Optional workloads are off unless they are listed here. */
  readonly shape: ShapeOverrides;
  /** The names of the only faults to inject. */
  readonly faults: readonly string[];
  /** The mean time between two faults. */
  readonly intervalMs: Millis;
}

type DisasterFocus = Required<Pick<Scenario, "disaster">>;

const manyPartitionsFocus = "many partitions";

const faultsMs = 3_000;

/** A replicated cluster without any optional workload, which would only make runs slower. */
export const noOptionalWorkloads: ShapeOverrides = {
  sdks: 0,
  recurs: false,
  groups: 0,
  idempotent: 0,
  deleters: 0,
  straggles: false,
  kafkaRounds: 0,
  transactionalWriters: 0,
  isSecure: false,
  shareMembers: 0,
  hasStore: false,
  registryWriters: 0,
  scheduleWriters: 0,
  usesSerdes: false,
  hasCopartitionedGroup: false,
  streamsHosts: 0,
  brokers: 3,
  replicationFactor: 3,
  durability: "fsync",
  cleanerBackoffMs: 0,
  producerEntriesMax: 0,
  expiresProducers: false,
  moveIntervalMs: 0,
  hosts: 0,
};

/** Returns a scenario with the ingredients of `focus`. The seed decides everything else. */
export function drawFocusedScenario(seed: number, focus: Focus): Scenario {
  if (focus === "disasters") return drawDisasterScenario(seed);
  if (focus === manyPartitionsFocus) return drawManyPartitionsScenario(seed);
  if ("disaster" in focus) return { ...drawDisasterScenario(seed), ...focus };
  const streams = new World({ seed });
  const overrides = { ...noOptionalWorkloads, ...focus.shape };
  const shape = drawShape(new Chance(streams.stream("shape")), overrides);
  const timing = { meanMs: focus.intervalMs, horizonMs: faultsMs };
  const actions = drawActionsOf(new Chance(streams.stream("scenario")), focus.faults, timing);
  return { seed, shape, faultsMs, actions };
}
