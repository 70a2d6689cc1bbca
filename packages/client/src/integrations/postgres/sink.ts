import { backoffMs } from "@sordini/base";
import { timestampOf } from "../../cluster/offsets.ts";
import { partitionName } from "../../cluster/topic-partitions.ts";
import { checkOffset } from "../../consumer/start.ts";
import { NonRetriableError, RetryAfter } from "../../errors.ts";
import { maxProcessingMsDefault } from "../../limits.ts";
import { checkHandler, formatValue, invalid } from "../../options/options.ts";
import type { ClientApi } from "../../types/client.ts";
import type { PartitionPosition } from "../../types/consumer.ts";
import { isTransient } from "./failures.ts";
import { LastRecords } from "./last-records.ts";
import { rebuild } from "./rebuild.ts";
import { storeUntilRefused } from "./refused-records.ts";
import { findStarts } from "./starts.ts";
import { StoredOffsets } from "./stored-offsets.ts";
import { StoredWaits } from "./stored-waits.ts";
import { OffsetsTable } from "./table.ts";
import type { PostgresConnection, PostgresSink, PostgresSinkOptions } from "./types.ts";

/**
 * Creates a consumer that writes each record to PostgreSQL exactly once. It keeps its offsets in
 * the table `consumer_offsets`, which it creates if needed, and advances them in the transaction of
 * your writes. Throws like `client.consumer` for an invalid option.
 *
 * @example
 * await using sink = postgresSink(client, { pool, group: "archive" });
 * await sink.run("orders", async ({ records }, { db }) => {
 *   for (const { value } of records) await db.query("INSERT INTO orders VALUES ($1)", [value]);
 * });
 */
export function postgresSink<Db extends PostgresConnection>(
  client: ClientApi,
  options: PostgresSinkOptions<Db>,
): PostgresSink<Db> {
  checkSinkOptions(options);
  const { pool, from: _, outOfRange = refuseToSkip, ...consumerOptions } = options;
  const { offsets, waits } = tableUsersOf(client, options);
  const consumer = client.consumer({
    ...consumerOptions,
    outOfRange,
    startAt: (each) => offsets.load(each),
  });
  const run: PostgresSink<Db>["run"] = async (topics, handler, runOptions) => {
    checkHandler(handler, 'run("orders", ({ records }, { db }) => { ... })');
    const onIdleError = idleErrorListener(client);
    pool.on("error", onIdleError);
    let failures = 0;
    const retryIfTransient = (err: unknown): never => {
      if (runOptions?.retry !== undefined || !isTransient(err)) throw err;
      client.warnUser?.({ err }, `Retrying a batch for PostgreSQL: ${err.message || String(err)}`);
      throw new RetryAfter(backoffMs(++failures, { minMs: 100, maxMs: 5_000 }), { cause: err });
    };
    try {
      await consumer.runBatches(
        topics,
        async (batch, context) => {
          const { topic, partition } = batch;
          const to = await storeUntilRefused(batch, context.signal, (part) =>
            offsets.store(part, context.signal, (db, records) =>
              handler({ ...part, records }, { ...context, db }),
            ),
          ).catch(retryIfTransient);
          failures = 0;
          waits.wake();
          if (to !== null) await consumer.seek({ topic, partition, to });
        },
        runOptions,
      );
    } finally {
      pool.off("error", onIdleError);
    }
  };
  return {
    run,
    stored: (position, storedOptions) => waits.stored(position, storedOptions),
    rebuild: (topics, clear) =>
      rebuild(client, options, { topics, clear, openTable: () => offsets.openTable() }),
    close: (closeOptions) => consumer.close(closeOptions),
    probe: () => consumer.probe(),
    lag: () => consumer.lag(),
    pause: (partitions) => consumer.pause(partitions),
    resume: (partitions) => consumer.resume(partitions),
    [Symbol.asyncDispose]: () => consumer.close(),
  };
}

function tableUsersOf<Db extends PostgresConnection>(
  client: ClientApi,
  options: PostgresSinkOptions<Db>,
): { offsets: StoredOffsets<Db>; waits: StoredWaits<Db> } {
  const { pool, group, maxProcessingMs = maxProcessingMsDefault } = options;
  const table = new OffsetsTable(group);
  const lastRecords = new LastRecords(client, group, table);
  const shared = { pool, table, group, maxProcessingMs, lastRecords };
  const offsets = new StoredOffsets({
    ...shared,
    hasCommits: options.autoCommitMs !== false,
    listCommits: () => client.admin().listGroupOffsets(group),
    findStarts: (query) => findStarts(client, options, query),
  });
  const waits = new StoredWaits({
    ...shared,
    findTopicId: async (topic) => (await client.admin().describeTopics([topic]))[0]?.topicId ?? "",
    onIdleError: idleErrorListener(client),
  });
  return { offsets, waits };
}

/** The pool replaces an idle connection that is lost, but without a listener the process ends. */
function idleErrorListener(client: ClientApi): (err: Error) => void {
  return (err) =>
    client.warnUser?.({ err }, `Lost an idle connection to PostgreSQL: ${err.message}`);
}

function refuseToSkip(missing: PartitionPosition): never {
  throw new NonRetriableError(
    `${partitionName(missing)} has no offset ${missing.position}, where the sink must continue. ` +
      'If records were deleted, pass outOfRange: "earliest" to continue without them. ' +
      "If the log was replaced, correct next_offset in consumer_offsets. " +
      "In that case, also set topic_id and leader_epoch to NULL.",
  );
}

function checkSinkOptions(options: PostgresSinkOptions): void {
  const example = 'postgresSink(client, { pool: new Pool(), group: "archive" })';
  // A `Client` of `pg` has `connect` too, but only one connection.
  if (typeof options?.pool?.connect !== "function" || "escapeLiteral" in options.pool) {
    throw invalid(`pool must be a Pool of the pg package. Example: ${example}`);
  }
  if (typeof options.group !== "string") {
    throw invalid(`group must be a string, got ${formatValue(options.group)}. Example: ${example}`);
  }
  if ("startAt" in options) {
    throw invalid("A PostgreSQL sink starts at the offsets in consumer_offsets. Remove startAt.");
  }
  const { from = "earliest" } = options;
  if (from !== "committed" && timestampOf(from) === undefined) checkOffset(from as number);
}
