// The SDK and Streams write their dead letters with the same headers.

/** The prefix of the headers that describe a dead letter's failure. */
export const deadLetterPrefix = "sordini.dead-letter.";

const headerLengthMax = 1_000;

/** Returns one header for each field. A value is truncated to 1,000 characters. */
export function deadLetterHeaders(
  fields: Readonly<Record<string, string>>,
): (readonly [name: string, value: string])[] {
  return Object.entries(fields).map(([field, text]) => [
    deadLetterPrefix + field,
    // The slice may split a surrogate pair, which the producer would refuse.
    text.slice(0, headerLengthMax).toWellFormed(),
  ]);
}
