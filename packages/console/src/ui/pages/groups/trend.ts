import type { LagSummary } from "@sordini/client";
import {
  type GroupProblem,
  hasStoodStill,
  isCaughtUp,
  isLagPartial,
  type LagReading,
  needsAttention,
} from "@sordini/model/group-progress";

export type Trend =
  | { readonly kind: "unknown" | "caughtUp" | "steady" | "stalled" | "stopped" | "fallingBehind" }
  | { readonly kind: "catchingUp"; readonly timeLeftMs: number };

const behindFromMs = 60_000;
const behindFromRecords = 1_000;

/** The number of records decides only if their age is unknown, as it is on Kafka. */
export function isFarBehind({ lag, lagMs }: LagSummary): boolean {
  return lagMs === null ? (lag ?? 0) >= behindFromRecords : lagMs >= behindFromMs;
}

/** What the SDK reports about a group or one of its partitions. */
export interface Progress {
  readonly lagMs: number | null;
  readonly hasNoRecords?: boolean | undefined;
  readonly problems: readonly GroupProblem[];
  /** Whether a member reads the records. Null if that is unknown. */
  readonly isRead: boolean | null;
}

const readingsMin = 3;
const readingsMax = 12;

/**
 * Returns the trend of the lag. The lag of a healthy consumer rises and drops with each commit, so
 * it counts as a trend only if the later readings all lie on one side of the earlier ones.
 */
export function trendOf(readings: readonly LagReading[], progress: Progress): Trend {
  const { lagMs, hasNoRecords = false, problems, isRead } = progress;
  const latestLag = readings.at(-1)?.lag ?? null;
  if (problems.some(({ kind }) => kind === "stalled")) return { kind: "stalled" };
  if (isCaughtUp({ lag: latestLag, hasNoRecords })) {
    const isUncertain = isLagPartial(problems) || problems.some(needsAttention);
    return { kind: isUncertain ? "unknown" : "caughtUp" };
  }
  if (latestLag !== null && isRead === false) return { kind: "stopped" };
  // Without the age of a record, as on Kafka, the SDK cannot find a stall, but the readings can.
  if (isRead === true && lagMs === null && hasStoodStill(readings)) return { kind: "stalled" };
  const known = readings
    .slice(-readingsMax)
    .flatMap(({ timeMs, lag }) => (lag === null ? [] : [{ timeMs, lag }]));
  const [first, last] = [known[0], known.at(-1)];
  if (latestLag === null || !first || !last || known.length < readingsMin)
    return { kind: "unknown" };

  const lags = known.map(({ lag }) => lag);
  const middle = Math.floor(lags.length / 2);
  const [earlier, later] = [lags.slice(0, middle), lags.slice(middle)];
  if (last.lag > first.lag && Math.min(...later) >= Math.max(...earlier))
    return { kind: "fallingBehind" };
  if (last.lag < first.lag && Math.max(...later) <= Math.min(...earlier)) {
    const msPerRecord = (last.timeMs - first.timeMs) / (first.lag - last.lag);
    return { kind: "catchingUp", timeLeftMs: last.lag * msPerRecord };
  }
  return { kind: "steady" };
}
