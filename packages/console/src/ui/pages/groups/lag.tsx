// The brokers keep no history of the lag, so a trend starts when its page is opened.

import type { GroupState, LagSummary } from "@sordini/client";
import { useMemo } from "preact/hooks";
import { useHistory } from "../../client/history.ts";
import { Badge, type Column, numberColumn, Sparkline, type Tone } from "../../components/index.ts";
import { formatDuration, unknownValue } from "../../text/format.ts";
import { type LagReading, type Trend, trendOf } from "./trend.ts";
import "./groups.css";

const historyLength = 40;

/** Remembers the lag of each row across results, and returns a function that looks it up. */
export function useLagHistory<Row extends LagSummary>(
  rows: readonly Row[],
  keyOf: (row: Row) => string,
): (row: Row) => LagReading[] {
  const lags = useMemo(() => new Map(rows.map((row) => [keyOf(row), row.lag])), [rows]);
  const history = useHistory(lags, historyLength);
  return (row) =>
    history.map(({ timeMs, value }) => ({ timeMs, lag: value.get(keyOf(row)) ?? null }));
}

/** The columns for the lag in records, the lag in time, and the trend. */
export function lagColumns<Row extends LagSummary>(
  historyOf: (row: Row) => LagReading[],
): Column<Row>[] {
  const trendCell = (row: Row) => {
    const readings = historyOf(row);
    const trend = trendOf(readings);
    if (trend.kind === "unknown") return <TrendBadge trend={trend} />;
    return (
      <div class="groups-trend">
        <Sparkline values={readings.map(({ lag }) => lag)} />
        <TrendBadge trend={trend} />
      </div>
    );
  };
  return [
    numberColumn("Lag", (row) => row.lag),
    numberColumn("Time lag", (row) => row.lagMs, {
      format: formatTimeLag,
      width: 112,
      sordiniOnly: true,
      optional: true,
    }),
    { id: "trend", header: "Trend", width: 212, optional: true, cell: trendCell },
  ];
}

export function formatTimeLag(lagMs: number | null): string {
  if (lagMs === null) return unknownValue;
  return lagMs < 1000 ? "0 s" : formatDuration(Math.floor(lagMs / 1000) * 1000);
}

const trends = {
  caughtUp: { tone: "success", label: "Caught up" },
  catchingUp: { tone: "info", label: "Catching up" },
  steady: { tone: "neutral", label: "Steady" },
  fallingBehind: { tone: "warning", label: "Falling behind" },
} as const;

export function TrendBadge({ trend: { kind } }: { trend: Trend }) {
  if (kind === "unknown") return <span class="muted">{unknownValue}</span>;
  return <Badge tone={trends[kind].tone}>{trends[kind].label}</Badge>;
}

const states: Readonly<Record<GroupState, { tone: Tone; label: string }>> = {
  Stable: { tone: "success", label: "Stable" },
  Empty: { tone: "neutral", label: "Empty" },
  PreparingRebalance: { tone: "warning", label: "Rebalancing" },
  CompletingRebalance: { tone: "warning", label: "Rebalancing" },
  Reconciling: { tone: "warning", label: "Reconciling" },
};

export function StateBadge({ state }: { state: GroupState }) {
  // A newer broker may report a state that this page does not know.
  const { tone, label } = states[state] ?? { tone: "neutral", label: state };
  return <Badge tone={tone}>{label}</Badge>;
}
