// This file draws the ratios to Apache Kafka as an SVG bar chart. Bars start at the line for Kafka.
// The scale is logarithmic, so a loss is as long as a win by the same factor.

import {
  advantageOf,
  type Comparison,
  compare,
  describeAdvantage,
  type Figure,
} from "./comparisons.ts";
import type { Results } from "./results.ts";

const width = 820;
const margin = 20;
const plotLeft = 250;
const plotRight = width - margin;
const plotTop = 122;
/** The space for a bar's label at each end of the plot. */
const labelWidth = 92;
const barHeight = 14;
const barGap = 2;
const rowPadding = 6;
/** Bars are truncated at this power of two, so that one outlier cannot shrink all other bars. */
const doublingsMax = 3;

// The picture has its own background, so it stays legible if the page and the operating system use
// different themes. Blue and orange remain distinct with the common kinds of color blindness.
const style = `
text { font: 13px system-ui, sans-serif; fill: #0f172a }
.title { font-size: 16px; font-weight: 600 } .strong { font-weight: 600 }
.small { font-size: 12px } .muted { fill: #475569 }
.middle { text-anchor: middle } .end { text-anchor: end }
.background { fill: #f8fafc } .stripe { fill: #eef2f7 }
.grid { stroke: #cbd5e1 } .baseline { stroke: #0f172a; stroke-width: 1.5 }
.better { fill: #2563eb; stroke: #2563eb } .worse { fill: #ea580c; stroke: #ea580c }
.neutral { fill: #64748b; stroke: #64748b } .unsynced { fill-opacity: 0.25 }
@media (prefers-color-scheme: dark) {
  text { fill: #f1f5f9 } .muted { fill: #b6c2d2 }
  .background { fill: #0f172a } .stripe { fill: #1a2438 }
  .grid { stroke: #3b4a61 } .baseline { stroke: #f1f5f9 }
  .better { fill: #60a5fa; stroke: #60a5fa } .worse { fill: #fb923c; stroke: #fb923c }
  .neutral { fill: #94a3b8; stroke: #94a3b8 }
}`;

interface Bar {
  /** The factor by which Sordini is better. It is below 1 if Sordini is worse. */
  readonly advantage: number;
  readonly isSynced: boolean;
}

interface Row {
  readonly label: string;
  readonly bars: readonly Bar[];
}

interface Scale {
  /** The powers of two that have a grid line. */
  readonly ticks: readonly number[];
  readonly xOf: (advantage: number) => number;
}

/** Returns the chart as an SVG document, or null if the results have no ratio to Kafka. */
export function chartOf(results: Results): string | null {
  const rows = compare(results)
    .map(rowOf)
    .filter(({ bars }) => bars.length > 0);
  if (rows.length === 0) return null;
  const scale = scaleOf(rows.flatMap(({ bars }) => bars.map(({ advantage }) => advantage)));
  const topOf = (index: number): number =>
    rows.slice(0, index).reduce((top, row) => top + heightOf(row), plotTop);
  const bottom = topOf(rows.length);
  const height = bottom + margin;
  const size = `width="${width}" height="${height}"`;
  const kafkaX = scale.xOf(1);
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" ${size} viewBox="0 0 ${width} ${height}" role="img">`,
    "<title>Sordini compared with Apache Kafka</title>",
    `<style>${style}\n</style>`,
    `<rect ${size} rx="10" class="background"/>`,
    ...drawHeading(results),
    ...rows.flatMap((row, index) => (index % 2 === 0 ? drawStripe(row, topOf(index)) : [])),
    ...drawAxis(scale, bottom),
    ...rows.flatMap((row, index) => drawRow(row, topOf(index), scale)),
    `<path d="M${kafkaX} ${plotTop - 4}V${bottom}" class="baseline"/>`,
    "</svg>\n",
  ].join("\n");
}

function rowOf(comparison: Comparison): Row {
  const barOf = (figure: Figure | null, isSynced: boolean): readonly Bar[] => {
    if (figure === null || figure.ratio === null) return [];
    return [{ advantage: advantageOf(comparison, figure.ratio), isSynced }];
  };
  const bars = [...barOf(comparison.sordini, true), ...barOf(comparison.pageCache, false)];
  return { label: comparison.label, bars };
}

function heightOf({ bars }: Row): number {
  return bars.length * (barHeight + barGap) - barGap + 2 * rowPadding;
}

/** The scale covers all factors, and at least one doubling on each side of Kafka's line. */
function scaleOf(advantages: readonly number[]): Scale {
  const doublings = advantages.map(Math.log2);
  const low = Math.max(-doublingsMax, Math.floor(Math.min(-1, ...doublings)));
  const high = Math.min(doublingsMax, Math.ceil(Math.max(1, ...doublings)));
  const pixelsPerDoubling = (plotRight - plotLeft - 2 * labelWidth) / (high - low);
  return {
    ticks: Array.from({ length: high - low + 1 }, (_, index) => 2 ** (low + index)),
    xOf(advantage) {
      const shown = Math.min(high, Math.max(low, Math.log2(advantage)));
      return Math.round(plotLeft + labelWidth + (shown - low) * pixelsPerDoubling);
    },
  };
}

function drawHeading({ invocations }: Results): readonly string[] {
  const withKafka = invocations.findLast(({ versions }) => versions.kafka !== undefined);
  const releases = new Set(invocations.flatMap(({ versions }) => versions.kafka ?? []));
  const title = `Sordini compared with Apache Kafka ${[...releases].join(" and ")}`;
  const tls = withKafka?.settings.usesTls === true ? ", TLS" : "";
  const subtitle =
    `Three nodes and the client share ${withKafka?.machine.cpus} cores. ` +
    `Three replicas, acks=all${tls}. By default, Kafka does not sync.`;
  const legend = (x: number, classes: string, label: string): readonly string[] => [
    `<rect x="${x}" y="67" width="24" height="12" class="${classes}"/>`,
    text(label, { x: x + 32, y: 77 }),
  ];
  return [
    text(title, { x: margin, y: 32, classes: "title" }),
    text(subtitle, { x: margin, y: 53, classes: "muted" }),
    ...legend(margin, "neutral", "Sordini's default: synced on every replica"),
    ...legend(360, "neutral unsynced", "Sordini with page-cache durability, like Kafka"),
  ];
}

function drawStripe(row: Row, top: number): string {
  const size = `width="${width - margin}" height="${heightOf(row)}"`;
  return `<rect x="${margin / 2}" y="${top}" ${size} class="stripe"/>`;
}

function drawAxis({ ticks, xOf }: Scale, bottom: number): readonly string[] {
  const y = plotTop - 10;
  return ticks.flatMap((tick) => {
    const x = xOf(tick);
    if (tick === 1) return [text("Kafka = 1", { x, y, classes: "small middle strong" })];
    const label = tick > 1 ? `${tick}×` : `1/${1 / tick}`;
    return [
      `<path d="M${x} ${plotTop - 4}V${bottom}" class="grid"/>`,
      text(label, { x, y, classes: "small middle muted" }),
    ];
  });
}

function drawRow(row: Row, top: number, scale: Scale): readonly string[] {
  return [
    text(row.label, { x: margin, y: top + heightOf(row) / 2 + 4 }),
    ...row.bars.flatMap((bar, index) =>
      drawBar(bar, top + rowPadding + index * (barHeight + barGap), scale),
    ),
  ];
}

function drawBar({ advantage, isSynced }: Bar, top: number, { xOf }: Scale): readonly string[] {
  const isBetter = advantage >= 1;
  const direction = isBetter ? 1 : -1;
  const end = xOf(advantage);
  // A bar that the scale truncates ends in a point.
  const isTruncated = Math.abs(Math.log2(advantage)) > doublingsMax;
  const tip = isTruncated ? end + (direction * barHeight) / 2 : end;
  const bottom = top + barHeight - 1;
  const middle = (top + bottom) / 2;
  const outline = `M${xOf(1)} ${top}H${end}L${tip} ${middle}L${end} ${bottom}H${xOf(1)}z`;
  const classes = `${isBetter ? "better" : "worse"}${isSynced ? "" : " unsynced"}`;
  const labelClasses = `small ${isSynced ? "strong" : "muted"}${isBetter ? "" : " end"}`;
  const label = { x: tip + direction * 6, y: bottom - 2, classes: labelClasses };
  return [`<path d="${outline}" class="${classes}"/>`, text(describeAdvantage(advantage), label)];
}

function text(content: string, at: { x: number; y: number; classes?: string }): string {
  const classes = at.classes === undefined ? "" : ` class="${at.classes}"`;
  const escaped = content.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  return `<text x="${at.x}" y="${at.y}"${classes}>${escaped}</text>`;
}
