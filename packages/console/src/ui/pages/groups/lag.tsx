import type { GroupState, LagSummary } from "@sordini/client";
import { type GroupProblem, isLagPartial, type LagReading } from "@sordini/model/group-progress";
import { useMemo } from "preact/hooks";
import { useHistory, type useLastHour } from "../../client/history.ts";
import {
  Badge,
  Card,
  Chart,
  type Column,
  numberColumn,
  QueryView,
  Sparkline,
  type Tone,
  Unknown,
} from "../../components/index.ts";
import { formatCompact, formatDuration, formatNumber, unknownValue } from "../../text/format.ts";
import { isFarBehind, type Progress, type Trend, trendOf } from "./trend.ts";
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

type LastHour = ReturnType<typeof useLastHour>;

/** Returns a group's readings of the last hour, in which the latest is its current lag. */
export function readingsOf(
  { timesMs, valuesOf }: LastHour,
  { group, lag }: { group: string; lag: number | null },
): LagReading[] {
  const lags = [...valuesOf(group).slice(0, -1), lag];
  return lags.map((each, index) => ({ timeMs: timesMs[index] ?? 0, lag: each }));
}

/** Shows the last hour of a group's lag. */
export function LagChart(props: { group: string; hour: LastHour; hasNoRecords?: boolean }) {
  const { group, hour, hasNoRecords } = props;
  const label = hasNoRecords ? "Unread offsets" : "Unread records";
  const series = [{ label, values: hour.valuesOf(group) }];
  return (
    <Card title="Lag over time">
      <QueryView query={hour.query}>
        {() => <Chart label="Lag" timesMs={hour.timesMs} series={series} format={formatCompact} />}
      </QueryView>
    </Card>
  );
}

/** The columns for the lag in records, the lag in time, and the trend. */
export function lagColumns<Row extends LagSummary>(
  historyOf: (row: Row) => LagReading[],
  progressOf: (row: Row) => Progress & { readonly isChecked: boolean },
): Column<Row>[] {
  const trendCell = (row: Row) => {
    const readings = historyOf(row);
    const trend = trendOf(readings, progressOf(row));
    if (trend.kind === "unknown") return <TrendBadge trend={trend} />;
    return (
      <div class="groups-trend">
        <Sparkline
          values={readings.map(({ lag }) => lag)}
          timesMs={readings.map(({ timeMs }) => timeMs)}
        />
        <TrendBadge trend={trend} />
      </div>
    );
  };
  const lagCell = (row: Row) => {
    const { problems, isChecked } = progressOf(row);
    return row.lag === null && !isChecked ? <Unknown /> : <Lag lag={row.lag} problems={problems} />;
  };
  return [
    {
      ...numberColumn<Row>("Lag", (row) => row.lag),
      cell: lagCell,
    },
    numberColumn("Time lag", (row) => row.lagMs, {
      format: formatTimeLag,
      width: 112,
      sordiniOnly: true,
      optional: true,
    }),
    { id: "trend", header: "Trend", width: 212, optional: true, cell: trendCell },
  ];
}

/** Shows a lag. A plus means that a partition without a committed offset has more records. */
export function Lag({ lag, problems }: { lag: number | null; problems: readonly GroupProblem[] }) {
  if (!isLagPartial(problems)) return <>{formatNumber(lag)}</>;
  const reason = "A partition has records but no committed offset.";
  return lag === null ? (
    <Unknown reason={reason} />
  ) : (
    <span title={reason}>{formatNumber(lag)}+</span>
  );
}

export function formatTimeLag(lagMs: number | null): string {
  if (lagMs === null) return unknownValue;
  return lagMs < 1000 ? "0 s" : formatDuration(Math.floor(lagMs / 1000) * 1000);
}

const trends = {
  caughtUp: { tone: "success", label: "Caught up" },
  catchingUp: { tone: "info", label: "Catching up" },
  steady: { tone: "neutral", label: "Steady" },
  stalled: { tone: "warning", label: "Stalled" },
  stopped: { tone: "neutral", label: "No consumer" },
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

/** Warns of a group that is far behind, and otherwise shows nothing. */
export function BehindBadge({ lag, lagMs }: LagSummary) {
  if (!isFarBehind({ lag, lagMs })) return null;
  const amount = lagMs === null ? `${formatCompact(lag)} records` : formatTimeLag(lagMs);
  return <Badge tone="warning">{amount} behind</Badge>;
}

/** "Stable" describes only the membership, so it is green only for a group that is doing well. */
export function StateBadge({ state, isWell }: { state: GroupState; isWell: boolean }) {
  // A newer broker may report a state that this page does not know.
  const { tone, label } = states[state] ?? { tone: "neutral", label: state };
  const isStable = tone === "success";
  return (
    <Badge tone={isStable && !isWell ? "neutral" : tone} reassures={isStable}>
      {label}
    </Badge>
  );
}
