// A failing seed has dozens of faults, of which only a few matter. Delta debugging (Zeller and
// Hildebrandt, "Simplifying and Isolating Failure-Inducing Input") finds a minimal scenario that
// fails in the same way. Removing one action barely affects the others, because each action has its
// own seed and each component has its own random stream.
//
// Shrinking is bounded by runs and simulated events rather than by real time, so that a seed
// shrinks to the same scenario on every machine.

import { withValidReplication } from "../cluster/draw-shape.ts";
import type { Scenario } from "./scenario.ts";

export interface Trial {
  /** True if the candidate failed in the same way as the original scenario. */
  readonly isSame: boolean;
  /** The number of simulated events of the run. */
  readonly events: number;
}

export interface ShrinkOptions {
  readonly attempt: (candidate: Scenario) => Promise<Trial>;
  readonly runsMax: number;
  /** The total number of events. The last run may exceed it. */
  readonly eventsMax: number;
}

export interface Shrunk {
  /** A scenario that fails in the same way as the original. */
  readonly scenario: Scenario;
  readonly runs: number;
  /** False if shrinking stopped at a limit. */
  readonly isMinimal: boolean;
}

/** Returns the smallest scenario found that fails like the given one, which must be failing. */
export async function shrink(scenario: Scenario, options: ShrinkOptions): Promise<Shrunk> {
  const shrinker = new Shrinker(scenario, options);
  let before: Scenario;
  do {
    before = shrinker.scenario;
    await shrinker.dropActions();
    for (const simplify of simplifications) await shrinker.repeat(simplify);
  } while (shrinker.scenario !== before);
  return { scenario: shrinker.scenario, runs: shrinker.runs, isMinimal: !shrinker.isExhausted };
}

class Shrinker {
  scenario: Scenario;
  runs = 0;
  #events = 0;
  /** The candidates that were already tried, as JSON. Runs are deterministic, so once is enough. */
  readonly #tried = new Set<string>();
  /** True once a limit has prevented a candidate from being tried. */
  isExhausted = false;
  readonly #options: ShrinkOptions;

  constructor(scenario: Scenario, options: ShrinkOptions) {
    this.scenario = scenario;
    this.#options = options;
  }

  /** Tries to drop all actions, then ever smaller chunks, until no single action can be dropped. */
  async dropActions(): Promise<void> {
    let size = this.scenario.actions.length;
    while (size >= 1) {
      const isSmaller = await this.#dropChunks(size);
      if (size > 1) size = Math.ceil(size / 2);
      else if (!isSmaller) return;
    }
  }

  /** Applies `simplify` repeatedly, for as long as one of its candidates still fails. */
  async repeat(simplify: Simplify): Promise<void> {
    for (;;) {
      const before = this.scenario;
      for (const candidate of simplify(before)) {
        if (await this.#accepts(candidate)) break;
      }
      if (this.scenario === before) return;
    }
  }

  /** Starts at the end, because actions after the failure are the most likely to be irrelevant. */
  async #dropChunks(size: number): Promise<boolean> {
    let isSmaller = false;
    for (let end = this.scenario.actions.length; end > 0; end -= size) {
      const { actions } = this.scenario;
      const rest = [...actions.slice(0, Math.max(0, end - size)), ...actions.slice(end)];
      isSmaller = (await this.#accepts({ ...this.scenario, actions: rest })) || isSmaller;
    }
    return isSmaller;
  }

  async #accepts(candidate: Scenario): Promise<boolean> {
    const { attempt, runsMax, eventsMax } = this.#options;
    const key = JSON.stringify(candidate);
    if (this.#tried.has(key)) return false;
    this.isExhausted ||= this.runs >= runsMax || this.#events >= eventsMax;
    if (this.isExhausted) return false;
    this.#tried.add(key);
    const { isSame, events } = await attempt(candidate);
    this.runs += 1;
    this.#events += events;
    if (isSame) this.scenario = candidate;
    return isSame;
  }
}

/** Returns simpler variants of a scenario, with the simplest first. */
type Simplify = (scenario: Scenario) => readonly Scenario[];

const simplifications: readonly Simplify[] = [
  shorter,
  without("isSecure"),
  without("looksLikeKafka3"),
  without("hasCopartitionedGroup"),
  without("hasStore"),
  disable("moveIntervalMs"),
  disable("spareBrokers"),
  fewer("shareMembers", 0),
  fewer("registryWriters", 0),
  fewer("scheduleWriters", 0),
  fewer("streamsHosts", 0),
  fewer("sdks", 0),
  fewer("kafkaRounds", 0),
  fewer("transactionalWriters", 0),
  fewer("idempotent", 0),
  fewer("producers", 0),
  fewer("readers", 0),
  fewer("partitions"),
  fewer("recordsPerBatchMax"),
  fewer("brokers"),
  fewer("spareControllers", 0),
  fewer("controllers"),
  fewer("replicationFactor"),
  disable("raftLoss"),
];

function shorter(scenario: Scenario): Scenario[] {
  const { actions, faultsMs } = scenario;
  const lastMs = Math.max(0, ...actions.map(({ atMs }) => atMs));
  return lessThan(faultsMs, Math.ceil(lastMs) + 1).map((less) => ({ ...scenario, faultsMs: less }));
}

function without(
  feature: "isSecure" | "hasStore" | "looksLikeKafka3" | "hasCopartitionedGroup",
): Simplify {
  return (scenario) => {
    const { shape } = scenario;
    return shape[feature] ? [{ ...scenario, shape: { ...shape, [feature]: false } }] : [];
  };
}

type Count =
  | "shareMembers"
  | "registryWriters"
  | "scheduleWriters"
  | "streamsHosts"
  | "sdks"
  | "kafkaRounds"
  | "transactionalWriters"
  | "idempotent"
  | "producers"
  | "readers"
  | "partitions"
  | "recordsPerBatchMax"
  | "brokers"
  | "spareControllers"
  | "controllers"
  | "replicationFactor";

function fewer(key: Count, least = 1): Simplify {
  return (scenario) =>
    lessThan(scenario.shape[key], least).map((count) => {
      const shape = withValidReplication({ ...scenario.shape, [key]: count });
      return { ...scenario, shape };
    });
}

function disable(key: "raftLoss" | "moveIntervalMs" | "spareBrokers"): Simplify {
  return (scenario) =>
    scenario.shape[key] === 0 ? [] : [{ ...scenario, shape: { ...scenario.shape, [key]: 0 } }];
}

/** Returns the minimum and the value halfway to it. */
function lessThan(value: number, least: number): number[] {
  if (value <= least) return [];
  const half = Math.floor((value + least) / 2);
  return half === least ? [least] : [least, half];
}
