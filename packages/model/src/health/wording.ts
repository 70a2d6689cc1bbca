import type { NodeId } from "@sordini/base";
import type { Sample } from "./facts.ts";
import type { FindingSubject } from "./types.ts";

/** How many items a message names before it only counts the rest. */
export const examplesMax = 5;

/** Adds up samples, and keeps the first few examples. */
export function merged(samples: readonly Sample[]): Sample {
  return {
    count: samples.reduce((sum, { count }) => sum + count, 0),
    examples: samples.flatMap(({ examples }) => examples).slice(0, examplesMax),
    subjects: samples.flatMap(({ subjects = [] }) => subjects).slice(0, examplesMax),
  };
}

/** Counts the items, and keeps the first few as examples. */
export function sampleOf(items: readonly (string | NodeId)[]): Sample {
  return { count: items.length, examples: items.slice(0, examplesMax).map(String) };
}

/** Like `sampleOf`, for items that are each about one broker, topic, queue or app. */
export function sampleAbout(
  kind: FindingSubject["kind"],
  items: readonly { readonly name: string | NodeId; readonly text: string }[],
): Sample {
  const subjects = items.slice(0, examplesMax).map(({ name }) => ({ kind, name: String(name) }));
  return { ...sampleOf(items.map(({ text }) => text)), subjects };
}

/** Counts brokers, and keeps the first few ids as examples. */
export function sampleOfBrokers(nodeIds: readonly NodeId[]): Sample {
  return sampleAbout(
    "broker",
    nodeIds.map((nodeId) => ({ name: nodeId, text: String(nodeId) })),
  );
}

/** Formats `a, b and 3 more`. */
export function listed({ count, examples }: Sample): string {
  if (examples.length === 0) return "in topics that you may not describe";
  const omitted = count - examples.length;
  return examples.join(", ") + (omitted > 0 ? ` and ${omitted} more` : "");
}

/** Formats `broker 1` or `brokers 1, 2`, with each id once and in order. */
export function nodes(noun: string, nodeIds: readonly NodeId[]): string {
  const sorted = [...new Set(nodeIds)].sort((a, b) => a - b);
  return `${noun}${sorted.length === 1 ? "" : "s"} ${listed(sampleOf(sorted))}`;
}

/** Returns the singular or the plural form of a verb. */
export function verb(count: number, [singular, plural]: readonly [string, string]): string {
  return count === 1 ? singular : plural;
}

/** Turns a phrase into a sentence. */
export function sentence(phrase: string): string {
  return `${phrase.charAt(0).toUpperCase()}${phrase.slice(1).replace(/\.$/, "")}.`;
}
