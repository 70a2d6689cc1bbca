// Some stores are only in some versions of the simulated app. However often they were added and
// removed, their results must be those of an app that has always had them (I139).

import { InvariantViolation } from "../cluster-view.ts";
import { appPartitions, appTopics, malformedPrefix, type Reading } from "./app.ts";
import { parseRepartitioned, type TextRecord } from "./model.ts";
import type { ReadCommitted } from "./results.ts";

/**
 * Throws InvariantViolation (I139) if an optional store has skipped or repeated a record. Returns a
 * description of a result that is still missing, if there is one, so that the caller can wait for
 * it (L15).
 */
export function checkOptionalStores(read: ReadCommitted): string | undefined {
  const readAll = (topic: string) => appPartitions.flatMap((partition) => read(topic, partition));
  const readings = readAll(appTopics.readings)
    .filter(({ value }) => value !== null && !value.startsWith(malformedPrefix))
    .map(({ key, value }) => ({ key, ...(JSON.parse(value as string) as Reading) }))
    .filter(({ failsIn }) => failsIn === null);
  const billed = readAll(appTopics.repartition).map((record) => ({
    key: record.key,
    id: parseRepartitioned(record).id,
  }));
  const missing = [
    checkChains(appTopics.tallies, readAll(appTopics.tallies), readings),
    checkChains(appTopics.bills, readAll(appTopics.bills), billed),
    ...[appTopics.recounts, appTopics.audits, appTopics.renamed].map((topic) =>
      checkRecounts(topic, readAll(topic), readAll(appTopics.reports)),
    ),
  ];
  return missing.find((each) => each !== undefined);
}

/** Each input must have one result, with its id and its position among the inputs of its key. */
function checkChains(
  topic: string,
  results: readonly TextRecord[],
  inputs: readonly { readonly key: string; readonly id: number }[],
): string | undefined {
  const inputsByKey = Map.groupBy(inputs, ({ key }) => key);
  for (const [key, own] of Map.groupBy(results, (result) => result.key)) {
    for (const [index, { value }] of own.entries()) {
      const input = inputsByKey.get(key)?.[index];
      const expected = input && JSON.stringify({ length: index + 1, lastId: input.id });
      if (value === expected) continue;
      const what = `record ${index} for ${key} in ${topic} is ${value}`;
      throw new InvariantViolation("I139", `${what}, but must be ${expected ?? "absent"}`);
    }
  }
  if (results.length === inputs.length) return undefined;
  return `${topic} has ${results.length} of ${inputs.length} results`;
}

/** The optional windows must equal the permanent ones, which `checkReports` checks. */
function checkRecounts(
  topic: string,
  recounts: readonly TextRecord[],
  reports: readonly TextRecord[],
): string | undefined {
  const counts = new Map<string, string>();
  const lastEndsMs = new Map<string, number>();
  for (const { window, count, key, endMs } of windowsOf(recounts)) {
    lastEndsMs.set(key, endMs);
    if (counts.has(window)) throw new InvariantViolation("I139", `${window} is twice in ${topic}`);
    counts.set(window, count);
  }
  for (const { window, count, key, endMs } of windowsOf(reports)) {
    const recount = counts.get(window);
    if (recount === undefined && endMs < (lastEndsMs.get(key) ?? 0)) {
      throw new InvariantViolation("I139", `${window} was skipped in ${topic}`);
    }
    if (recount === undefined) return `${window} is missing in ${topic}`;
    if (recount === count) continue;
    throw new InvariantViolation("I139", `${window} has ${recount} views, but must have ${count}`);
  }
  return undefined;
}

function windowsOf(records: readonly TextRecord[]) {
  return records.flatMap(({ key, value }) => {
    const [, count, endMs] = /^(\d+) views until (\d+)/.exec(value ?? "") ?? [];
    const window = `the window of ${key} until ${endMs}`;
    return count === undefined ? [] : [{ window, count, key, endMs: Number(endMs) }];
  });
}
