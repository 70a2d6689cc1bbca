import type { PartitionRecords, TopicPartition } from "@sordini/client";
import type { Pool, PoolClient } from "pg";
import { transaction } from "./database.ts";

const isThisRow = "group_id = $1 AND topic = $2 AND partition = $3";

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
  async load({ topic, partition }: TopicPartition): Promise<number> {
    const { rows } = await this.#pool.query<{ next_offset: string }>(
      `SELECT next_offset FROM consumer_offsets WHERE ${isThisRow}`,
      [this.#group, topic, partition],
    );
    const offset = Number(rows[0]?.next_offset ?? 0); // `pg` returns a bigint as a string.
    this.#seen.set(`${topic}-${partition}`, offset);
    return offset;
  }

  /**
   * Passes the records that are not stored yet to `write`, and advances the offset in the same
   * transaction. Returns the stored offset. If that is below `batch.nextOffset`, the database has
   * lost commits, as in a failover to an asynchronous replica, and the consumer must seek to it.
   */
  async store<R extends { readonly offset: number }>(
    { topic, partition, records, nextOffset }: PartitionRecords<R>,
    write: (db: PoolClient, records: readonly R[]) => Promise<void>,
  ): Promise<number> {
    const row = [this.#group, topic, partition];
    const seen = this.#seen.get(`${topic}-${partition}`) ?? 0;
    const result = await transaction(this.#pool, async (db) => {
      // This creates or locks the row, so an old and a new owner cannot both read the same offset.
      const { rows } = await db.query<{ next_offset: string }>(
        `INSERT INTO consumer_offsets VALUES ($1, $2, $3, 0)
         ON CONFLICT (group_id, topic, partition)
         DO UPDATE SET next_offset = consumer_offsets.next_offset RETURNING next_offset`,
        row,
      );
      const stored = Number(rows[0]?.next_offset);
      // Transactions and compaction leave gaps, so the first record may be above `stored`.
      const unstored = records.filter(({ offset }) => offset >= stored);
      if (stored < seen || unstored.length === 0) return stored;
      await write(db, unstored);
      const update = `UPDATE consumer_offsets SET next_offset = $4 WHERE ${isThisRow}`;
      await db.query(update, [...row, nextOffset]);
      return nextOffset;
    });
    this.#seen.set(`${topic}-${partition}`, result);
    return result;
  }
}
