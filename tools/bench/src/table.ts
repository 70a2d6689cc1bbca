import { rounded } from "./latency.ts";
import { type Detail, isMet, type Row } from "./row.ts";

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
  { title: "other cores", of: ({ backgroundCores }) => backgroundCores },
];

/** Formats the rows as a table, with "-" for a missing metric. */
export function tableOf(rows: readonly Row[]): string {
  return inColumns([
    columns.map(({ title }) => title),
    ...rows.map((row) => columns.map(({ of }) => String(of(row) ?? "-"))),
  ]);
}

/** Formats the rows' targets and whether each was met. Returns "" if there are none. */
export function targetsOf(rows: readonly Row[]): string {
  const targets = rows.flatMap((row) => row.targets ?? []);
  if (targets.length === 0) return "";
  const lines = targets.map((target) => [
    target.what,
    `${rounded(target.measured)} ${target.unit}`,
    `< ${rounded(target.limit)} ${target.unit}`,
    isMet(target) ? "met" : "MISSED",
  ]);
  return inColumns([["target", "measured", "limit", ""], ...lines]);
}

/** Formats the rows' additional metrics. Returns "" if there are none. */
export function detailsOf(rows: readonly Row[]): string {
  const lines = rows.flatMap(({ name, details = [] }) =>
    details.map((detail) => [`${name}: ${detail.what}`, formatDetail(detail)]),
  );
  return lines.length === 0 ? "" : inColumns([["detail", "measured"], ...lines]);
}

/** Formats rows that have the same additional metrics side by side, with a column for each row. */
export function comparisonOf(
  title: string,
  rows: readonly Pick<Row, "name" | "details">[],
): string {
  const lines = (rows[0]?.details ?? []).map(({ what }, index) => [
    what,
    ...rows.map(({ details }) => formatDetail(details?.[index] as Detail)),
  ]);
  return inColumns([[title, ...rows.map(({ name }) => name)], ...lines]);
}

function formatDetail({ measured, unit }: Detail): string {
  return measured === null ? "-" : `${rounded(measured)} ${unit}`;
}

export function inColumns(cells: readonly (readonly string[])[]): string {
  const widths = (cells[0] as readonly string[]).map((_, index) =>
    Math.max(...cells.map((line) => (line[index] as string).length)),
  );
  return cells
    .map((line) => line.map((cell, index) => aligned(cell, { index, widths })).join("  "))
    .join("\n");
}

// Names are aligned left and numbers right.
function aligned(cell: string, at: { index: number; widths: readonly number[] }): string {
  const width = at.widths[at.index] as number;
  return at.index === 0 ? cell.padEnd(width) : cell.padStart(width);
}
