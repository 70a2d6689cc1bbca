import type { Millis } from "@sordini/base";
import type { Chance } from "@sordini/toolkit/chance";

/** The part of a shape that decides whether and how replicas move. */
export interface MoveShape {
  /** The mean time between two commands of the operator, or 0 if no replica ever moves. */
  readonly moveIntervalMs: Millis;
  /** The initial `sordini.reassignment.throttled.rate`. */
  readonly moveBytesPerSecond: number;
  /** The number of empty brokers that the operator may add. */
  readonly spareBrokers: number;
  /** True if `sordini.balancer.mode` starts as `auto`. */
  readonly balancesAutomatically: boolean;
  /** `sordini.balancer.max.concurrent.moves`. */
  readonly balancerMovesMax: number;
  /**
   * True if no setting chooses a replication factor or a minimum ISR. The shape's own values are
   * then 1, which is the least that the checkers can count on.
   */
  readonly hasAutomaticFactors?: boolean;
}

/** A throttle that the logs of a run never reach. */
export const unthrottledBytesPerSecond = 1 << 25;
/** The lowest rate is below what most workloads write, so their moves wait for a higher one. */
export const moveRates = [1_000, 10_000, 10_000, unthrottledBytesPerSecond];

export function hasMoves({ moveIntervalMs }: MoveShape): boolean {
  return moveIntervalMs > 0;
}

export function drawMoveShape(chance: Chance): MoveShape {
  return {
    moveIntervalMs: chance.pick([0, 0, 0, 0, 0, 0, 50, 150, 150, 400]),
    moveBytesPerSecond: chance.pick(moveRates),
    spareBrokers: chance.pick([0, 1, 1, 2]),
    balancesAutomatically: chance.isHit(0.3),
    balancerMovesMax: chance.pick([1, 3, 20]),
  };
}

/** Returns the settings for moves that every node has in its server.properties. */
export function moveConfigsOf(shape: MoveShape): readonly (readonly [string, string])[] {
  if (!hasMoves(shape)) return [];
  return [
    ["sordini.reassignment.throttled.rate", `${shape.moveBytesPerSecond}`],
    ["sordini.balancer.mode", shape.balancesAutomatically ? "auto" : "off"],
    ["sordini.balancer.max.concurrent.moves", `${shape.balancerMovesMax}`],
    // Some faults last longer, so a broker can return while its replicas are being replaced.
    ["sordini.balancer.dead.broker.timeout.ms", "1000"],
  ];
}
