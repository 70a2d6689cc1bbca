// This file draws the ratios to Apache Kafka as an SVG bar chart. Bars start at the line for Kafka.
// The scale is logarithmic, so a loss is as long as a win by the same factor.

import { advantageOf, compare, type ComparedSection, describeAdvantage } from "./comparisons.ts";
import { checkPublishable } from "./publishable.ts";
import type { Results } from "./results.ts";

const width = 820;
const margin = 20;
const plotLeft = 250;
const plotRight = width - margin;
const plotTop = 92;
/** The space for a bar's label at each end of the plot. */
const labelWidth = 92;
const barHeight = 13;
const rowHeight = 20;
/** Bars are truncated at this power of two, so that one outlier cannot shrink all other bars. */
const doublingsMax = 3;

// The picture has its own background, so it stays legible if the page and the operating system use
// different themes. Blue and orange remain distinct with the common kinds of color blindness.
const style = `
text { font: 13px system-ui, sans-serif; fill: #0f172a }
.title { font-size: 16px; font-weight: 600 } .strong { font-weight: 600 }
.small { font-size: 12px } .muted { fill: #475569 }
.middle { text-anchor: middle } .end { text-anchor: end }
.background { fill: #f8fafc } .stripe { fill: #e2e8f0 }
.grid { stroke: #cbd5e1 } .baseline { stroke: #0f172a; stroke-width: 1.5 }
.better { fill: #2563eb; stroke: #2563eb } .worse { fill: #ea580c; stroke: #ea580c }
@media (prefers-color-scheme: dark) {
  text { fill: #f1f5f9 } .muted { fill: #b6c2d2 }
  .background { fill: #0f172a } .stripe { fill: #26334d }
  .grid { stroke: #3b4a61 } .baseline { stroke: #f1f5f9 }
  .better { fill: #60a5fa; stroke: #60a5fa } .worse { fill: #fb923c; stroke: #fb923c }
}`;

interface Row {
  readonly label: string;
  /** The factor by which Sordini is better, which is below 1 for a loss. A heading has none. */
  readonly advantage?: number;
}

interface Scale {
  /** The powers of two that have a grid line. */
  readonly ticks: readonly number[];
  readonly xOf: (advantage: number) => number;
}

/** Returns the chart as an SVG document. Throws if `checkPublishable` refuses the results. */
export function chartOf(results: Results): string {
  const problems = checkPublishable(results);
  if (problems.length > 0) throw new Error(`Cannot draw the chart. ${problems.join(" ")}`);
  const rows = compare(results).flatMap(rowsOf);
  const scale = scaleOf(rows.flatMap(({ advantage }) => advantage ?? []));
  const topOf = (index: number): number => plotTop + index * rowHeight;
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
    ...drawAxis(scale, bottom),
    `<path d="M${kafkaX} ${plotTop - 4}V${bottom}" class="baseline"/>`,
    ...rows.flatMap((row, index) => drawRow(row, topOf(index), scale)),
    "</svg>\n",
  ].join("\n");
}

function rowsOf({ title, rows }: ComparedSection): readonly Row[] {
  const bars = rows.flatMap((row) => {
    const ratio = row.sordini?.ratio ?? null;
    return ratio === null ? [] : [{ label: row.label, advantage: advantageOf(row, ratio) }];
  });
  return bars.length === 0 ? [] : [{ label: title }, ...bars];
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
  const title = `Sordini compared with Apache Kafka ${withKafka?.versions.kafka}`;
  const tls = withKafka?.settings.usesTls === true ? ", TLS" : "";
  const subtitle =
    `Three nodes and the client share ${withKafka?.machine.cpus} cores. ` +
    `Three replicas, acks=all${tls}. Medians after a warm-up.`;
  return [
    text(title, { x: margin, y: 32, classes: "title" }),
    text(subtitle, { x: margin, y: 53, classes: "muted" }),
  ];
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

function drawRow({ label, advantage }: Row, top: number, scale: Scale): readonly string[] {
  const at = { x: margin, y: top + rowHeight / 2 + 4 };
  if (advantage !== undefined) return [text(label, at), ...drawBar(advantage, top + 4, scale)];
  const size = `width="${width - margin}" height="${rowHeight}"`;
  return [
    `<rect x="${margin / 2}" y="${top}" ${size} class="stripe"/>`,
    text(label, { ...at, classes: "strong" }),
  ];
}

function drawBar(advantage: number, top: number, { xOf }: Scale): readonly string[] {
  const isBetter = advantage >= 1;
  const direction = isBetter ? 1 : -1;
  const end = xOf(advantage);
  // A bar that the scale truncates ends in a point.
  const isTruncated = Math.abs(Math.log2(advantage)) > doublingsMax;
  const tip = isTruncated ? end + (direction * barHeight) / 2 : end;
  const bottom = top + barHeight - 1;
  const middle = (top + bottom) / 2;
  const outline = `M${xOf(1)} ${top}H${end}L${tip} ${middle}L${end} ${bottom}H${xOf(1)}z`;
  const classes = isBetter ? "better" : "worse";
  const labelClasses = isBetter ? "small" : "small end";
  const label = { x: tip + direction * 6, y: bottom - 2, classes: labelClasses };
  return [`<path d="${outline}" class="${classes}"/>`, text(describeAdvantage(advantage), label)];
}

function text(content: string, at: { x: number; y: number; classes?: string }): string {
  const classes = at.classes === undefined ? "" : ` class="${at.classes}"`;
  const escaped = content.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  return `<text x="${at.x}" y="${at.y}"${classes}>${escaped}</text>`;
}
