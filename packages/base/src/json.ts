/** The most values that the JSON body of an HTTP request may have. */
export const jsonValuesMax = 50_000;

/**
 * Returns whether a JSON text has more than about `max` values, without parsing it.
 * `JSON.parse` needs over 100 MB, and blocks the event loop, for 4 MB of nested arrays.
 */
export function hasTooManyJsonValues(text: string, max = jsonValuesMax): boolean {
  let count = 0;
  let isInString = false;
  for (let index = 0; index < text.length && count <= max; index++) {
    const character = text[index];
    if (character === '"') isInString = !isInString;
    else if (character === "\\") index++;
    else if (!isInString && (character === "," || character === "[" || character === "{")) count++;
  }
  return count > max;
}
