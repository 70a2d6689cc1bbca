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

/** The length at which Apicurio 2 ends its list of subjects. */
const truncatedLength = 1_000;

/** Fetches pages until one has nothing new, because a short page need not be the last. */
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
    if (items.size === size) break;
  }
  return [...items.values()];
}

/**
 * Rejects if the subjects may have been truncated by Apicurio 2. It ignores both the limit and the
 * prefix, whereas Redpanda ignores only the limit.
 */
export async function checkSubjectsComplete(
  subjects: readonly string[],
  fetchList: (query: { limit: number; subjectPrefix: string }) => Promise<readonly string[]>,
): Promise<void> {
  if (subjects.length !== truncatedLength) return;
  const subjectPrefix = subjects.toSorted().at(-1) as string;
  if ((await fetchList({ limit: 1, subjectPrefix })).length < truncatedLength) return;
  throw new SordiniError(
    "UNSUPPORTED_VERSION",
    `The schema registry lists exactly ${truncatedLength} subjects and has no paging, so the ` +
      "list may be incomplete. In Apicurio, raise the setting ccompat.max-subjects.",
  );
}
