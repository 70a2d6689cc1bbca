import { element, niceStep, tenth } from "../runner/page/svg.ts";
import type { Series, Verdict } from "./verdict.ts";

const cell = { width: 400, height: 160 };
const plot = { left: 50, top: 32, width: 325, height: 100 };

/** Draws all measures in one SVG image. Each axis starts at 0, and the second half is shaded. */
export function plotsOf({ series, minutes }: Verdict): string {
  const size = { width: 2 * cell.width, height: Math.ceil(series.length / 2) * cell.height };
  const plots = series.map((each, index) => {
    const x = (index % 2) * cell.width + plot.left;
    const y = Math.floor(index / 2) * cell.height + plot.top;
    return element("g", { transform: `translate(${x} ${y})` }, plotOf(each, minutes));
  });
  const attributes = {
    xmlns: "http://www.w3.org/2000/svg",
    viewBox: `0 0 ${size.width} ${size.height}`,
    style: "font: 11px system-ui, sans-serif; fill: #334155",
  };
  const background = element("rect", { ...size, fill: "#fff" });
  return `${element("svg", attributes, [background, ...plots].join("\n"))}\n`;
}

function plotOf({ name, unit, points }: Series, minutes: number): string {
  const { width, height } = plot;
  const shown = points.filter(({ minute }) => minute >= 0 && minute <= minutes);
  const highest = Math.max(0.01, ...shown.map(({ value }) => value));
  const step = niceStep(highest, 4);
  const stepCount = Math.ceil(highest / step);
  const xOf = (minute: number) => (minute / minutes) * width;
  const yOf = (value: number) => height * (1 - value / (step * stepCount));
  const title = unit === "" ? name : `${name} (${unit})`;
  const parts = [
    element("text", { y: -10, "font-size": 13, "font-weight": 600 }, title),
    element("rect", { x: width / 2, width: width / 2, height, fill: "#f1f5f9" }),
  ];
  for (let index = 0; index <= stepCount; index++) {
    const [y, label] = [yOf(index * step), (index * step).toLocaleString("en")];
    parts.push(element("line", { x2: width, y1: y, y2: y, stroke: "#cbd5e1" }));
    parts.push(element("text", { x: -6, y: y + 4, "text-anchor": "end" }, label));
  }
  for (const minute of [0, minutes / 2, minutes]) {
    const position = { x: xOf(minute), y: height + 15, "text-anchor": "middle" };
    parts.push(element("text", position, `${tenth(minute)} min`));
  }
  const line = shown.map(({ minute, value }) => `${tenth(xOf(minute))},${tenth(yOf(value))}`);
  parts.push(element("polyline", { points: line.join(" "), fill: "none", stroke: "#2563eb" }));
  return parts.join("");
}
