import type { AppendMessage, AppendSend, Entry } from "@sordini/raft";
import { appendBytesMax } from "../limits.ts";

/** Adds the entries to an append, and splits it into several if it exceeds `appendBytesMax`. */
export function fillAppend(
  { kind, term, leadershipId, commit, round, prev: first }: AppendSend,
  entries: readonly Entry[],
): readonly AppendMessage[] {
  const messages: AppendMessage[] = [];
  let prev = first;
  let rest = entries;
  do {
    const count = countWithin(rest, appendBytesMax);
    const taken = rest.slice(0, count);
    rest = rest.slice(count);
    messages.push({ kind, term, leadershipId, commit, round, prev, entries: taken });
    const last = taken.at(-1);
    if (last !== undefined) prev = last;
  } while (rest.length > 0);
  return messages;
}

/** Returns how many leading entries fit into `bytesMax`. The first entry always fits. */
function countWithin(entries: readonly Entry[], bytesMax: number): number {
  let bytes = 0;
  let count = 0;
  for (const { body } of entries) {
    bytes += body.kind === "records" ? body.payload.length : 0;
    if (count > 0 && bytes > bytesMax) break;
    count += 1;
  }
  return count;
}
