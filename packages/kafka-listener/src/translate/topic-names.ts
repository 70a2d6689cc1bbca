import { MalformedError } from "@sordini/base";
import { topicNameLengthMax } from "@sordini/metadata";
import { overlongNamePartitionsMax } from "../limits.ts";

/** A topic of a request, with the partitions that the request lists for it. */
export interface ListedTopic {
  readonly name: string;
  readonly partitions: readonly unknown[];
}

/**
 * Throws MalformedError if a request lists many partitions under names that are too long for a
 * topic. A request sends each name once, but handlers process it once for each partition, so a
 * small request could otherwise cost gigabytes of memory and minutes of work.
 */
export function checkTopicNameLengths(topics: readonly ListedTopic[]): void {
  let count = 0;
  for (const { name, partitions } of topics) {
    if (name.length > topicNameLengthMax) count += partitions.length;
  }
  if (count <= overlongNamePartitionsMax) return;
  throw new MalformedError(
    `The request lists ${count} partitions of topics whose names have more than ` +
      `${topicNameLengthMax} characters; no such topic can exist`,
  );
}
