// The SDK, Streams and brokers write their dead letters with the same headers.

import { utf8Decode } from "@sordini/base";
import { errorLengthsMax } from "./error-text.ts";

/** The prefix of the headers that describe a dead letter's failure. */
export const deadLetterPrefix = "sordini.dead-letter.";

/** The header in which each framework names the topic that a dead letter comes from. */
export const originalTopicHeaders = {
  sordini: `${deadLetterPrefix}topic`,
  shareGroup: "__dlq.errors.topic",
  connect: "__connect.errors.topic",
  spring: "kafka_dlt-original-topic",
  springRetry: "kafka_original-topic",
} as const;

/** Returns the topic that a record's bytes were copied from, or null if it is no dead letter. */
export function originalTopicIn(headers: {
  getAll(name: string): readonly (Uint8Array | null)[];
}): string | null {
  for (const name of Object.values(originalTopicHeaders)) {
    const [bytes] = headers.getAll(name);
    if (bytes && bytes.length <= deadLetterHeaderLengthMax) return utf8Decode(bytes);
  }
  return null;
}

/** A dead letter that is too large for its topic is written without this header. */
export const deadLetterStackHeader = `${deadLetterPrefix}stack`;

/** The length to which a header other than the stack is shortened. */
export const deadLetterHeaderLengthMax = 1_000;

/** Returns one header for each field. A value keeps 1,000 characters, and a stack 4,000. */
export function deadLetterHeaders(
  fields: Readonly<Record<string, string>>,
): (readonly [name: string, value: string])[] {
  return Object.entries(fields).map(([field, text]) => [
    deadLetterPrefix + field,
    // The slice may split a surrogate pair, which the producer would refuse.
    text
      .slice(0, field === "stack" ? errorLengthsMax.stack : deadLetterHeaderLengthMax)
      .toWellFormed(),
  ]);
}
