import { backgroundOf, type EventLoop } from "@sordini/base";
import { type LabelOf, type MetricName, metrics } from "./definitions.ts";
import { sliceLengthMax } from "./limits.ts";

// This module writes Prometheus's text format. A metrics library would build all series of a scrape
// in one event-loop tick, which stalls a node that has thousands of partitions.

/**
 * Lines of text, each computed when it is needed. Work that writes no line yields undefined, so
 * that it counts towards a slice too. Such work can be a `Steps`, which runs with `yield*`.
 */
export type Lines = Generator<string | undefined, void, undefined>;

/** The formatted labels of a series. A metric accepts only the labels of its definition. */
export type Labels<Name extends string> = string & { readonly names: (name: Name) => Name };

/** True and false are written as 1 and 0. Null means unknown, and leaves the series out. */
export type Value = number | boolean | null;

/** Formats labels, for example as `{topic="orders",partition="0"}`. */
export function labelsOf<Name extends string>(
  values: Readonly<Record<Name, string | number>>,
): Labels<Name> {
  let pairs = "";
  for (const name in values) {
    pairs += `${pairs === "" ? "" : ","}${name}="${escape(String(values[name]))}"`;
  }
  return (pairs === "" ? "" : `{${pairs}}`) as Labels<Name>;
}

/** Appends labels to others that are not empty. Those are neither escaped nor copied again. */
export function withLabels<Name extends string, Added extends string>(
  labels: Labels<Name>,
  added: Readonly<Record<Added, string | number>>,
): Labels<Name | Added> {
  return `${labels.slice(0, -1)},${labelsOf(added).slice(1)}` as Labels<Name | Added>;
}

/** Writes a metric with one series for each row. */
export function* family<Name extends MetricName, Row extends { labels: Labels<LabelOf<Name>> }>(
  name: Name,
  rows: Iterable<Row>,
  valueOf: (row: Row) => Value,
): Lines {
  const { help, type } = metrics[name];
  yield `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n`;
  for (const row of rows) {
    const value = valueOf(row);
    yield value === null ? undefined : `${name}${row.labels} ${Number(value)}\n`;
  }
}

type UnlabeledName = {
  [Name in MetricName]: [LabelOf<Name>] extends [never] ? Name : never;
}[MetricName];

/** Writes a metric that has no labels. */
export function single(name: UnlabeledName, value: Value): Lines {
  return family(name, [{ labels: labelsOf<never>({}) }], () => value);
}

/** Computes the lines as background work, and joins them into slices of bounded length. */
export async function* inSlices(lines: Lines, loop: EventLoop): AsyncGenerator<string> {
  const background = backgroundOf(loop);
  let slice = "";
  for (const line of lines) {
    slice += line ?? "";
    if (slice.length >= sliceLengthMax) {
      yield slice;
      slice = "";
    }
    if (background.shouldYield()) await background.nextSlice();
  }
  if (slice !== "") yield slice;
}

function escape(value: string): string {
  return value.replaceAll(/["\\\n]/g, (found) => (found === "\n" ? "\\n" : `\\${found}`));
}
