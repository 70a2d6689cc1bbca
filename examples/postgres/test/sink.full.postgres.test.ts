// These tests call `@sordini/client/postgres` directly, with a real PostgreSQL and a real broker.

import { NonRetriableError } from "@sordini/client";
import { transaction } from "@sordini/client/postgres";
import { Client as PgClient } from "pg";
import { describe, expect, test } from "vitest";
import { programs } from "./postgres-server.ts";
import {
  client,
  drain,
  insert,
  name,
  newPool,
  newSink,
  pool,
  send,
  server,
  stored,
  topic,
  useSinks,
} from "./sinks.ts";

describe.runIf(programs)("postgresSink", () => {
  useSinks();

  test("creates its table when many sinks start together", async () => {
    await send("a");
    await Promise.all([1, 2, 3, 4, 5, 6].map((index) => drain({ group: `${name}-${index}` })));
    expect(await stored()).toBe("aaaaaa");
  });

  test("needs no CREATE privilege once the table exists, and says so before", async () => {
    await pool.query("CREATE ROLE app LOGIN; GRANT USAGE ON SCHEMA public TO app");
    const limited = newPool({ user: "app" });
    await expect(drain({ pool: limited })).rejects.toThrow(/consumer_offsets: permission denied/);
    // This is the table of the example in 1.0.0-rc.4, which had no row for an unread partition.
    await pool.query(`CREATE TABLE consumer_offsets (group_id text, topic text, partition integer,
      next_offset bigint NOT NULL, topic_id text, leader_epoch integer,
      PRIMARY KEY (group_id, topic, partition));
      INSERT INTO consumer_offsets VALUES ('${name}', '${name}', 0, 1);
      GRANT SELECT, INSERT, UPDATE ON t, consumer_offsets TO app`);
    await send("ab");
    await send("c", 1);
    await drain({ pool: limited });
    expect(await stored()).toBe("bc");
  });

  test.for(["", "SELECT"])("gives a second team its own table, with grants %j", async (grant) => {
    await send("a");
    await drain();
    const user = await newTeam(grant);
    await drain({ group: `${name}-b`, pool: newPool({ user }) });
    await drain({ group: `${name}-b`, pool: newPool({ user }) });
    expect(await stored()).toBe("aa");
    expect((await pool.query(`TABLE ${user}.consumer_offsets`)).rowCount).toBe(2);
  });

  test("finds its table later in the search_path, and never hides it", async () => {
    await send("a");
    await drain();
    await send("b");
    const user = await newTeam("SELECT");
    const options = { pool: newPool({ user }), from: "earliest" } as const;
    await expect(drain(options)).rejects.toThrow("permission denied");
    await pool.query(`GRANT INSERT, UPDATE ON consumer_offsets TO ${user}`);
    await drain({ ...options, group: `${name}-b` });
    await drain(options);
    expect(await stored()).toBe("aabb");
  });

  test("does not hide a table that it may not read, if its group has commits", async () => {
    await send("a");
    await drain();
    const options = { pool: newPool({ user: await newTeam("") }), from: "earliest" } as const;
    await expect(drain(options)).rejects.toThrow(/may not read public.consumer_offsets/);
    await expect(newSink(options).rebuild(topic(), () => {})).rejects.toThrow("may not read");
    expect(await stored()).toBe("a");
  });

  test.for(["SET LOCAL", "SET"])("keeps its table if the handler runs %s", async (set) => {
    const sink = newSink({ pool: newPool({ max: 1 }) });
    await send("a");
    await send("b", 1);
    await sink.run(topic(), async (batch, context) => {
      await context.db.query("SET LOCAL search_path TO public");
      await insert(batch, context);
      await context.db.query(`${set} search_path TO tenant`);
    });
    await drain();
    expect(await stored()).toBe("ab");
  });

  test("names the record with a NUL character, and the advice works", async () => {
    await send(`${"a".repeat(123)}\0${"b".repeat(376)}`);
    const message = expect.stringMatching(/record at offset 123 of .*-0: .* next_offset to 124 /);
    await expect(drain()).rejects.toMatchObject({ code: "22021", message, stack: message });
    expect(await stored()).toBe("a".repeat(123));
    await pool.query(`UPDATE consumer_offsets SET next_offset = 124, leader_epoch = NULL
      WHERE partition = 0`);
    await drain();
    expect(await stored()).toBe("a".repeat(123) + "b".repeat(376));
  });

  test.for([
    ["NUL in JSON", "\0", (value: string) => `SELECT '${JSON.stringify(value)}'::jsonb`],
    ["NUL in a query", "\0", (value: string) => `SELECT '${value}'`],
    ["a constraint", "a", (value: string) => `INSERT INTO t VALUES ('${value}')`],
  ] as const)("names the record that fails because of %s", async ([, bad, textOf]) => {
    await pool.query("ALTER TABLE t ADD UNIQUE (v) DEFERRABLE INITIALLY DEFERRED");
    await send(`abc${bad}de`);
    const ran = newSink().run(topic(), async ({ records }, { db }) => {
      for (const { value } of records) await db.query(textOf(value!));
    });
    await expect(ran).rejects.toThrow("the record at offset 3 of");
  });

  test.for([
    ["SELECT 1 / 0", "its error was caught"],
    ["ROLLBACK", "ended the sink's transaction"],
  ] as const)("keeps the batch if the handler runs %s and returns", async ([text, message]) => {
    await send("ab");
    const ran = newSink().run(topic(), async (batch, context) => {
      await insert(batch, context);
      await context.db.query(text).catch(() => {});
    });
    await expect(ran).rejects.toThrow(message);
    await drain();
    expect(await stored()).toBe("ab");
  });

  test("has a transaction that rejects if its COMMIT rolls back", async () => {
    const swallowing = transaction(pool, (db) => db.query("SELECT 1 / 0").catch(() => {}));
    await expect(swallowing).rejects.toThrow("its error was caught");
  });

  test("retries after losing its connections, and limits how long it can hold a lock", async () => {
    await send("ab");
    const errors: unknown[] = [];
    await newSink({ maxProcessingMs: 7_000 }).run(
      topic(),
      async (batch, { db, attempt }) => {
        await insert(batch, { db });
        const limit = await db.query("SHOW idle_in_transaction_session_timeout");
        expect(Object.values(limit.rows[0])).toEqual(["7s"]);
        if (attempt > 1) return;
        const ended = new Promise((resolve) => db.once("end", resolve));
        await pool.query(`SELECT pg_terminate_backend(pid) FROM pg_stat_activity
          WHERE pid <> pg_backend_pid() AND backend_type = 'client backend'`);
        await ended;
      },
      { retry: { attempts: 5, backoffMs: 0 }, onError: (error) => errors.push(error) },
    );
    expect(String(errors[0])).toContain("administrator command");
    expect(await stored()).toBe("ab");
  });

  test("outlasts a restart of the database and a serialization failure by default", async () => {
    await send("ab");
    let calls = 0;
    let restarted = Promise.resolve();
    await newSink().run(topic(), async (batch, { db }) => {
      await insert(batch, { db });
      if (++calls === 1) await db.query("DO $$ BEGIN RAISE serialization_failure; END $$");
      if (calls !== 2) return;
      await server.crash();
      restarted = server.start();
    });
    await restarted;
    expect([calls, await stored()]).toEqual([3, "ab"]);
  });

  test("does not take a handler's own lost connection for the database's", async () => {
    await send("a");
    const error = Object.assign(new Error("The API is down"), { code: "ECONNREFUSED" });
    await expect(newSink().run(topic(), () => Promise.reject(error))).rejects.toBe(error);
  });

  test("keeps the batch if a query is pending when the handler returns", async () => {
    await send("ab");
    const ran = newSink().run(topic(), (batch, context) => void insert(batch, context));
    await expect(ran).rejects.toThrow("await");
    expect(await stored()).toBe("");
    await drain();
    expect(await stored()).toBe("ab");
  });

  test("refuses a query after the handler has returned", async () => {
    await send("a");
    let late = (): unknown => null;
    await newSink().run(topic(), (batch, context) => void (late = () => insert(batch, context)));
    expect(late).toThrow("await");
  });

  test.for(["", "a"])("stops at deleted records after %j, and the advice works", async (first) => {
    if (first !== "") await send(first);
    await drain();
    await send("bc");
    const beforeOffset = first.length + 1;
    await client.admin().deleteRecords([{ topic: name, partition: 0, beforeOffset }]);
    await expect(drain()).rejects.toThrow('outOfRange: "earliest"');
    await drain({ outOfRange: "earliest" });
    await drain();
    expect(await stored()).toBe(`${first}c`);
  });

  test("starts at the log's start if that is above 0", async () => {
    await send("abc");
    await client.admin().deleteRecords([{ topic: name, partition: 0, beforeOffset: 2 }]);
    await drain();
    expect(await stored()).toBe("c");
  });

  test("applies from only at its first start, and reads an added partition whole", async () => {
    await send("a");
    await drain({ from: "latest" });
    await client.admin().createPartitions([{ name, count: 3 }]);
    await Promise.all([send("b"), send("c", 1), send("d", 2)]);
    await drain({ from: "latest" });
    expect(await stored()).toBe("bcd");
  });

  test("starts at a time", async () => {
    const records = [1, 2].map((day) => ({ value: `${day}`, timestampMs: day, partition: 0 }));
    await client.producer().sendMany(name, [...records, { ...records[0]!, partition: 1 }]);
    await drain({ from: new Date(2) });
    expect(await stored()).toBe("2");
  });

  test.for([
    ["committed", "b"],
    ["earliest", "ab"],
  ] as const)("asks where to start if only the group has offsets: %s", async ([from, expected]) => {
    await send("a");
    await client.consumer({ group: name, stopAtEnd: true }).run(name, () => {});
    await send("b");
    await expect(drain()).rejects.toThrow('pass from: "committed"');
    await drain({ from });
    await drain();
    expect(await stored()).toBe(expected);
  });

  test("reads everything again if the database loses even its rows", async () => {
    await using sink = newSink({ stopAtEnd: false });
    const ran = sink.run(topic(), insert);
    await send("ab");
    await expect.poll(stored).toBe("ab");
    await pool.query("TRUNCATE t, consumer_offsets");
    await send("c");
    await expect.poll(stored).toBe("abc");
    await sink.close();
    await ran;
  });

  test("stores only what another owner has not, and waits for that owner's commit", async () => {
    await drain();
    await send("abc");
    const { ran } = await transaction(pool, async (db) => {
      await db.query("UPDATE consumer_offsets SET next_offset = 2 WHERE partition = 0");
      const blocked = drain();
      const waiting = "SELECT FROM pg_stat_activity WHERE wait_event_type = 'Lock'";
      await expect.poll(async () => (await pool.query(waiting)).rowCount).toBe(1);
      return { ran: blocked };
    });
    await ran;
    expect(await stored()).toBe("c");
  });

  // The sink reads only "b", which has offset 1 and leader epoch 0. An earlier epoch is thus -2.
  test.for([
    ["next_offset = 3, leader_epoch = 1", ""],
    ["next_offset = 2, leader_epoch = 0", ""],
    ["next_offset = 1, leader_epoch = -2", "b"],
    ["next_offset = 2, leader_epoch = -2", "was replaced"],
    ["next_offset = 2, leader_epoch = 1", "was replaced"],
    ["next_offset = 1, topic_id = 'another'", "was replaced"],
  ] as const)("tells a replaced log from a repeat or an election: %s", async ([row, expected]) => {
    await send("ab");
    await send("x", 1);
    const onAssigned = () => pool.query(`UPDATE consumer_offsets SET ${row} WHERE partition = 0`);
    const outcome = await drain({ from: 1, onAssigned }).then(stored, (error) =>
      error instanceof NonRetriableError ? /was replaced/.exec(error.message)?.[0] : error,
    );
    expect(outcome).toBe(expected);
  });

  test("refuses options with which it could not keep its promise", async () => {
    const refuse = (options: object) => () => newSink(options);
    expect(refuse({ pool: new PgClient() })).toThrow("pool must be a Pool");
    expect(refuse({ group: undefined })).toThrow("group must be a string");
    expect(refuse({ startAt: () => 0 })).toThrow("Remove startAt");
    expect(refuse({ from: "yesterday" })).toThrow("Invalid position");
    const options = { deadLetter: "dead", concurrency: 1 };
    await expect(newSink().run(topic(), insert, options)).rejects.toThrow("deadLetter");
  });
});

/** Creates a role with a schema of its own, which comes first in its search_path. */
async function newTeam(grants: string): Promise<string> {
  const user = `team_${name}`;
  await pool.query(`CREATE ROLE ${user} LOGIN; CREATE SCHEMA AUTHORIZATION ${user};
    GRANT USAGE ON SCHEMA public TO ${user}; GRANT INSERT ON t TO ${user}`);
  if (grants !== "") await pool.query(`GRANT ${grants} ON consumer_offsets TO ${user}`);
  return user;
}
