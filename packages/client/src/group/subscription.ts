import { groupTextLengthMax } from "@sordini/base";
import { definitionOf, isPartitionSource, topicNameOf } from "../consumer/start.ts";
import { SordiniError } from "../errors.ts";
import type { Source } from "../types/consumer.ts";
import type { TopicDefinition } from "../types/topic.ts";

/** The topics that a member wants to read. */
export class Subscription {
  /** The subscribed topics by name, each with its definition. */
  readonly topics = new Map<string, TopicDefinition | undefined>();
  /** The RE2 pattern for the coordinator, which matches whole names. Empty if there is none. */
  readonly pattern: string;
  readonly #patterns: RegExp[] = [];

  constructor(sources: readonly (Source | RegExp)[]) {
    for (const source of sources) {
      if (source instanceof RegExp) this.#patterns.push(source);
      else if (!isPartitionSource(source))
        this.topics.set(topicNameOf(source), definitionOf(source));
      else {
        const message =
          "A group member cannot select partitions. Subscribe to the topic or omit group.";
        throw new SordiniError("INVALID_REQUEST", message);
      }
    }
    // A RegExp matches anywhere in a name, unless it is anchored.
    this.pattern = this.#patterns
      .map(({ source, ignoreCase }) => `.*(?${ignoreCase ? "i" : ""}:${source}).*`)
      .join("|");
    if (this.pattern.length > groupTextLengthMax) {
      const message = `The pattern is too long (${this.pattern.length} characters)`;
      throw new SordiniError("INVALID_REGULAR_EXPRESSION", message);
    }
  }

  includes(topic: string): boolean {
    return this.topics.has(topic) || this.#patterns.some((pattern) => topic.search(pattern) >= 0);
  }
}
