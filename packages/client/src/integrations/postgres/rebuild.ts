import { topicNameOf } from "../../consumer/start.ts";
import { checkHandler, formatValue, invalid } from "../../options/options.ts";
import type { ClientApi } from "../../types/client.ts";
import type { Sources } from "../../types/consumer.ts";
import type { Topic } from "../../types/topic.ts";
import { findStarts, type Start } from "./starts.ts";
import type { OffsetsTable } from "./table.ts";
import { lend, transaction } from "./transaction.ts";
import type { PostgresConnection, PostgresSinkOptions } from "./types.ts";

interface Rebuild<Db> {
  readonly topics: Sources<Topic>;
  readonly clear: (db: Db) => unknown;
  readonly openTable: () => Promise<OffsetsTable>;
}

/** Implements `PostgresSink.rebuild`. */
export async function rebuild<Db extends PostgresConnection>(
  client: ClientApi,
  options: PostgresSinkOptions<Db>,
  { topics, clear, openTable }: Rebuild<Db>,
): Promise<void> {
  const { pool, group } = options;
  checkHandler(clear, 'rebuild("orders", (db) => db.query("TRUNCATE orders"))');
  const given = [topics].flat();
  if (given.length === 0 || given.some((topic) => topic instanceof RegExp)) {
    throw invalid(`rebuild needs one or more topics by name, got ${formatValue(topics)}`);
  }
  const names = [...new Set(given.map(topicNameOf))];
  const admin = client.admin();
  const offsets: Start[] = [];
  for (const { name: topic, partitions } of await admin.describeTopics(names)) {
    const missing = partitions.map(({ partition }) => ({ topic, partition }));
    offsets.push(...(await findStarts(client, options, { topic, missing })));
  }
  const table = await openTable();
  await transaction(pool, async (db) => {
    // A recreated topic may have fewer partitions than it has rows.
    await db.query(
      `UPDATE ${table.name} SET next_offset = 0, topic_id = NULL, leader_epoch = NULL
       WHERE group_id = $1 AND topic = ANY($2)`,
      [group, names],
    );
    await db.query(
      `INSERT INTO ${table.name} (group_id, topic, partition, next_offset, leader_epoch)
       SELECT $1, topic, partition, "offset", -1
       FROM json_to_recordset($2) AS starts (topic text, partition integer, "offset" bigint)
       ON CONFLICT (group_id, topic, partition)
       DO UPDATE SET next_offset = excluded.next_offset, leader_epoch = -1`,
      [group, JSON.stringify(offsets)],
    );
    await lend(db, clear);
    // This shows that `clear` has left no failed statement, before the commits are changed.
    await db.query("SET CONSTRAINTS ALL IMMEDIATE");
    // The reset refuses a running sink, which would not notice the rebuild in an idle partition.
    await admin.resetGroupOffsets(group, { offsets });
  });
}
