// A registry can end a list early without saying so. Confluent's responds with at most 1,000
// schemas, whatever the limit, and Apicurio's with 1,000 subjects unless the request has a limit.
// Redpanda's ignores offsets and limits, and responds with the whole list.
import { SordiniError } from "../errors.ts";

export interface Range {
  readonly offset?: number | undefined;
  readonly limit?: number | undefined;
}

/** Apicurio filters a page after it has applied the limit, so one page must cover everything. */
const pageSize = 1_000_000;

/** The length at which Apicurio 2, which ignores offsets, ends its list of subjects. */
const truncatedLength = 1_000;

/**
 * Fetches pages until one has nothing new, because a short page does not prove that the list has
 * ended. Rejects if a list of subjects may have been truncated, and cannot be continued.
 */
export async function fetchPages<Item>(
  fetchPage: (range: Range) => Promise<readonly Item[]>,
  range: Range = {},
): Promise<Item[]> {
  const { limit = Infinity } = range;
  const items = new Map<string, Item>();
  for (let offset = range.offset ?? 0; items.size < limit;) {
    const { size } = items;
    const page = await fetchPage({ offset, limit: Math.min(limit - size, pageSize) });
    for (const item of page) items.set(JSON.stringify(item), item);
    offset += page.length;
    if (items.size > size) continue;
    const hasSubjects = typeof page[0] === "string";
    if (!hasSubjects || size !== truncatedLength || page.length !== truncatedLength) break;
    throw new SordiniError(
      "UNSUPPORTED_VERSION",
      `The schema registry lists exactly ${truncatedLength} subjects and ignores offsets, so the ` +
        "list may be incomplete. In Apicurio, raise the setting ccompat.max-subjects.",
    );
  }
  return [...items.values()];
}
