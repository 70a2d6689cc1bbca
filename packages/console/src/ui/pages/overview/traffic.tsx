import type { Output } from "../../client/calls.ts";
import { useLastHour } from "../../client/history.ts";
import { Card, Chart, type ChartProps, Notice, QueryView } from "../../components/index.ts";
import { formatByteRate, formatDuration, formatRate } from "../../text/format.ts";

interface ChartDefinition extends Pick<ChartProps, "label" | "format"> {
  /** The series of each line, by the line's label. */
  readonly lines: Readonly<Record<string, string>>;
}

const charts: readonly ChartDefinition[] = [
  { label: "Records", format: formatRate, lines: { In: "recordsIn", Out: "recordsOut" } },
  { label: "Throughput", format: formatByteRate, lines: { In: "bytesIn", Out: "bytesOut" } },
  {
    label: "Latency (p99, slowest broker)",
    format: formatDuration,
    lines: { Produce: "produceP99Ms", Fetch: "fetchP99Ms" },
  },
];

/** Shows the last hour of the cluster's traffic, or of one topic's. */
export function Traffic({ topic }: { topic?: string }) {
  const { query, timesMs, valuesOf } = useLastHour({ of: "traffic", topic });
  // This is normal for a user who has rights only on a team's topics, so it takes just one line.
  if (topic === undefined && query.error?.status === 403) {
    return (
      <p class="muted" title={query.error.message}>
        You lack permission to see the whole cluster's traffic.
      </p>
    );
  }
  if (query.data === undefined) {
    return (
      <Card title="Traffic" flush>
        <QueryView query={query}>{() => null}</QueryView>
      </Card>
    );
  }
  // A topic has no latency, and end offsets reveal only the incoming records.
  const measured = new Set(["recordsIn", ...query.data.series.map(({ name }) => name)]);
  const shown = charts.flatMap(({ lines, ...chart }) => {
    const series = Object.entries(lines)
      .filter(([, name]) => measured.has(name))
      .map(([label, name]) => ({ label, values: valuesOf(name) }));
    return series.length === 0 ? [] : { ...chart, series };
  });
  return (
    <QueryView query={query}>
      {({ series, missing }) => (
        <>
          <MissingBrokers missing={missing} />
          {(topic === undefined || series.length > 0) && (
            <div class="overview-charts">
              {shown.map((chart) => (
                <Card key={chart.label} title={chart.label}>
                  <Chart {...chart} timesMs={timesMs} />
                </Card>
              ))}
            </div>
          )}
        </>
      )}
    </QueryView>
  );
}

function MissingBrokers({ missing }: Pick<Output<"history.read">, "missing">) {
  if (missing.length === 0) return null;
  const names = missing.map(({ nodeId, isUnreachable }) => {
    return `broker ${nodeId} (${isUnreachable ? "no response" : "its console is off"})`;
  });
  return <Notice tone="warning">The charts do not include {names.join(", ")}.</Notice>;
}
