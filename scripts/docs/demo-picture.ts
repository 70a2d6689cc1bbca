// `npm run task docs:picture`: runs the demo and draws what it printed as docs/images/demo.svg.

import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { root } from "./pages.ts";

/** The size of one character, in pixels. */
const cell = { width: 7.9, height: 18 };
const margin = 20;

const printed = execFileSync("npm", ["run", "--silent", "demo"], { cwd: root, encoding: "utf8" });
const lines = ["$ npm run demo", ...stripVTControlCharacters(printed).trimEnd().split("\n")];
const width = Math.ceil(Math.max(...lines.map(({ length }) => length)) * cell.width) + 2 * margin;
const height = lines.length * cell.height + 2 * margin;

writeFileSync(
  join(root, "docs/images/demo.svg"),
  `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" viewBox="0 0 ${width} ${height}">
<style>text { font: 13px ui-monospace, Menlo, Consolas, monospace; white-space: pre }</style>
<rect width="100%" height="100%" rx="10" fill="#0f172a"/>
${lines.map(drawLine).join("\n")}
</svg>
`,
);

function drawLine(line: string, index: number): string {
  const text = line.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  const y = margin + (index + 0.75) * cell.height;
  return `<text x="${margin}" y="${y}" fill="${colorOf(line)}">${text}</text>`;
}

function colorOf(line: string): string {
  if (/kill -9/.test(line)) return "#fca5a5";
  return /^\$|\blost\b/.test(line) ? "#86efac" : "#e2e8f0";
}
