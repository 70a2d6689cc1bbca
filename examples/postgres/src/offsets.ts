import { NonRetriableError, type PartitionRecords, type StoredOffset } from "@sordini/client";
import type { Pool, PoolClient } from "pg";
import { transaction } from "./database.ts";

const isThisRow = "group_id = $1 AND topic = $2 AND partition = $3";

interface Row {
  readonly next_offset: string; // `pg` returns a bigint as a string.
  readonly topic_id: string | null;
  readonly leader_epoch: number | null;
}

type Batch = PartitionRecords<{ readonly offset: number }>;
type Source = Pick<Batch, "topic" | "topicId" | "partition">;

/** A group's offsets in the table `consumer_offsets`. It knows nothing about payments. */
export class StoredOffsets {
  readonly #pool: Pool;
  readonly #group: string;
  /** The offset of each partition that this process last saw in the database. */
  readonly #seen = new Map<string, number>();

  constructor(pool: Pool, group: string) {
    this.#pool = pool;
    this.#group = group;
  }

  /** Returns the offset of the next record to store, which is 0 for a new partition. */
  async load(source: Source): Promise<StoredOffset> {
    const { topic, partition, topicId } = source;
    const { rows } = await this.#pool.query<Row>(
      `SELECT * FROM consumer_offsets WHERE ${isThisRow}`,
      [this.#group, topic, partition],
    );
    if ((rows[0]?.topic_id ?? topicId) !== topicId) throw logReplaced(source);
    const offset = Number(rows[0]?.next_offset ?? 0);
    this.#seen.set(`${topic}-${partition}`, offset);
    return { offset, leaderEpoch: rows[0]?.leader_epoch ?? -1 };
  }

  /**
   * Passes the records that are not stored yet to `write`, and advances the offset in the same
   * transaction. Returns the stored offset. If that is below `batch.nextOffset`, the database has
   * lost commits, as in a failover to an asynchronous replica, and the consumer must seek to it.
   * Throws a `NonRetriableError` if the stored offset refers to a log that has been replaced.
   */
  async store<R extends { readonly offset: number }>(
    batch: PartitionRecords<R>,
    write: (db: PoolClient, records: readonly R[]) => Promise<void>,
  ): Promise<number> {
    const { topic, partition, records, nextOffset } = batch;
    const row = [this.#group, topic, partition];
    const seen = this.#seen.get(`${topic}-${partition}`) ?? 0;
    const result = await transaction(this.#pool, async (db) => {
      // This creates or locks the row, so an old and a new owner cannot both read the same offset.
      const { rows } = await db.query<Row>(
        `INSERT INTO consumer_offsets VALUES ($1, $2, $3, 0)
         ON CONFLICT (group_id, topic, partition)
         DO UPDATE SET next_offset = consumer_offsets.next_offset RETURNING *`,
        row,
      );
      if (!isSameLog(rows[0] as Row, batch)) throw logReplaced(batch);
      const stored = Number(rows[0]?.next_offset);
      // Transactions and compaction leave gaps, so the first record may be above `stored`.
      const unstored = records.filter(({ offset }) => offset >= stored);
      if (stored < seen || unstored.length === 0) return stored;
      await write(db, unstored);
      await db.query(
        `UPDATE consumer_offsets SET next_offset = $4, topic_id = $5, leader_epoch = $6
         WHERE ${isThisRow}`,
        [...row, nextOffset, batch.topicId, batch.leaderEpoch],
      );
      return nextOffset;
    });
    this.#seen.set(`${topic}-${partition}`, result);
    return result;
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

function logReplaced({ topic, partition }: Source): Error {
  return new NonRetriableError(
    `The log of ${topic}-${partition} was replaced. If it was restored, see after-restore.ts. ` +
      "After a new topic or an unclean election, set next_offset in consumer_offsets to the " +
      "first new record, and topic_id and leader_epoch to NULL.",
  );
}
