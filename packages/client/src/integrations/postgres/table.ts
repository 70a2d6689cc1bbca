import type { foreignOffset } from "../../group/start-at.ts";
import type { ConsumedRecord } from "../../types/consumer.ts";
import type { PartitionRecords } from "../../types/group.ts";
import type { PostgresConnection } from "./types.ts";

export const isThisRow = "group_id = $1 AND topic = $2 AND partition = $3";

/** A row of `consumer_offsets`. */
export interface Row {
  readonly partition: number;
  /** `pg` returns a bigint as a string. */
  readonly next_offset: string;
  /** Null accepts any log. */
  readonly topic_id: string | null;
  /** -1 is unknown. So is null, which also says that the row is new or was corrected by hand. */
  readonly leader_epoch: number | null;
}

export type Batch<R = ConsumedRecord<unknown, unknown>> = PartitionRecords<R>;

export interface Source extends Pick<Batch, "topic" | "topicId" | "partition"> {
  readonly [foreignOffset]?: number;
}

/**
 * Creates the table in `current_schema()`, unless the `search_path` has one that the role may
 * write, or that shows rows of the group. A new table would hide the offsets in such a table.
 */
export async function createTable(db: PostgresConnection, group: string): Promise<void> {
  const { rows } = await db.query(
    `SELECT WHERE has_any_column_privilege(to_regclass('consumer_offsets'), 'INSERT, UPDATE')`,
  );
  if (rows.length > 0 || (await showsGroup(db, group))) return;
  // Even with IF NOT EXISTS, the statement needs the CREATE privilege, and fails in a race.
  await db.query("SELECT pg_advisory_xact_lock(hashtext('consumer_offsets'))");
  await db.query(`CREATE TABLE IF NOT EXISTS consumer_offsets (
    group_id text, topic text, partition integer, next_offset bigint NOT NULL,
    topic_id text, leader_epoch integer, PRIMARY KEY (group_id, topic, partition)
  )`);
}

async function showsGroup(db: PostgresConnection, group: string): Promise<boolean> {
  const readable = "SELECT WHERE has_table_privilege(to_regclass('consumer_offsets'), 'SELECT')";
  if ((await db.query(readable)).rows.length === 0) return false;
  const { rows } = await db.query("SELECT FROM consumer_offsets WHERE group_id = $1", [group]);
  return rows.length > 0;
}
