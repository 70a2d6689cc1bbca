import { useEffect, useRef, useState } from "preact/hooks";
import uPlot from "uplot";
import "uplot/dist/uPlot.min.css";
import { formatDuration, formatTime } from "../text/format.ts";
import { isDark } from "../theme.ts";
import "./chart.css";

export interface Series {
  readonly label: string;
  /** One value for each time. Null leaves a gap. */
  readonly values: readonly (number | null)[];
}

export interface ChartProps {
  /** What the chart shows, for screen readers. */
  readonly label: string;
  /** Ascending, in milliseconds since 1970. */
  readonly timesMs: readonly number[];
  /** At most four. */
  readonly series: readonly Series[];
  readonly format: (value: number | null) => string;
}

const height = 180;
/** The approximate width of a character of an axis label, in pixels. */
const characterWidth = 6.5;
const shortestSpanMs = 60_000;
/** Each step is at most twice the previous one, so that a narrow chart still has two labels. */
const timeStepsMs = [5, 10, 20, 30, 60, 120, 180, 300, 600, 900, 1200, 1800, 3600].map(
  (s) => s * 1000,
);

/** Draws values over time. The legend shows the latest ones, or those under the pointer. */
export function Chart(props: ChartProps) {
  const { timesMs, series, format } = props;
  const container = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot | null>(null);
  const [pointedIndex, setPointedIndex] = useState<number | null>(null);
  const data = [timesMs, ...series.map(({ values }) => values)] as uPlot.AlignedData;

  useEffect(() => {
    const element = container.current;
    if (element === null) return;
    const created = new uPlot(optionsOf(props, element, setPointedIndex), data, element);
    const resizes = new ResizeObserver(() =>
      created.setSize({ width: element.clientWidth, height }),
    );
    resizes.observe(element);
    plot.current = created;
    return () => {
      resizes.disconnect();
      created.destroy();
    };
  }, [isDark.value, format, series.map(({ label }) => label).join()]);
  useEffect(() => plot.current?.setData(data), [timesMs, series]);

  const index = pointedIndex ?? timesMs.length - 1;
  return (
    <div class="chart">
      <div class="chart-legend small">
        {series.map(({ label, values }, number) => (
          <span key={label}>
            <span class="chart-swatch" style={{ background: `var(--series-${number + 1})` }} />
            <span class="muted">{label}</span> {format(values[index] ?? null)}
          </span>
        ))}
        {pointedIndex !== null && <span class="muted">{formatTime(timesMs[index])}</span>}
      </div>
      <div ref={container} class="chart-plot" role="img" aria-label={describe(props)} />
    </div>
  );
}

function describe({ label, timesMs, series, format }: ChartProps): string {
  const span = formatDuration((timesMs.at(-1) ?? 0) - (timesMs[0] ?? 0));
  const ranges = series.map(({ label, values }) => {
    const known = values.filter((value) => value !== null);
    if (known.length === 0) return `${label} has no values.`;
    return `${label} was between ${format(Math.min(...known))} and ${format(Math.max(...known))}.`;
  });
  return [`${label} over the last ${span}.`, ...ranges].join(" ");
}

function optionsOf(
  { series, format }: ChartProps,
  element: HTMLElement,
  onPoint: (index: number | null) => void,
): uPlot.Options {
  const axis = {
    stroke: resolveColor(element, "--text-muted"),
    font: `11px ${getComputedStyle(element).fontFamily}`,
    ticks: { show: false },
  };
  const timeAxis: uPlot.Axis = {
    ...axis,
    size: 24,
    gap: 9,
    space: ({ width }) => Math.max(54, width / 8),
    incrs: timeStepsMs,
    grid: { show: false },
    values: (_, times) => formatTimeTicks(times),
  };
  const valueAxis: uPlot.Axis = {
    ...axis,
    size: (_, labels) =>
      12 + characterWidth * Math.max(3, ...(labels ?? []).map(({ length }) => length)),
    space: 36,
    grid: { stroke: resolveColor(element, "--border"), width: 1 },
    values: (_, values) => values.map(format),
  };
  const lines = series.map((_, number): uPlot.Series => {
    const stroke = resolveColor(element, `--series-${number + 1}`);
    const fill = stroke.replace("rgb(", "rgba(").replace(")", ", 0.07)");
    return {
      stroke,
      fill,
      width: 1.5,
      points: { show: false, size: 4, fill: stroke, filter: isolatedPoints },
    };
  });
  return {
    width: element.clientWidth,
    height,
    ms: 1,
    padding: [8, 24, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false, y: false } },
    scales: {
      x: { range: timeRange },
      y: { range: (_, __, max) => [0, max > 0 ? max * 1.15 : 4] },
    },
    axes: [timeAxis, valueAxis],
    series: [{}, ...lines],
    hooks: { setCursor: [({ cursor }) => onPoint(cursor.idx ?? null)] },
  };
}

/** Leaves out the seconds if they are all zero. */
function formatTimeTicks(timesMs: readonly number[]): string[] {
  const hasSeconds = timesMs.some((ms) => ms % 60_000 !== 0);
  return timesMs.map((ms) => (hasSeconds ? formatTime(ms) : formatTime(ms).slice(0, -3)));
}

/** uPlot's own range for a single time would extend into the next day. */
function timeRange({ data: [timesMs] }: uPlot): [number, number] {
  const lastMs = timesMs[timesMs.length - 1] ?? Date.now();
  return [Math.min(timesMs[0] ?? lastMs, lastMs - shortestSpanMs), lastMs];
}

/** Returns the indexes of the values that have a gap on both sides, since no line shows them. */
function isolatedPoints({ data }: uPlot, seriesIndex: number): number[] {
  const values = Array.from<number | null | undefined>(data[seriesIndex] ?? []);
  const isKnown = (index: number) => typeof values[index] === "number";
  return [...values.keys()].filter((i) => isKnown(i) && !isKnown(i - 1) && !isKnown(i + 1));
}

/** Returns a variable's color in the current theme as `rgb(...)`. A canvas knows no variables. */
function resolveColor(element: HTMLElement, variable: string): string {
  element.style.color = `var(${variable})`;
  return getComputedStyle(element).color;
}
