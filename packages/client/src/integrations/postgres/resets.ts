// Notices that a tool has moved the group's commits (docs/design/sdk.md#resets-of-a-sink).

import { quoted } from "@sordini/base";
import { NonRetriableError } from "../../errors.ts";
import type { OffsetsTable, Row } from "./table.ts";
import type { PostgresConnection } from "./types.ts";
import { type WatchOptions, watchedTransaction } from "./watched-transaction.ts";

interface Subject {
  readonly group: string;
  readonly topic: string;
}

interface AssignedRow {
  readonly row: Row;
  /** The committed offset, unless there is none or the SDK has committed it. */
  readonly foreign: number | undefined;
}

/**
 * Throws `NonRetriableError` if a foreign commit differs from its row. A row without a leader epoch
 * is newer than the commit, and so is exempt. It gets -1 once no such commit contradicts it.
 */
export async function checkResets<Db extends PostgresConnection>(
  options: WatchOptions<Db> & { readonly table: OffsetsTable },
  subject: Subject,
  assigned: readonly AssignedRow[],
): Promise<void> {
  const differs = ({ row, foreign }: AssignedRow): boolean =>
    foreign !== undefined && foreign !== Number(row.next_offset);
  const moved = assigned.filter((each) => differs(each) && each.row.leader_epoch !== null);
  if (moved.length > 0) throw wasReset(subject, moved);
  const agreed = assigned.filter((each) => !differs(each) && each.row.leader_epoch === null);
  if (agreed.length === 0) return;
  await watchedTransaction(options, (db) =>
    db.query(
      `UPDATE ${options.table.name} SET leader_epoch = -1
       WHERE group_id = $1 AND topic = $2 AND partition = ANY($3) AND leader_epoch IS NULL`,
      [subject.group, subject.topic, agreed.map(({ row }) => row.partition)],
    ),
  );
}

function wasReset({ group, topic }: Subject, moved: readonly AssignedRow[]): Error {
  const [{ row: first, foreign: to }] = moved as [AssignedRow];
  const more = moved.length > 1 ? `, and likewise in ${moved.length - 1} more` : "";
  const values = moved.map(({ row, foreign }) => `(${row.partition}, ${foreign})`).join(", ");
  return new NonRetriableError(
    `The offsets of group ${quoted(group)} were reset, but a PostgreSQL sink continues from the ` +
      `table consumer_offsets. The table has ${first.next_offset} and the group has ${to} in ` +
      `partition ${first.partition} of "${topic}"${more}. Choose one of these:\n` +
      "- To empty your tables and fill them again, call this once before run, with every topic " +
      "that fills them:\n" +
      `    await sink.rebuild(["${topic}"], (db) => db.query("TRUNCATE ..."))\n` +
      "- To follow the reset, which repeats or skips the records in between:\n" +
      "    UPDATE consumer_offsets SET next_offset = reset.to, leader_epoch = NULL " +
      `FROM (VALUES ${values}) AS reset (part, "to") WHERE group_id = ` +
      `'${group.replaceAll("'", "''")}' AND topic = '${topic}' AND partition = reset.part\n` +
      "- To undo the reset, delete the group with `sordini group delete`.",
  );
}
