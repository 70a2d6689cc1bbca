import type { Admin, ListedOffset, Source, StartPosition, TopicPartition } from "@sordini/client";
import { startPosition, wholeNumber } from "./arguments.ts";
import { UserError } from "./errors.ts";

// Which records `sordini consume` prints, as offsets of partitions.

/** A position, or so many offsets before the end of each partition. */
export type RangeStart = StartPosition | { readonly last: number };

export interface RangeOptions {
  readonly from: RangeStart;
  readonly until?: StartPosition;
  readonly partition?: readonly number[];
}

export interface Range {
  readonly sources: readonly Source[];
  /** For the sources that have no position of their own. */
  readonly from: StartPosition;
  /** The first offset that is not wanted; Infinity where `--until` sets none. */
  readonly limitOf: (place: TopicPartition) => number;
}

/** As `startPosition`, and `-5` for the last five. */
export function rangeStart(now: () => number): (text: string) => RangeStart {
  return (text) =>
    /^-\d+$/.test(text) ? { last: wholeNumber(1)(text.slice(1)) } : startPosition(now)(text);
}

/** Asks only what the options need. Throws UserError for an offset that a partition lacks. */
export async function findRange(
  admin: Admin,
  names: readonly string[],
  { from, until, partition: numbers }: RangeOptions,
): Promise<Range> {
  const sources = names.flatMap<Place>(
    (topic) => numbers?.map((partition) => ({ topic, partition })) ?? topic,
  );
  for (const offset of [from, until]) {
    if (typeof offset === "number")
      refuseBeyond(await admin.listOffsets(sources, "latest"), offset);
  }
  const limitOf = await findLimits(admin, sources, until);
  if (typeof from !== "object" || !("last" in from)) return { sources, from, limitOf };
  const [starts, ends] = await Promise.all([
    admin.listOffsets(sources, "earliest"),
    admin.listOffsets(sources, "latest"),
  ]);
  const startOf = byPartition(starts, 0);
  const tails = ends.map(({ topic, partition, offset: end }) => {
    const place = { topic, partition };
    const first = Math.min(end ?? 0, limitOf(place)) - from.last;
    return first > startOf(place) ? { ...place, from: first } : place;
  });
  return { sources: tails, from: "earliest", limitOf };
}

type Place = string | TopicPartition;

function refuseBeyond(ends: readonly ListedOffset[], offset: number): void {
  const short = ends.find((end) => (end.offset ?? 0) < offset);
  if (short === undefined) return;
  const { topic, partition, offset: end } = short;
  const hint = `\`sordini offsets ${topic}\` shows what there is; -p chooses a partition`;
  throw new UserError(`${topic}-${partition} ends at offset ${end}, before ${offset} (${hint})`);
}

async function findLimits(
  admin: Admin,
  sources: readonly Place[],
  until: StartPosition = Number.POSITIVE_INFINITY,
): Promise<Range["limitOf"]> {
  if (typeof until === "number") return () => until;
  // The ends first: a record that arrives between the two questions is then not let through.
  const endOf = byPartition(await admin.listOffsets(sources, "latest"), 0);
  const foundOf = byPartition(await admin.listOffsets(sources, until), Number.POSITIVE_INFINITY);
  return (place) => Math.min(endOf(place), foundOf(place));
}

function byPartition(listed: readonly ListedOffset[], otherwise: number): Range["limitOf"] {
  const keyOf = ({ topic, partition }: TopicPartition): string => `${topic}-${partition}`;
  const offsets = new Map(listed.map((each) => [keyOf(each), each.offset]));
  return (place) => offsets.get(keyOf(place)) ?? otherwise;
}
