// This file draws groups of labelled bars as SVG. Each group has a linear scale from zero.

export interface BarChart {
  readonly title: string;
  readonly subtitle: string;
  readonly groups: readonly BarGroup[];
}

export interface BarGroup {
  readonly label: string;
  /** A second line under the label. */
  readonly note: string;
  /** The result of `verdictOf`. */
  readonly verdict: string;
  /** Sordini's bar comes first. */
  readonly bars: readonly Bar[];
}

export interface Bar {
  readonly name: string;
  readonly value: number;
  /** The value with its unit. */
  readonly figure: string;
}

const width = 840;
const margin = 20;
const plotTop = 68;
const barLeft = 370;
const barWidthMax = 220;
const lineHeight = 17;
const groupPadding = 8;

// The picture has its own background, so it stays legible if the page and the operating system use
// different themes. Blue and orange remain distinct with the common kinds of color blindness.
const style = `
text { font: 12px system-ui, sans-serif; fill: #0f172a }
.title { font-size: 16px; font-weight: 600 } .strong { font-size: 13px; font-weight: 600 }
.end { text-anchor: end } .muted { fill: #475569 }
.background { fill: #f8fafc } .rule { stroke: #e2e8f0 }
.ours, .better { fill: #2563eb } .theirs { fill: #94a3b8 } .worse { fill: #c2410c }
@media (prefers-color-scheme: dark) {
  text { fill: #f1f5f9 } .muted { fill: #b6c2d2 }
  .background { fill: #0f172a } .rule { stroke: #26334d }
  .ours, .better { fill: #60a5fa } .theirs { fill: #64748b } .worse { fill: #fb923c }
}`;

/** Returns the chart as an SVG document. */
export function drawBarChart({ title, subtitle, groups }: BarChart): string {
  const elements: string[] = [];
  let top = plotTop;
  for (const group of groups) {
    elements.push(...drawGroup(group, top));
    top += heightOf(group);
  }
  const height = top + groupPadding;
  const size = `width="${width}" height="${height}"`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" ${size} viewBox="0 0 ${width} ${height}" role="img">`,
    `<title>${escaped(title)}</title>`,
    `<style>${style}\n</style>`,
    `<rect ${size} rx="10" class="background"/>`,
    text(title, { x: margin, y: 32, classes: "title" }),
    text(subtitle, { x: margin, y: 53, classes: "muted" }),
    ...elements,
    "</svg>\n",
  ].join("\n");
}

function heightOf({ bars }: BarGroup): number {
  return bars.length * lineHeight + 2 * groupPadding;
}

function drawGroup(group: BarGroup, top: number): readonly string[] {
  const { label, note, verdict, bars } = group;
  const middle = top + heightOf(group) / 2;
  const largest = Math.max(...bars.map(({ value }) => value));
  const color = /better|worse/.exec(verdict)?.[0] ?? "muted";
  return [
    `<path d="M${margin} ${top}H${width - margin}" class="rule"/>`,
    text(label, { x: margin, y: middle - 4, classes: "strong" }),
    text(note, { x: margin, y: middle + 13, classes: "muted" }),
    ...bars.flatMap(({ name, value, figure }, index) => {
      const y = top + groupPadding + index * lineHeight + 2;
      const length = Math.max(1, Math.round((value / largest) * barWidthMax));
      const owner = index === 0 ? "ours" : "theirs";
      return [
        text(name, { x: barLeft - 6, y: y + 11, classes: "end muted" }),
        `<rect x="${barLeft}" y="${y}" width="${length}" height="13" class="${owner}"/>`,
        text(figure, { x: barLeft + length + 6, y: y + 11 }),
      ];
    }),
    text(verdict, { x: width - margin, y: middle + 4, classes: `strong end ${color}` }),
  ];
}

function text(content: string, at: { x: number; y: number; classes?: string }): string {
  const classes = at.classes === undefined ? "" : ` class="${at.classes}"`;
  return `<text x="${at.x}" y="${at.y}"${classes}>${escaped(content)}</text>`;
}

function escaped(content: string): string {
  return content.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
}
