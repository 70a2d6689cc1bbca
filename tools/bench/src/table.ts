import { rounded } from "./latency.ts";
import { isMet, type Row } from "./row.ts";

interface Column {
  readonly title: string;
  readonly of: (row: Row) => string | number | null | undefined;
}

const columns: readonly Column[] = [
  { title: "row", of: ({ name }) => name },
  { title: "MB/s", of: ({ mbPerS }) => mbPerS },
  { title: "records/s", of: ({ recordsPerS }) => recordsPerS },
  { title: "p50 ms", of: ({ p50Ms }) => p50Ms },
  { title: "p99 ms", of: ({ p99Ms }) => p99Ms },
  { title: "brokers CPU s/GB", of: ({ brokerCpuSPerGb }) => brokerCpuSPerGb },
  { title: "client CPU s/GB", of: ({ clientCpuSPerGb }) => clientCpuSPerGb },
  { title: "RSS MB", of: ({ rssMb }) => rssMb },
  { title: "others' cores", of: ({ othersCores }) => othersCores },
];

/** The rows in aligned columns under their titles; "-" where there is no figure. */
export function tableOf(rows: readonly Row[]): string {
  return inColumns([
    columns.map(({ title }) => title),
    ...rows.map((row) => columns.map(({ of }) => String(of(row) ?? "-"))),
  ]);
}

/** What the rows promise, and whether they keep it; empty when they promise nothing. */
export function floorsOf(rows: readonly Row[]): string {
  const floors = rows.flatMap((row) => row.floors ?? []);
  if (floors.length === 0) return "";
  const lines = floors.map((floor) => [
    floor.what,
    `${rounded(floor.measured)} ${floor.unit}`,
    `< ${rounded(floor.limit)} ${floor.unit}`,
    isMet(floor) ? "met" : "MISSED",
  ]);
  return inColumns([["floor", "measured", "limit", ""], ...lines]);
}

/** The figures that have no column; empty when there are none. */
export function detailsOf(rows: readonly Row[]): string {
  const lines = rows.flatMap(({ name, details = [] }) =>
    details.map(({ what, measured, unit }) => [
      `${name}: ${what}`,
      measured === null ? "-" : `${rounded(measured)} ${unit}`,
    ]),
  );
  return lines.length === 0 ? "" : inColumns([["detail", "measured"], ...lines]);
}

function inColumns(cells: readonly (readonly string[])[]): string {
  const widths = (cells[0] as readonly string[]).map((_, index) =>
    Math.max(...cells.map((line) => (line[index] as string).length)),
  );
  return cells
    .map((line) => line.map((cell, index) => aligned(cell, { index, widths })).join("  "))
    .join("\n");
}

// Names to the left, numbers to the right.
function aligned(cell: string, at: { index: number; widths: readonly number[] }): string {
  const width = at.widths[at.index] as number;
  return at.index === 0 ? cell.padEnd(width) : cell.padStart(width);
}
