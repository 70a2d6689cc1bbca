import { topicNameLengthMax } from "@sordini/metadata";
import { TooLargeError } from "@sordini/wire";
import { overlongNameEntriesMax } from "../limits.ts";

/** A topic of a request, with the partitions that the request lists for it. */
export interface ListedTopic {
  readonly name: string;
  readonly partitions: readonly unknown[];
}

/** Applies `checkNameRepeats` to the partitions of topics. */
export function checkTopicNameLengths(topics: readonly ListedTopic[]): void {
  if (topics.every(({ name }) => name.length <= topicNameLengthMax)) return;
  const names = topics.map(({ name, partitions }) => ({ name, count: partitions.length }));
  checkNameRepeats(names, "partitions");
}

/**
 * Throws TooLargeError if a request lists many entries under names that are too long for a topic.
 * A request sends each name once, but handlers process it once for each entry, so a small request
 * could otherwise cost gigabytes of memory and minutes of work.
 */
export function checkNameRepeats(
  names: readonly { readonly name: string; readonly count: number }[],
  entries: "partitions" | "configs",
): void {
  let total = 0;
  for (const { name, count } of names) {
    if (name.length > topicNameLengthMax) total += count;
  }
  if (total <= overlongNameEntriesMax) return;
  throw new TooLargeError(
    `The request lists ${total} ${entries} under names of more than ${topicNameLengthMax} ` +
      `characters, but at most ${overlongNameEntriesMax} are allowed`,
  );
}
