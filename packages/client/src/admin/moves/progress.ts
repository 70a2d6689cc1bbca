import type {
  BalancePlan,
  CopyProgress,
  MoveProgress,
  MoveWait,
  PartitionMove,
} from "../../types/move-admin.ts";
import { sumOf } from "../totals.ts";

type Amounts = Omit<CopyProgress, "timeLeftMs">;

/** Adds up the progress of copies. It estimates no time while one is unknown or cannot finish. */
export function copyProgressOf(
  copies: readonly Amounts[],
  waits: readonly MoveWait[],
): CopyProgress {
  const bytesLeft = sumOf(copies.map((copy) => copy.bytesLeft));
  const bytesTotal = sumOf(copies.map((copy) => copy.bytesTotal));
  const bytesPerSecond = copies.reduce((sum, copy) => sum + copy.bytesPerSecond, 0);
  const isBlocked = waits.some(({ reason }) => reason !== "throttle" && reason !== "queued");
  const canEstimate = bytesLeft !== null && bytesPerSecond > 0 && !isBlocked;
  const timeLeftMs = canEstimate ? Math.ceil((1_000 * bytesLeft) / bytesPerSecond) : null;
  return { bytesLeft, bytesTotal, bytesPerSecond, timeLeftMs };
}

/** Returns the progress of running moves, and of those that the controller has yet to start. */
export function progressOf(moves: readonly PartitionMove[], plan?: BalancePlan): MoveProgress {
  const plannedBytes = plan?.bytes ?? 0;
  const planned = { bytesLeft: plannedBytes, bytesTotal: plannedBytes, bytesPerSecond: 0 };
  const waits = moves.flatMap((move) => move.waits);
  // While moves run, an obstacle is not what the work is waiting for.
  const obstacles = moves.length === 0 ? (plan?.obstacles ?? []) : [];
  return {
    ...copyProgressOf([...moves, planned], waits),
    moves,
    plannedCount: plan === undefined ? 0 : plan.moves.length + plan.omittedCount,
    waits: [...new Set([...waits.map(({ message }) => message), ...obstacles])],
  };
}

/** Returns the progress of work that copies nothing. */
export function waitingFor(reason: string): MoveProgress {
  return { ...progressOf([]), waits: [reason] };
}
