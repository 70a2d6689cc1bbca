// Finds what one cluster has and the other lacks, for `status` and for the plans.

import { isSdkError } from "../errors.ts";
import { counted } from "../output/amounts.ts";
import { isReturned } from "./partition-return.ts";
import { readBatches } from "./read.ts";
import { type Clusters, codeOf, nameOf, offsetIn, type Side } from "./side.ts";
import { cutOf, type Pair, partitionsOf } from "./survey.ts";

/** How long a topic must have had no write before its producers count as stopped. */
export const stillMs = 2_000;

export const queueNote = "A queue that has unfinished jobs may repeat some finished ones.";

/** Returns the log starts of the mirrors' partitions that start later than their originals. */
export async function findLateStarts({ source, target }: Clusters, mirrors: readonly Pair[]) {
  const partitions = mirrors.flatMap(({ copy, mark }) =>
    partitionsOf(copy).map((each) => ({ ...each, since: mark.starts?.[each.partition] ?? 0 })),
  );
  const ours = await target.offsets(partitions, "start").catch((error: unknown) => {
    // After a rollback to 1.0.0-rc.2, a mirror is closed, and only its mark tells its start.
    if (codeOf(error) === "REPLICA_NOT_AVAILABLE") return new Map<string, number>();
    throw error;
  });
  const theirs = await source.offsets(partitions, "start");
  return partitions
    .map((each) => ({ ...each, start: Math.max(offsetIn(ours, each), each.since) }))
    .filter((each) => each.start > offsetIn(theirs, each));
}

export function describeLateStart(topic: string): string {
  return (
    `${topic} starts later than on the source. For a whole copy, run the mirror without --since, ` +
    "and delete the topic on Sordini."
  );
}

/** Warns of delayed jobs and schedules, which are not in their topic yet. */
export async function checkScheduled(side: Side, pairs: readonly Pair[]): Promise<string[]> {
  const counts = await side.call((calls) => calls.countScheduled(pairs.map(({ name }) => name)));
  return [...counts].flatMap(([name, count]) => {
    if (isSdkError(count)) return `${name} may have delayed jobs. ${side.explain(count).message}`;
    if (count === 0) return [];
    const jobs = counted(count, "delayed job or schedule", "delayed jobs or schedules");
    return `${name} has ${jobs}, which will stay behind on ${side.name}.`;
  });
}

/** Reports the records after the cut that `back` did not write. */
export async function findForeignWrites({ source }: Clusters, pair: Pair): Promise<string | null> {
  const partitions = partitionsOf(pair.original);
  const ends = await source.offsets(partitions, "end");
  const stableEnds = await source.offsets(partitions, "stable");
  const written: string[] = [];
  for (const each of partitions) {
    const [cut, to] = [cutOf(pair, each.partition), offsetIn(ends, each)];
    if (to <= cut) continue;
    const isOpen = offsetIn(stableEnds, each) < to;
    const last = isOpen ? null : await readBatches(source, { ...each, from: to - 1, to }).next();
    // There is no batch if retention has emptied the log.
    if (last && (last.done || isReturned(pair, each.partition, last.value.header))) continue;
    written.push(`${nameOf(each)} (${counted(to - cut, "offset")} from ${cut})`);
  }
  if (written.length === 0) return null;
  return (
    `The source has records after the promotion, in ${written.join(", ")}. That is expected if ` +
    "you have gone back. Otherwise, stop their producer, compare both sides with `consume`, and " +
    "`produce` those that Sordini lacks."
  );
}
