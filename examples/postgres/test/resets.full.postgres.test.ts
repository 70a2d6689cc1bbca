// These tests change a sink's commits or its log from outside.

import type { Client, ConsumerOptions } from "@sordini/client";
import { postgresSink } from "@sordini/client/postgres";
import type { PoolClient } from "pg";
import { describe, expect, test } from "vitest";
import { programs } from "./postgres-server.ts";
import {
  client,
  drain,
  insert,
  name,
  newPool,
  newSink,
  type Options,
  pool,
  send,
  stored,
  topic,
  useSinks,
} from "./sinks.ts";

const truncate = (db: PoolClient) => db.query("TRUNCATE t");
const reset = (to: "earliest" | "latest" | number) =>
  client
    .admin()
    .resetGroupOffsets(
      name,
      typeof to === "number"
        ? { offsets: [{ topic: name, partition: 0, offset: to }] }
        : { to, topics: [name] },
    );
const commits = async () =>
  (await client.admin().listGroupOffsets(name)).map(({ offset }) => offset);
const failure = (options?: Options) => drain(options).then(() => "It ran", String);

describe.runIf(programs)("a sink", () => {
  useSinks();

  test.for([
    ["earliest", "aabbcxxy"],
    [1, "abbcxy"],
    ["latest", "abx"],
  ] as const)("stops after a reset to %s, and can follow it", async ([to, expected]) => {
    await Promise.all([send("ab"), send("x", 1)]);
    await drain();
    await Promise.all([send("c"), send("y", 1)]);
    await reset(to);
    const moved = await commits();
    expect(await failure()).toContain("were reset");
    const advice = /UPDATE consumer_offsets.*/.exec(await failure())?.[0];
    expect([await stored(), await commits()]).toEqual(["abx", moved]);
    await pool.query(advice!);
    await drain();
    expect(await stored()).toBe(expected);
  });

  test("notices a reset before its first record, and forgets it with the group", async () => {
    await drain();
    await send("a");
    await reset("latest");
    expect(await failure()).toContain("were reset");
    await client.admin().deleteGroups([name]);
    await drain();
    expect(await stored()).toBe("a");
  });

  test("takes no lagging commit for a reset, even after a reset that changed nothing", async () => {
    await send("a");
    await drain();
    await reset(1);
    await send("bc");
    // The sink starts and stores "b", but crashes before it commits that.
    const crashing = newSink().run(topic(), () => Promise.reject(new Error("crash")));
    await expect(crashing).rejects.toThrow("crash");
    await pool.query(`INSERT INTO t VALUES ('b');
      UPDATE consumer_offsets SET next_offset = 2 WHERE partition = 0`);
    expect(await commits()).toEqual([1, 0]);
    await drain();
    expect(await stored()).toBe("abc");
  });

  test("takes neither a restored database nor a corrected row for a reset", async () => {
    await send("ab");
    await drain();
    const restore = "DELETE FROM t WHERE v = 'b'; UPDATE consumer_offsets SET next_offset = 1";
    await pool.query(`${restore} WHERE partition = 0`);
    await drain();
    // A restored cluster has commits that no member has made, and `after-restore.ts` does this.
    await reset("earliest");
    await pool.query("UPDATE consumer_offsets SET topic_id = NULL, leader_epoch = NULL");
    await drain();
    expect(await stored()).toBe("ab");
  });

  test.for([{}, { autoCommitMs: false }] as const)(
    "replaces another client's group with several instances and %j",
    async (options) => {
      await Promise.all([send("ab"), send("xy", 1)]);
      await reset("latest");
      const start = () => drain({ from: "earliest", ...options });
      await Promise.all([start(), start(), start()]);
      await start();
      expect(await stored()).toBe("abxy");
    },
  );

  test("is rebuilt in one transaction, by a role that may only read and write", async () => {
    await Promise.all([send("abc"), send("x", 1)]);
    await drain({ from: "latest" });
    await pool.query(`CREATE ROLE builder LOGIN; GRANT USAGE ON SCHEMA public TO builder;
      GRANT SELECT, INSERT, UPDATE ON consumer_offsets TO builder; GRANT ALL ON t TO builder;
      INSERT INTO t VALUES ('old')`);
    await client.admin().deleteRecords([{ topic: name, partition: 0, beforeOffset: 1 }]);
    const sink = newSink({ pool: newPool({ user: "builder" }), from: "latest" });
    const failing = (db: PoolClient) => db.query("TRUNCATE t; TRUNCATE missing").catch(() => {});
    await expect(sink.rebuild(name, failing)).rejects.toThrow("rolled back");
    await sink.run(topic(), insert);
    expect(await stored()).toBe("old");
    await reset(2);
    await expect(sink.run(topic(), insert)).rejects.toThrow("sink.rebuild");
    await sink.rebuild(topic(), truncate);
    expect([await stored(), await commits()]).toEqual(["", [1, 0]]);
    await sink.run(topic(), insert);
    expect(await stored()).toBe("bcx");
  });

  test("is not rebuilt while it runs, or without a topic's name", async () => {
    await send("a");
    await using running = newSink({ stopAtEnd: false });
    const ran = running.run(topic(), insert);
    await expect.poll(stored).toBe("a");
    const rebuilt = newSink().rebuild(name, truncate);
    await expect(rebuilt).rejects.toMatchObject({ code: "NON_EMPTY_GROUP" });
    await expect(newSink().rebuild([], truncate)).rejects.toThrow("by name");
    await send("b");
    await expect.poll(stored).toBe("ab");
    await running.close();
    await ran;
  });

  test.for(["xyz", "x"])("notices a topic with %j without topic ids", async (letters) => {
    await send("ab");
    await withoutIds().run(topic(), insert);
    await client.admin().deleteTopics([name]);
    await client.admin().createTopics([{ name, partitions: 2 }]);
    await send(letters);
    await expect(withoutIds().run(topic(), insert)).rejects.toThrow("was replaced");
    await withoutIds().rebuild(name, truncate);
    await withoutIds().run(topic(), insert);
    expect(await stored()).toBe(letters);
  });

  test("continues without topic ids after retention, and after an older sink", async () => {
    await send("ab");
    await withoutIds().run(topic(), insert);
    await client.admin().deleteRecords([{ topic: name, partition: 0, beforeOffset: 2 }]);
    await send("c");
    await withoutIds().run(topic(), insert);
    await send("de");
    await pool.query(`INSERT INTO t VALUES ('d');
      UPDATE consumer_offsets SET next_offset = 4 WHERE next_offset = 3`);
    await withoutIds().run(topic(), insert);
    expect(await stored()).toBe("abcde");
  });
});

/** Creates a sink that sees the substitute ids of a cluster without topic ids. */
function withoutIds() {
  const topicId = `name:${name}`;
  const consumer = ({ startAt, ...options }: ConsumerOptions) => {
    if (startAt === undefined) return client.consumer(options);
    const real = client.consumer({ ...options, startAt: (each) => startAt({ ...each, topicId }) });
    const runBatches = real.runBatches.bind(real);
    real.runBatches = (topics, handler) =>
      runBatches(topics, (batch, context) => handler({ ...batch, topicId }, context));
    return real;
  };
  const hiding = { consumer, admin: () => client.admin() } as Client;
  return postgresSink(hiding, { pool, group: name, stopAtEnd: true });
}
