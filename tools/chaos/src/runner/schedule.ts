import { Chance } from "@sordini/toolkit/chance";
import type { FaultKind } from "../faults/fault.ts";

/** One fault of an episode, before its victims are chosen. */
export interface PlannedFault {
  readonly kind: FaultKind;
  /** The delay from the start of the episode. */
  readonly afterMs: number;
  readonly holdMs: number;
  /** The seed for choosing the victims. */
  readonly seed: number;
}

/** A set of overlapping faults. The cluster recovers fully before the next episode. */
export interface Episode {
  /** The fault-free time before the episode. */
  readonly calmMs: number;
  readonly faults: readonly PlannedFault[];
}

const calmMs = { min: 1500, max: 4000 } as const;
const briefCalmMs = 1000;
const afterMsMax = 3000;
const faultsMax = 3;
const nodeFaultsMax = 2;

/**
 * Yields an endless schedule of episodes, which depends only on the seed and the fault kinds. Each
 * kind starts an episode once before any kind repeats. Half of the episodes add further faults,
 * because single faults find few bugs.
 */
export function* schedule(seed: number, kinds: readonly FaultKind[]): Generator<Episode, never> {
  const chance = new Chance(seed);
  for (;;) {
    for (const first of shuffled(kinds, chance)) {
      const together = chance.isHit(0.5) ? addOverlapping(first, { kinds, chance }) : [first];
      yield {
        calmMs: chance.between(calmMs.min, calmMs.max),
        faults: together.map((kind, index) => ({
          kind,
          afterMs: index === 0 ? 0 : chance.between(0, afterMsMax),
          holdMs: drawHold(kind, chance),
          seed: chance.between(0, 2 ** 32 - 1),
        })),
      };
    }
  }
}

/** Yields an endless schedule of single faults, with little time between them. */
export function* oneAtATime(seed: number, kinds: readonly FaultKind[]): Generator<Episode, never> {
  const chance = new Chance(seed);
  for (;;) {
    const kind = chance.pick(kinds);
    const [holdMs, faultSeed] = [drawHold(kind, chance), chance.between(0, 2 ** 32 - 1)];
    yield { calmMs: briefCalmMs, faults: [{ kind, afterMs: 0, holdMs, seed: faultSeed }] };
  }
}

interface Choice {
  readonly kinds: readonly FaultKind[];
  readonly chance: Chance;
}

function addOverlapping(first: FaultKind, { kinds, chance }: Choice): FaultKind[] {
  const together = [first];
  const count = chance.between(2, faultsMax);
  for (const kind of shuffled(kinds, chance)) {
    if (together.length < count && combines(together, kind)) together.push(kind);
  }
  return together;
}

/** Returns true if `kind` can be added without targeting a node twice or using up all nodes. */
function combines(together: readonly FaultKind[], kind: FaultKind): boolean {
  if (together.includes(kind)) return false;
  if ([...together, kind].some(({ scope }) => scope === "exclusive")) return false;
  if (kind.scope === "links") return true;
  if (kind.scope === "client") return together.every(({ scope }) => scope !== "client");
  const onNodes = together.filter(({ scope }) => scope === "node" || scope === "cluster");
  if (kind.scope === "cluster") return onNodes.length === 0;
  return onNodes.length < nodeFaultsMax && onNodes.every(({ scope }) => scope === "node");
}

/** Draws a duration log-uniformly, so that short faults are as common as long ones. */
function drawHold({ holdMs: { min, max } }: FaultKind, chance: Chance): number {
  if (min === 0) return max === 0 ? 0 : chance.between(min, max);
  return Math.round(min * (max / min) ** chance.within(0, 1));
}

function shuffled<T>(items: readonly T[], chance: Chance): T[] {
  const rest = [...items];
  return items.map(() => {
    const item = chance.pick(rest);
    rest.splice(rest.indexOf(item), 1);
    return item;
  });
}
