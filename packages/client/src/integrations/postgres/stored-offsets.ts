import { partitionName } from "../../cluster/topic-partitions.ts";
import { NonRetriableError } from "../../errors.ts";
import type { PartitionRecords } from "../../types/group.ts";
import type { Start, StartQuery } from "./starts.ts";
import { lend, permanentSqlState, sqlStateOf, transaction } from "./transaction.ts";
import type { PostgresConnection, PostgresPool } from "./types.ts";

// Even with IF NOT EXISTS, the statement needs the CREATE privilege, and fails in a race.
const createTable = `DO $$ BEGIN
  IF to_regclass('consumer_offsets') IS NULL THEN
    PERFORM pg_advisory_xact_lock(hashtext('consumer_offsets'));
    CREATE TABLE IF NOT EXISTS consumer_offsets (
      group_id text, topic text, partition integer, next_offset bigint NOT NULL,
      topic_id text, leader_epoch integer, PRIMARY KEY (group_id, topic, partition)
    );
  END IF;
END $$`;
const isThisRow = "group_id = $1 AND topic = $2 AND partition = $3";

/** A row of `consumer_offsets`. A null topic id or leader epoch accepts any log. */
interface Row {
  readonly partition: number;
  /** `pg` returns a bigint as a string. */
  readonly next_offset: string;
  readonly topic_id: string | null;
  readonly leader_epoch: number | null;
}

type Batch = PartitionRecords<{ readonly offset: number }>;
type Source = Pick<Batch, "topic" | "topicId" | "partition">;

export interface StoredOffsetsOptions<Db extends PostgresConnection> {
  readonly pool: PostgresPool<Db>;
  readonly group: string;
  /** How long a frozen process keeps a row locked, unless the connection has its own limit. */
  readonly idleTimeoutMs: number;
  readonly findStarts: (query: StartQuery) => Promise<readonly Start[]>;
}

/** A group's offsets in the table `consumer_offsets` (docs/design/sdk.md#the-postgresql-sink). */
export class StoredOffsets<Db extends PostgresConnection> {
  readonly #options: StoredOffsetsOptions<Db>;
  /** The offset of each partition that this process last saw in the database. */
  readonly #seen = new Map<string, number>();
  /** The partitions of a topic that are assigned together share one read. */
  readonly #reads = new Map<string, { sources: Source[]; rows: Promise<readonly Row[]> }>();

  constructor(options: StoredOffsetsOptions<Db>) {
    this.#options = options;
  }

  /** Returns the offset of the next record to store. Creates the table and the row if needed. */
  async load(source: Source): Promise<{ offset: number; leaderEpoch: number }> {
    const row = await this.#rowOf(source);
    const offset = Number(row.next_offset);
    this.#seen.set(partitionName(source), offset);
    return { offset, leaderEpoch: row.leader_epoch ?? -1 };
  }

  /**
   * Passes the records that are not stored yet to `write`, and advances the offset in the same
   * transaction. Returns null, or the offset to seek to if the database has lost commits, as in a
   * failover to an asynchronous replica. `lost` is aborted when the partition is lost.
   */
  async store<R extends { readonly offset: number }>(
    batch: PartitionRecords<R>,
    lost: AbortSignal,
    write: (db: Db, records: readonly R[]) => unknown,
  ): Promise<number | null> {
    const { pool, group, idleTimeoutMs } = this.#options;
    const { topic, partition, topicId, leaderEpoch, records, nextOffset } = batch;
    const key = [group, topic, partition];
    const seen = this.#seen.get(partitionName(batch)) ?? 0;
    const result = await transaction(pool, async (db) => {
      await db.query("SELECT set_config($1, $2, true) WHERE current_setting($1) = '0'", [
        "idle_in_transaction_session_timeout",
        idleTimeoutMs,
      ]);
      // With the lock, an old and a new owner cannot both read the same offset.
      const { rows } = await db.query(
        `SELECT *, txid_current()::text AS txid FROM consumer_offsets
         WHERE ${isThisRow} FOR UPDATE`,
        key,
      );
      const [row] = rows as (Row & { readonly txid: string })[];
      if (row === undefined) return null;
      if (!isSameLog(row, batch)) throw logReplaced(batch);
      const stored = Number(row.next_offset);
      // Transactions and compaction leave gaps, so the first record may be above `stored`.
      const unstored = records.filter(({ offset }) => offset >= stored);
      if (stored < seen || unstored.length === 0) return stored;
      await lend(db, (lent) => write(lent, unstored));
      const updated = await db.query(
        `UPDATE consumer_offsets SET next_offset = $4, topic_id = $5, leader_epoch = $6
         WHERE ${isThisRow} AND txid_current() = $7 RETURNING 1`,
        [...key, nextOffset, topicId, leaderEpoch, row.txid],
      );
      if (updated.rows.length === 0) throw transactionEnded(batch);
      return nextOffset;
    });
    // Without a result, the database has lost even the row.
    const stored = result ?? Number((await this.#rowOf(batch)).next_offset);
    // `load` may have been called since, for the next ownership of the partition.
    if (lost.aborted) return null;
    this.#seen.set(partitionName(batch), stored);
    return stored < nextOffset ? stored : null;
  }

  async #rowOf(source: Source): Promise<Row> {
    const { topic, partition, topicId } = source;
    let read = this.#reads.get(topic);
    if (read === undefined) {
      const sources: Source[] = [];
      read = { sources, rows: this.#readTopic(source, sources) };
      this.#reads.set(topic, read);
      queueMicrotask(() => this.#reads.delete(topic));
    }
    read.sources.push({ topic, partition, topicId });
    const row = (await read.rows).find((each) => each.partition === partition);
    if (row === undefined) {
      throw new Error(`${partitionName(source)} has no row in consumer_offsets yet. Try again.`);
    }
    if ((row.topic_id ?? topicId) !== topicId) throw logReplaced(source);
    return row;
  }

  /** Returns the topic's rows. It stores missing starts, because "latest" moves on. */
  async #readTopic({ topic, topicId }: Source, sources: readonly Source[]): Promise<Row[]> {
    const { pool, group, findStarts } = this.#options;
    const read = async (db: Db): Promise<Row[]> => {
      const text = "SELECT * FROM consumer_offsets WHERE group_id = $1 AND topic = $2";
      return (await db.query(text, [group, topic])).rows as Row[];
    };
    try {
      const rows = await transaction(pool, (db) => db.query(createTable).then(() => read(db)));
      const known = new Set(rows.map(({ partition }) => partition));
      const missing = sources.filter(({ partition }) => !known.has(partition));
      if (missing.length === 0) return rows;
      const isNew = rows.length === 0 && !missing.some((one) => this.#seen.has(partitionName(one)));
      const starts = await findStarts({ topic, missing: isNew ? null : missing }).catch(
        async (error: unknown) => {
          // Another member may have started since, and the group's commits would then be its own.
          const needsFrom = error instanceof NonRetriableError;
          if (needsFrom && (await transaction(pool, read)).length > 0) return [];
          throw error;
        },
      );
      return await transaction(pool, async (db) => {
        // Offset 0 is the start of any log, so it needs no topic id.
        await db.query(
          `INSERT INTO consumer_offsets (group_id, topic, partition, next_offset, topic_id)
           SELECT $1, $2, partition, "offset", CASE WHEN "offset" > 0 THEN $3 END
           FROM json_to_recordset($4) AS starts (partition integer, "offset" bigint)
           ORDER BY partition ON CONFLICT DO NOTHING`,
          [group, topic, topicId, JSON.stringify(starts)],
        );
        return read(db);
      });
    } catch (cause) {
      if (!permanentSqlState.test(sqlStateOf(cause))) throw cause;
      const { message: reason } = cause as Error;
      const message = `Cannot read or create the table consumer_offsets: ${reason}`;
      throw new NonRetriableError(message, { cause });
    }
  }
}

/**
 * Leader epochs never decrease within a log. For example, if the last stored record is offset 9 of
 * epoch 2, then neither offset 7 of epoch 3 nor offset 12 of epoch 1 can be in the same log.
 */
function isSameLog(row: Row, { topicId, leaderEpoch, records }: Batch): boolean {
  if ((row.topic_id ?? topicId) !== topicId) return false;
  if (row.leader_epoch === null || row.leader_epoch === leaderEpoch) return true;
  const last = Number(row.next_offset) - 1;
  const isLater = leaderEpoch > row.leader_epoch;
  return records.every(({ offset }) => (isLater ? offset > last : offset < last));
}

function logReplaced(source: Source): Error {
  return new NonRetriableError(
    `The log of ${partitionName(source)} was replaced by a new topic, a restore or an unclean ` +
      "election. In consumer_offsets, set next_offset to the first new record, and topic_id and " +
      "leader_epoch to NULL.",
  );
}

function transactionEnded(batch: Batch): Error {
  return new NonRetriableError(
    `The handler ended the sink's transaction, so ${partitionName(batch)} keeps its old offset. ` +
      "Remove COMMIT and ROLLBACK from the handler, and undo what it has committed of this batch.",
  );
}
