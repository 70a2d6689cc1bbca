import { figureTable } from "@sordini/toolkit/markdown-table";
import { activities, type Entry, sampleIntervalMs, watchedIds } from "./run-log.ts";

export interface Measure {
  readonly name: string;
  readonly unit: "MB" | "";
  /** The growth from the third quarter to the fourth that still counts as flat. */
  readonly percentMax: number;
  /**
   * The further growth that each new entry of the metadata log may cause. A controller keeps up to
   * 20,000 entries, which is more than 90 minutes write.
   */
  readonly entryBytes?: number;
}

/** What rises and falls with each deletion has a noisier mean than memory, and may differ more. */
export const measures: readonly Measure[] = [
  ...watchedIds.flatMap((id): Measure[] => [
    { name: `node ${id}: heap`, unit: "MB", percentMax: 5, entryBytes: 300 },
    { name: `node ${id}: heap without code`, unit: "MB", percentMax: 3, entryBytes: 300 },
    { name: `node ${id}: array buffers`, unit: "MB", percentMax: 3, entryBytes: 600 },
    { name: `node ${id}: resident memory`, unit: "MB", percentMax: 10 },
    { name: `node ${id}: descriptors`, unit: "", percentMax: 10 },
    { name: `node ${id}: disk`, unit: "MB", percentMax: 3 },
    { name: `node ${id}: metadata`, unit: "MB", percentMax: 10, entryBytes: 600 },
  ]),
  { name: "node 1: producer states", unit: "", percentMax: 10 },
  { name: "all nodes: files", unit: "", percentMax: 10 },
  { name: "all nodes: internal topics", unit: "MB", percentMax: 10 },
  { name: "cluster: groups and transactional ids", unit: "", percentMax: 10 },
  { name: "bucket: size", unit: "MB", percentMax: 10 },
  { name: "bucket: objects", unit: "", percentMax: 10 },
  { name: "application: heap", unit: "MB", percentMax: 5 },
  { name: "application: heap without code", unit: "MB", percentMax: 3 },
  { name: "application: array buffers", unit: "MB", percentMax: 10 },
  { name: "application: resident memory", unit: "MB", percentMax: 10 },
  { name: "application: descriptors", unit: "", percentMax: 10 },
];

interface Point {
  readonly minute: number;
  readonly value: number;
}

export interface Series extends Measure {
  readonly points: readonly Point[];
  /** The means of the last two quarters. One that lacks half of its samples is NaN. */
  readonly third: number;
  readonly fourth: number;
  readonly percent: number;
}

export interface Verdict {
  readonly minutes: number;
  readonly series: readonly Series[];
  readonly totals: ReadonlyMap<string, number>;
  readonly failures: readonly string[];
}

/** Each activity must occur in each of this many parts of the run, except in the first. */
const progressParts = 9;
const failuresShownMax = 50;

/** Evaluates a run. One that has not ended fails, and is evaluated as far as it has come. */
export function verdictOf(entries: readonly Entry[]): Verdict {
  const start = entries.find((entry) => entry.kind === "start");
  if (start === undefined) throw new Error("The run has not started, so it has no results");
  const minuteOf = ({ atMs }: Entry) => (atMs - start.atMs) / 60_000;
  const minutes = Math.min(start.minutes, minuteOf(entries.at(-1) ?? start));
  const pointsOf = (name: string, divisor = 1): Point[] =>
    entries.flatMap((entry) => {
      const value = "values" in entry ? entry.values[name] : undefined;
      return value === undefined ? [] : [{ minute: minuteOf(entry), value: value / divisor }];
    });
  const partsOf = (points: readonly Point[], count: number): Point[][] =>
    Array.from({ length: count }, (_, part) =>
      points.filter(({ minute }) => Math.floor((minute / minutes) * count) === part),
    );

  const failures = entries.some(({ kind }) => kind === "end") ? [] : ["The run has not ended."];
  const samplesMin = (minutes * 60_000) / sampleIntervalMs / 4 / 2;
  const meansOf = (points: readonly Point[]) => {
    const [, , third = NaN, fourth = NaN] = partsOf(points, 4).map((part) =>
      part.length < samplesMin ? NaN : sumOf(part) / part.length,
    );
    return { third, fourth };
  };
  const metadataEntries = meansOf(pointsOf("metadata entries"));
  const newEntries = metadataEntries.fourth - metadataEntries.third || 0;
  const series = measures.map((measure): Series => {
    const points = pointsOf(measure.name, measure.unit === "MB" ? 1e6 : 1);
    const { third, fourth } = meansOf(points);
    const entriesMb = (newEntries * (measure.entryBytes ?? 0)) / 1e6;
    const percentMax = measure.percentMax + Math.round((entriesMb / third) * 100);
    return { ...measure, percentMax, points, third, fourth, percent: (fourth / third - 1) * 100 };
  });
  for (const { name, percent, percentMax } of series) {
    if (Number.isNaN(percent)) failures.push(`"${name}" has too few samples.`);
    if (percent > percentMax) failures.push(`"${name}" has grown by ${percent.toFixed(1)}%.`);
  }
  for (const name of activities) {
    const idle = partsOf(pointsOf(name), progressParts).map(sumOf).indexOf(0, 1);
    const [from, to] = [idle, idle + 1].map((part) => Math.round((part * minutes) / progressParts));
    if (idle >= 0) failures.push(`There were no ${name} from minute ${from} to ${to}.`);
  }
  for (const entry of entries) {
    if (entry.kind !== "violation") continue;
    failures.push(`Minute ${minuteOf(entry).toFixed(1)}: ${entry.text.split("\n")[0]}`);
  }
  const totals = new Map(activities.map((name) => [name, sumOf(pointsOf(name))]));
  return { minutes, series, totals, failures };
}

/** Formats a verdict as Markdown. */
export function reportOf({ minutes, series, totals, failures }: Verdict): string {
  const rows = series.map(({ name, unit, third, fourth, percent, percentMax }) => {
    const format = (mean: number) => (unit === "" ? mean.toFixed(0) : `${mean.toFixed(2)} ${unit}`);
    return [name, format(third), format(fourth), `${percent.toFixed(1)}%`, `${percentMax}%`];
  });
  const outcome = failures.length === 0 ? "passed" : `failed ${failures.length} of its checks`;
  const counts = Array.from(totals, ([name, total]) => `${total.toLocaleString("en")} ${name}`);
  return [
    `The run of ${Math.round(minutes)} minutes ${outcome}.`,
    ...failures.slice(0, failuresShownMax).map((failure) => `- ${failure}`),
    "",
    figureTable(["Measure", "Third quarter", "Fourth quarter", "Growth", "Limit"], rows),
    "",
    `It counted ${new Intl.ListFormat("en").format(counts)}.\n`,
  ].join("\n");
}

function sumOf(points: readonly Point[]): number {
  return points.reduce((sum, { value }) => sum + value, 0);
}
