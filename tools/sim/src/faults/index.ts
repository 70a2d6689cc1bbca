import { assert, type Millis } from "@sordini/base";
import { Chance } from "@sordini/toolkit/chance";
import { clusteredRot, misdirectedWrite } from "./bit-rot.ts";
import { diskFaults } from "./disk-faults.ts";
import type { Action, Fault } from "./fault.ts";
import { leaderFaults } from "./leader-faults.ts";
import { metadataRollback } from "./metadata-rollback.ts";
import type { Nemesis } from "./nemesis.ts";
import { lateMarkers, networkFaults } from "./network-faults.ts";
import { ordinaryEvents } from "./ordinary-events.ts";
import { otherFaults } from "./other-faults.ts";
import { overloadFaults } from "./overload-faults.ts";
import { processFaults } from "./process-faults.ts";
import { queueEvents } from "./queue-events.ts";
import { quorumFaults } from "./quorum-faults.ts";
import { staleDiskFaults } from "./stale-disk-faults.ts";
import { forgeryFaults } from "./forgery-faults.ts";
import { degradedMachine } from "./degradation-faults.ts";

export const faults: readonly Fault[] = [
  ...processFaults,
  ...leaderFaults,
  ...networkFaults,
  ...diskFaults,
  ...staleDiskFaults,
  ...otherFaults,
  ...overloadFaults,
  ...quorumFaults,
  metadataRollback,
  ...forgeryFaults,
  degradedMachine,
];

/** Everything that an action can name. */
export const knownFaults: readonly Fault[] = [
  ...faults,
  ...ordinaryEvents,
  ...queueEvents,
  clusteredRot,
  misdirectedWrite,
  lateMarkers,
];

/** Runs the fault phase of a scenario. */
export async function injectFaults(
  nemesis: Nemesis,
  scenario: { readonly actions: readonly Action[]; readonly faultsMs: Millis },
): Promise<void> {
  const { cluster } = nemesis;
  const { world } = cluster;
  for (const { atMs, fault: name, seed } of scenario.actions) {
    const fault = knownFaults.find((each) => each.name === name);
    assert(fault !== undefined, `unknown fault "${name}"`);
    nemesis.later(atMs, `fault: ${name}`, () => {
      const description = fault.inject(nemesis, new Chance(seed));
      if (description === null) return;
      cluster.counts.add(`fault: ${name}`);
      world.note(`FAULT ${name}: ${description}`);
    });
  }
  await world.run(world.nowMs + scenario.faultsMs);
}

/** The fraction of all fault kinds that a run uses: either many kinds, or a few more often. */
const kindFractions = [0.2, 0.5, 0.5];

/** Draws a subset of the fault kinds, and a schedule of faults of those kinds. */
export function drawActions(chance: Chance, horizonMs: Millis): Action[] {
  const fraction = chance.pick(kindFractions);
  const kinds = faults.filter(() => chance.isHit(fraction));
  return scatter(chance, kinds, { meanMs: chance.pick([40, 100, 300]), horizonMs });
}

const coordinatorFaults = ["coordinator deposed", "kill", "pause", "clean restart"];

/**
 * Draws faults that move coordinators, far enough apart for groups to commit in between. Under
 * frequent faults almost nothing is committed, so stale offsets could not be detected.
 */
export function drawSparseFailovers(chance: Chance, horizonMs: Millis): Action[] {
  return drawActionsOf(chance, coordinatorFaults, { meanMs: 700, horizonMs });
}

/** Draws a schedule of the named faults. */
export function drawActionsOf(chance: Chance, names: readonly string[], timing: Timing): Action[] {
  const kinds = knownFaults.filter(({ name }) => names.includes(name));
  assert(kinds.length === new Set(names).size, `unknown fault among ${names.join(", ")}`);
  return scatter(chance, kinds, timing);
}

interface Timing {
  /** The mean time between two faults. */
  readonly meanMs: Millis;
  /** The duration of the fault phase. */
  readonly horizonMs: Millis;
}

function scatter(chance: Chance, kinds: readonly Fault[], { meanMs, horizonMs }: Timing): Action[] {
  const actions: Action[] = [];
  if (kinds.length === 0) return actions;
  const tickets = kinds.flatMap(({ name, weight }) => Array.from({ length: weight }, () => name));
  for (let atMs = 0; ;) {
    atMs += chance.within(0, 2 * meanMs);
    if (atMs >= horizonMs) return actions;
    actions.push({ atMs, fault: chance.pick(tickets), seed: chance.rng.uint32() });
  }
}
