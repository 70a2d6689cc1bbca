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

interface FoundTable {
  readonly name: string;
  readonly readable: boolean;
  readonly writable: boolean;
}

const find = `SELECT format('%s.%I', relnamespace::regnamespace, relname) AS name,
    has_table_privilege(oid, 'SELECT') AS readable,
    has_any_column_privilege(oid, 'INSERT, UPDATE') AS writable
  FROM pg_class WHERE oid = to_regclass($1)`;

/** The table `consumer_offsets` that a group uses. */
export class OffsetsTable {
  /** `open` adds the schema, because a handler may change the `search_path`. It is safe in SQL. */
  name = "consumer_offsets";
  readonly #group: string;

  constructor(group: string) {
    this.#group = group;
  }

  /**
   * Uses the table in the `search_path` if the role may write it, or if it shows rows of the group.
   * Otherwise it creates one in `current_schema()`, which hides the other. Unless `mayHide` is
   * true, it does not hide one that it cannot read, and returns that one's name instead of null.
   */
  async open(db: PostgresConnection, { mayHide }: { mayHide: boolean }): Promise<string | null> {
    const [found] = (await db.query(find, [this.name])).rows as FoundTable[];
    if (found?.writable || (found?.readable && (await this.#showsGroup(db, found)))) {
      this.name = found.name;
      return null;
    }
    if (found?.readable === false && !mayHide) return found.name;
    // Even with IF NOT EXISTS, the statement needs the CREATE privilege, and fails in a race.
    await db.query("SELECT pg_advisory_xact_lock(hashtext('consumer_offsets'))");
    await db.query(`CREATE TABLE IF NOT EXISTS ${this.name} (
      group_id text, topic text, partition integer, next_offset bigint NOT NULL,
      topic_id text, leader_epoch integer, PRIMARY KEY (group_id, topic, partition)
    )`);
    const [created] = (await db.query(find, [this.name])).rows as [FoundTable];
    this.name = created.name;
    return null;
  }

  /** Returns the group's rows for these topics. Unlike `open`, it never creates the table. */
  async rowsIfAny(db: PostgresConnection, topics: string[]): Promise<(Row & { topic: string })[]> {
    const exists = "SELECT WHERE to_regclass($1) IS NOT NULL";
    if ((await db.query(exists, [this.name])).rows.length === 0) return [];
    const text = `SELECT * FROM ${this.name} WHERE group_id = $1 AND topic = ANY($2)`;
    return (await db.query(text, [this.#group, topics])).rows as (Row & { topic: string })[];
  }

  async #showsGroup(db: PostgresConnection, { name }: FoundTable): Promise<boolean> {
    const { rows } = await db.query(`SELECT FROM ${name} WHERE group_id = $1`, [this.#group]);
    return rows.length > 0;
  }
}
