import type { Millis } from "@sordini/base";
import { Chance } from "../chance.ts";
import { drawShape, type ShapeOverrides } from "../cluster/shape.ts";
import { drawActionsOf } from "../faults/index.ts";
import { World } from "../world/world.ts";
import { drawManyPartitionsScenario, type Scenario } from "./scenario.ts";

/**
 * The ingredients that a rare bug needs. Ordinary seeds combine them only by chance, so a search
 * that fixes them needs far fewer seeds. Use only values that ordinary seeds can draw too.
 */
export type Focus = FaultFocus | typeof manyPartitionsFocus;

interface FaultFocus {
  /** The fixed parts of the shape. Optional workloads are off unless they are listed here. */
  readonly shape: ShapeOverrides;
  /** The names of the only faults to inject. */
  readonly faults: readonly string[];
  /** The mean time between two faults. */
  readonly intervalMs: Millis;
}

const manyPartitionsFocus = "many partitions";

const faultsMs = 3_000;

/** A replicated cluster without the optional workloads, which would only make runs slower. */
const defaults: ShapeOverrides = {
  brokers: 3,
  replicationFactor: 3,
  durability: "fsync",
  sdks: 0,
  recurs: false,
  groups: 0,
  idempotent: 0,
  deleters: 0,
  straggles: false,
  cleanerBackoffMs: 0,
  producerEntriesMax: 0,
  kafkaRounds: 0,
  expiresProducers: false,
  transactionalWriters: 0,
  isSecure: false,
  moveIntervalMs: 0,
  registryWriters: 0,
  usesSerdes: false,
  hasCopartitionedGroup: false,
};

/** Returns a scenario with the ingredients of `focus`. The seed decides everything else. */
export function drawFocusedScenario(seed: number, focus: Focus): Scenario {
  if (focus === manyPartitionsFocus) return drawManyPartitionsScenario(seed);
  const streams = new World({ seed });
  const shape = drawShape(new Chance(streams.stream("shape")), { ...defaults, ...focus.shape });
  const timing = { meanMs: focus.intervalMs, horizonMs: faultsMs };
  const actions = drawActionsOf(new Chance(streams.stream("scenario")), focus.faults, timing);
  return { seed, shape, faultsMs, actions };
}
