import type { RecordMetadata } from "@sordini/client";
import { describe, expect, onTestFinished, test } from "vitest";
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

function start(options: Options = {}) {
  const sink = newSink({ stopAtEnd: false, ...options });
  const running = sink.run(topic(), insert);
  onTestFinished(async () => void (await Promise.all([sink.close(), running])));
  return sink;
}

function at(offset: number): RecordMetadata {
  return { topic: name, partition: 0, offset };
}

const briefly = { timeoutMs: 1_000 };

describe.runIf(programs)("sink.stored", () => {
  useSinks();

  test.for(["this", "another"])("no read is stale if %s sink stores the record", async (which) => {
    const running = start();
    const sink = which === "this" ? running : newSink({ pool: newPool({}) });
    let fresh = 0;
    for (let n = 0; n < 100; n++) {
      await sink.stored(await client.producer().send(name, { key: `${n}`, value: `${n}` }));
      fresh += (await pool.query("SELECT FROM t WHERE v = $1", [`${n}`])).rows.length;
    }
    expect(fresh).toBe(100);
  });

  test("a thousand waits leave the sink its share of a single connection", async () => {
    const single = newPool({ max: 1 });
    const sink = start({ pool: single });
    let queuedMax = 0;
    single.on("acquire", () => (queuedMax = Math.max(queuedMax, single.waitingCount)));
    const waits = Array.from({ length: 1_000 }, (_, offset) => sink.stored(at(offset)));
    await send("a".repeat(1_000));
    await Promise.all(waits);
    expect(await stored()).toHaveLength(1_000);
    expect(queuedMax).toBeLessThan(4);
  });

  test("says how far the group is, and creates no table", async () => {
    await send("ab");
    await expect(newSink().stored(at(0), briefly)).rejects.toThrow("has no row for it");
    await expect(pool.query("SELECT FROM consumer_offsets")).rejects.toThrow("does not exist");
    await drain();
    await expect(newSink().stored(at(2), briefly)).rejects.toMatchObject({
      name: "TimeoutError",
      message:
        `Group "${name}" has not stored offset 2 of ${name}-0 within 1.0 s. ` +
        "The next offset that it will store is 2.",
    });
  });

  test("trusts no offset from before a rebuild, or of an earlier topic", async () => {
    await send("ab");
    const sink = newSink();
    await sink.run(topic(), insert);
    await sink.stored(at(1));
    await newSink().rebuild(name, (db) => db.query("TRUNCATE t"));
    await expect(sink.stored(at(1), briefly)).rejects.toThrow("will store is 0");
    await drain();
    await client.admin().deleteTopics([name]);
    await client.admin().createTopics([{ name, partitions: 2 }]);
    await send("x");
    await expect(sink.stored(at(0), briefly)).rejects.toThrow("another topic of that name");
  });

  test("continues after a lost connection, with only the SELECT privilege", async () => {
    await drain();
    await pool.query("CREATE ROLE reader LOGIN; GRANT USAGE ON SCHEMA public TO reader");
    const sink = newSink({ pool: newPool({ user: "reader" }) });
    await expect(sink.stored(at(0))).rejects.toThrow("permission denied");
    await pool.query("GRANT SELECT ON consumer_offsets TO reader");
    const read = sink.stored(at(0)).then(stored);
    const end = `SELECT pg_terminate_backend(pid) FROM pg_stat_activity
      WHERE usename = 'reader' AND query = 'COMMIT'`;
    await expect.poll(async () => (await pool.query(end)).rowCount).toBe(1);
    await send("a");
    await drain();
    expect(await read).toBe("a");
  });

  test("refuses a bad position, a missing topic and an aborted signal", async () => {
    const sink = newSink();
    await expect(sink.stored(at(-1))).rejects.toThrow("without acks: 0");
    await expect(sink.stored(undefined as never)).rejects.toThrow("stored needs the topic");
    await expect(sink.stored({ ...at(0), topic: "missing" })).rejects.toMatchObject({
      code: "UNKNOWN_TOPIC_OR_PARTITION",
    });
    const signal = AbortSignal.timeout(50);
    await expect(sink.stored(at(0), { signal })).rejects.toSatisfy((e) => e === signal.reason);
  });
});
