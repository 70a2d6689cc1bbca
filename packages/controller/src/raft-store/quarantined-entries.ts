import { ByteWriter, utf8Encode } from "@sordini/base";
import type { Entry, LogId } from "@sordini/raft";
import type { QuarantineRequest } from "@sordini/storage";
import { quarantinedCopiesMax } from "../limits.ts";
import type { RaftFiles } from "./raft-files.ts";
import { snapshotName } from "./snapshot-file.ts";

// A copy is the file `quarantine-<term>-<index>-<leadership id>-<entry count>-<status>.jsonl`,
// named after its last entry, and may have a `.snapshot` file too. The name identifies the entries,
// so a copy that a crash has interrupted is overwritten when the truncation is repeated.

/** The end of a Raft log, which the leader may lack. */
export interface EntriesAtRisk extends Pick<QuarantineRequest, "status"> {
  /** The snapshot that precedes the entries, if it is at risk too. */
  readonly snapshot: LogId | null;
  readonly entries: readonly Entry[];
  readonly last: LogId;
}

const prefix = "quarantine-";

/** Returns the name of a copy without its extension. Names sort from the oldest to the newest. */
export function quarantineName({ last, entries, status }: EntriesAtRisk): string {
  const padded = (value: number) => String(value).padStart(16, "0");
  const lastId = `${padded(last.term)}-${padded(last.index)}-${last.leadershipId ?? 0}`;
  return `${prefix}${lastId}-${entries.length}-${status}`;
}

/**
 * Writes a durable copy, and removes the oldest copies of the same status that exceed
 * `quarantinedCopiesMax`. Rejects on an I/O error, and the entries must then stay in the log.
 */
export async function quarantineEntries(files: RaftFiles, atRisk: EntriesAtRisk): Promise<void> {
  const name = quarantineName(atRisk);
  await files.write(`${name}.jsonl`, toJsonLines(atRisk.entries));
  const snapshot = atRisk.snapshot && (await files.read(snapshotName(atRisk.snapshot)));
  if (snapshot !== null) await files.write(`${name}.snapshot`, snapshot);
  const others = (await files.list())
    .filter((file) => file.startsWith(prefix) && file.endsWith(`-${atRisk.status}.jsonl`))
    .map((file) => file.replace(".jsonl", ""))
    .filter((other) => other !== name);
  for (const oldest of others.toSorted().slice(0, 1 - quarantinedCopiesMax)) {
    await files.remove(`${oldest}.snapshot`);
    await files.remove(`${oldest}.jsonl`);
  }
}

/** Metadata records are already JSON, so they are copied without being decoded. */
function toJsonLines(entries: readonly Entry[]): Uint8Array {
  const writer = new ByteWriter(1024);
  for (const { index, term, body } of entries) {
    writer.raw(utf8Encode(`{"index":${index},"term":${term}`));
    if (body.kind === "records") writer.raw(utf8Encode(`,"records":`)).raw(body.payload);
    if (body.kind === "voters") writer.raw(utf8Encode(`,"voters":${JSON.stringify(body.voters)}`));
    writer.raw(utf8Encode("}\n"));
  }
  return writer.written;
}
