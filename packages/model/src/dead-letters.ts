// The SDK and Streams write their dead letters with the same headers.

import { errorLengthsMax } from "./error-text.ts";

/** The prefix of the headers that describe a dead letter's failure. */
export const deadLetterPrefix = "sordini.dead-letter.";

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
