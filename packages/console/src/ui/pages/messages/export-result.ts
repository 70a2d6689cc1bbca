import type { CsvRow } from "@sordini/search/csv";
import type { PageUpdate, Range } from "../../../api/messages/model.ts";
import { formatCount } from "../../text/format.ts";

export type ExportRow = string | CsvRow;

export interface ExportResult {
  /** The records, with the oldest first. */
  readonly records: readonly ExportRow[];
  /** One sentence for each reason why matches may be missing. It is empty if none are. */
  readonly gaps: readonly string[];
}

interface CollectOptions {
  /** The browser holds the whole file, so an export ends at this many characters. */
  readonly lengthMax: number;
  readonly onProgress: (count: number) => void;
}

/** Gathers the events of an export. Rejects if they end before the scan has. */
export async function collectExport(
  updates: AsyncIterable<PageUpdate<ExportRow>> | Iterable<PageUpdate<ExportRow>>,
  { lengthMax, onProgress }: CollectOptions,
): Promise<ExportResult> {
  const records: ExportRow[] = [];
  let length = 0;
  for await (const update of updates) {
    records.push(...update.rows);
    length += JSON.stringify(update.rows).length;
    onProgress(records.length);
    if (update.status === "scanning" && length < lengthMax) continue;
    if (update.direction === "backward") records.reverse();
    const gaps = [
      checkEnd(update, lengthMax),
      describeDeleted(update.deleted),
      ...describeNotices(update),
    ];
    return { records, gaps: gaps.filter((gap) => gap !== null) };
  }
  throw new Error("The export ended before it had read all records, so no file was saved.");
}

/** Warns that a search, a lookup or a CSV file lacks what only a schema could have shown. */
export function describeUndecoded(schemaProblem: string): string {
  return `Some records could not be decoded, so only their bytes were read. ${schemaProblem}`;
}

function checkEnd({ status, direction }: PageUpdate<unknown>, lengthMax: number): string | null {
  if (status === "end") return null;
  const limit = {
    full: "The record limit",
    timeLimit: "The time limit",
    scanning: `The size limit of ${lengthMax >> 20} MiB`,
  }[status];
  const rest = direction === "backward" ? "older" : "newer";
  return `${limit} was reached, so ${rest} records may be missing. sordini consume has no limit.`;
}

/** Names the offsets that retention or a user has deleted while they were waiting to be read. */
export function describeDeleted(deleted: readonly Range[]): string | null {
  if (deleted.length === 0) return null;
  const total = deleted.reduce((sum, { from, to }) => sum + to - from, 0);
  const count = formatCount(total, "offset was", "offsets were");
  const named = deleted
    .slice(0, 10)
    .map(({ partition, from, to }) => `${from} to ${to - 1} of partition ${partition}`);
  if (deleted.length > named.length) named.push("and more");
  return `${count} deleted before being read: ${named.join(", ")}.`;
}

function describeNotices(update: PageUpdate<unknown>): string[] {
  const { unavailable, heldBackOffsets, filterError, schemaProblem } = update;
  const sentences: string[] = [];
  const [first] = unavailable;
  if (first !== undefined) {
    const numbers = unavailable.map(({ partition }) => partition).sort((a, b) => a - b);
    const subject = `${numbers.length === 1 ? "Partition" : "Partitions"} ${numbers.join(", ")}`;
    sentences.push(`${subject} could not be read completely: ${first.reason}`);
  }
  if (heldBackOffsets > 0) {
    const hidden = formatCount(heldBackOffsets, "offset");
    sentences.push(`An open transaction hides ${hidden} at the end.`);
  }
  if (filterError !== null) {
    sentences.push(`The filter failed for some records, which are left out: ${filterError}`);
  }
  if (schemaProblem !== null) sentences.push(describeUndecoded(schemaProblem));
  return sentences;
}
