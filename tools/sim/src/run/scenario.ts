import type { Millis } from "@sordini/base";
import { Chance } from "@sordini/toolkit/chance";
import { drawShape } from "../cluster/draw-shape.ts";
import { withManyPartitions } from "../cluster/many-partitions.ts";
import type { Shape } from "../cluster/shape.ts";
import type { Action } from "../faults/fault.ts";
import { drawActions, drawSparseFailovers } from "../faults/index.ts";
import { World } from "../world/world.ts";

/** All decisions that are made before a run. Shrinking simplifies them. */
export interface Scenario {
  readonly seed: number;
  /** The name of the profile that drew the scenario, if one did. */
  readonly profile?: string;
  readonly shape: Shape;
  /** The duration of the fault phase. */
  readonly faultsMs: Millis;
  readonly actions: readonly Action[];
  /** If true, the seed draws disasters, and the usual workloads and checkers do not run. */
  readonly hasDisasters?: boolean;
  /** The name of the only disaster to inject. Only a focus sets it. */
  readonly disaster?: string;
  /** In the profile `restore`, what happens to the store after the faults, or "none". */
  readonly storeAccident?: string;
  /** The invariants for which a slow run fails. A planted bug sets those that it breaks. */
  readonly strictDeadlines?: readonly string[];
}

/** One in this many seeds has a thousand partitions. */
const manyPartitionsEvery = 250;

/** One in this many seeds goes beyond the fault model. */
const disastersEvery = 20;

/** In one of this many disaster seeds, a quorum of three loses committed entries. */
const lostMetadataEvery = 3;

/** Two in this many of the other disaster seeds have an object store. */
const disasterStoreEvery = 7;

/** Returns the scenario of a seed. */
export function drawScenario(seed: number): Scenario {
  const hasDisasters = seed % disastersEvery === disastersEvery - 2;
  return hasDisasters ? drawDisasterScenario(seed) : drawFaultScenario(seed);
}

/** Returns a scenario with unclean elections, double disk faults and rebuilds of the metadata. */
export function drawDisasterScenario(seed: number): Scenario {
  const chance = new Chance(new World({ seed }).stream("shape"));
  const losesMetadata = seed % lostMetadataEvery === 0;
  const shape = drawShape(chance, {
    controllers: losesMetadata ? 3 : 1,
    spareControllers: 0,
    combined: false,
    brokers: 3,
    replicationFactor: 3,
    minInsync: chance.pick([1, 2]),
    partitions: 1,
    durability: "fsync",
    retention: { retentionMs: -1, retentionBytes: -1 },
    deleters: losesMetadata ? 0 : chance.pick([0, 1]),
    moveIntervalMs: 0,
    // Each batch has its own producer, which the leader must remember.
    producerEntriesMax: 0,
    expiresProducers: false,
    hasStore: !losesMetadata && seed % disasterStoreEvery < 2,
  });
  return { seed, shape, faultsMs: 0, actions: [], hasDisasters: true };
}

/** Returns a scenario within the fault model. */
export function drawFaultScenario(seed: number): Scenario {
  const hasManyPartitions = seed % manyPartitionsEvery === manyPartitionsEvery - 1;
  if (hasManyPartitions) return drawManyPartitionsScenario(seed);
  const streams = new World({ seed });
  const chance = new Chance(streams.stream("scenario"));
  const shape = drawShape(new Chance(streams.stream("shape")));
  const faultsMs = chance.pick([1_500, 3_000, 3_000, 8_000]);
  const hasCoordinators = shape.groups > 0 || shape.transactionalWriters > 0;
  const draw = hasCoordinators && chance.isHit(0.2) ? drawSparseFailovers : drawActions;
  const scenario = { seed, shape, faultsMs, actions: draw(chance, faultsMs) };
  return withOpeningDeposition(scenario, new Chance(streams.stream("opening")));
}

/**
 * Starts some runs by deposing a coordinator while the cluster is otherwise healthy. While other
 * faults are active, its successor rarely commits an offset, so the deposed coordinator would have
 * nothing stale to serve.
 */
function withOpeningDeposition(scenario: Scenario, chance: Chance): Scenario {
  const { shape, faultsMs, actions } = scenario;
  const canCommit = shape.replicationFactor > shape.minInsync && shape.controllers >= 3;
  if (shape.groups === 0 || !canCommit || !chance.isHit(0.5)) return scenario;
  const delayMs = shape.controller.disconnectGraceMs + 2_000;
  const opening = { atMs: 500, fault: "coordinator deposed", seed: chance.rng.uint32() };
  const delayed = actions.map((action) => ({ ...action, atMs: action.atMs + delayMs }));
  return { ...scenario, faultsMs: faultsMs + delayMs, actions: [opening, ...delayed] };
}

/** Draws a single fault that changes many replicas, because events are expensive in such runs. */
export function drawManyPartitionsScenario(seed: number): Scenario {
  const streams = new World({ seed });
  const chance = new Chance(streams.stream("crowd"));
  const shape = withManyPartitions(drawShape(new Chance(streams.stream("shape"))));
  const fault = chance.pick(["kill", "clean restart", "reset", "controller cut off"]);
  const actions = [{ atMs: 100, fault, seed: chance.rng.uint32() }];
  return { seed, shape, faultsMs: 1_000, actions };
}
