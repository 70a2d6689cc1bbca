// These tests run the programs against a real PostgreSQL and a real broker.

import { globSync, readFileSync, rmSync, statSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { NodeTracerProvider } from "@opentelemetry/sdk-trace-node";
import type { Bytes } from "@sordini/client";
import { SordiniInstrumentation } from "@sordini/client/opentelemetry";
import { transaction } from "@sordini/client/postgres";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { payments } from "../src/balances.ts";
import { addToOutbox, publishOutbox } from "../src/outbox.ts";
import { Fixture } from "./fixture.ts";
import { PostgresServer, programs } from "./postgres-server.ts";

let server: PostgresServer;

beforeAll(async () => {
  if (programs === undefined) return undefined;
  server = new PostgresServer();
  await server.start();
  return () => server.close();
});

describe.runIf(programs)("the relay", () => {
  test("publishes a row that commits after a row with a higher id was read", async () => {
    const fixture = await Fixture.start(server);
    await transaction(fixture.pool, async (db) => {
      await addToOutbox(db, await fixture.nextRow("slow"));
      await fixture.pay(1, "quick");
      // The relay reads row 2, and cannot delete it before row 1 has committed.
      await db.query("LOCK outbox IN SHARE MODE");
      fixture.spawn("relay");
      await fixture.untilBlocked();
    });
    expect(await fixture.expectPublished()).toEqual({ duplicates: 0 });
  });

  test("keeps the order of each key with concurrent writers and three relays", async () => {
    const fixture = await Fixture.start(server);
    const relays = [1, 2, 3].map(() => fixture.spawn("relay"));
    const { later } = await transaction(fixture.pool, async (db) => {
      await addToOutbox(db, await fixture.nextRow("ada"));
      const blocked = fixture.pay(1, "ada");
      await fixture.untilBlocked();
      return { later: blocked };
    });
    await later;
    await fixture.expectPublished();
    await fixture.pay(2000);
    expect(await fixture.expectPublished()).toEqual({ duplicates: 0 });
    for (const relay of relays) await relay.kill();
  });

  test.for(["kill", "pause"] as const)(
    "repeats one batch after a %s before its delete, and the sink removes the duplicates",
    async (fault) => {
      const fixture = await Fixture.start(server);
      await fixture.pay(600);
      const first = await fixture.whileLocked("outbox", async () => {
        const relay = fixture.spawn("relay");
        await fixture.untilBlocked();
        await relay[fault]();
        await fixture.discardBlocked();
        return relay;
      });
      // The sink gets the two copies in different batches in one case, and in one in the other.
      if (fault === "pause") await fixture.spawn("sink").printed("Storing");
      const second = fixture.spawn("relay");
      expect(await fixture.expectPublished()).toEqual({ duplicates: 500 });
      await second.stop();
      if (fault === "pause") {
        first.resume();
        await fixture.pay(20);
      }
      expect(await fixture.expectPublished()).toEqual({ duplicates: 500 });
      fixture.spawn("sink");
      await fixture.expectBalances();
    },
  );

  test("continues the writer's trace, whether or not it has tracing itself", async () => {
    const fixture = await Fixture.start(server);
    const provider = new NodeTracerProvider();
    provider.register();
    const producer = fixture.client.producer({ transactionalId: "traced" });
    for (const enabled of [false, true]) {
      const instrumentation = new SordiniInstrumentation({ enabled });
      onTestFinished(() => instrumentation.disable());
      const { traceId } = await provider.getTracer("test").startActiveSpan("pay", async (span) => {
        await fixture.pay(1, "ada");
        return span.spanContext();
      });
      await publishOutbox(fixture.pool, producer);
      await fixture.expectPublished();
      expect((await fixture.published()).at(-1)?.headers.get("traceparent")).toContain(traceId);
    }
  });

  test("survives a broker outage that outlasts its lock", async () => {
    const fixture = await Fixture.start(server);
    const relay = fixture.spawn("relay");
    await fixture.pay(20);
    await fixture.expectPublished();
    await fixture.cluster.node(1).kill();
    await fixture.pay(100);
    const locks = () => fixture.count("FROM pg_stat_activity WHERE query LIKE 'SELECT id, uuid%'");
    await expect.poll(locks).toBe(1);
    await expect.poll(locks).toBe(0);
    await fixture.cluster.node(1).start();
    expect(await fixture.expectPublished()).toEqual({ duplicates: 0 });
    await relay.stop();
  });
});

describe.runIf(programs)("a sink that is replaced", () => {
  test.for(["kill", "pause"] as const)("stores nothing twice after a %s", async (fault) => {
    const fixture = await Fixture.start(server);
    const first = fixture.spawn("sink");
    await fixture.send(100);
    await fixture.expectBalances();
    await fixture.whileLocked("balances", async () => {
      await fixture.send(100);
      await fixture.untilBlocked();
      await first[fault]();
    });
    const second = fixture.spawn("sink");
    await fixture.expectBalances();
    if (fault === "kill") return;
    first.resume();
    await second.stop();
    await fixture.send(100);
    await fixture.expectBalances();
    await first.stop();
  });
});

describe.runIf(programs)("the sink", () => {
  test("passes the gaps of transactions and compaction, and keeps invalid records", async () => {
    const fixture = await Fixture.start(server, {
      "cleanup.policy": "compact",
      "min.cleanable.dirty.ratio": "0",
      "segment.ms": "100",
    });
    const producer = fixture.client.producer({ transactionalId: "gaps" });
    const write = async (end: "commit" | "abort", key: string, value: Bytes | null) => {
      await using tx = await producer.transaction();
      await tx.send("payments", { key, value, partition: 0 });
      await tx[end]();
    };
    const pay = async (key: string) => write("commit", key, (await fixture.nextRow(key)).value);
    const encode = async (cents: number) =>
      (await fixture.client.encode(payments, { value: { cents } })).value;
    for (const key of ["ada", "bob"]) {
      await write("commit", key, await encode(-1));
      await write("abort", `aborted-${key}`, await encode(-2));
      await write("commit", `invalid-${key}`, key === "ada" ? "{" : await encode(2 ** 31));
      await pay(key);
      const countAfterRoll = async () => {
        await pay(`filler-${fixture.expected.length}`);
        return (await fixture.published()).filter((record) => record.key === key).length;
      };
      await expect.poll(countAfterRoll).toBe(1);
      const sink = fixture.spawn("sink");
      await fixture.expectBalances();
      await sink.kill();
    }
    expect(await fixture.count("FROM invalid_records")).toBe(2);
  });

  test("reads again what the database has lost, while running and after a restart", async () => {
    const fixture = await Fixture.start(server);
    const sink = fixture.spawn("sink");
    await fixture.send(100);
    await fixture.expectBalances();
    await fixture.pool.query(`CREATE TABLE old_offsets AS TABLE consumer_offsets;
      CREATE TABLE old_balances AS TABLE balances`);
    const restore = `TRUNCATE consumer_offsets, balances;
      INSERT INTO consumer_offsets TABLE old_offsets; INSERT INTO balances TABLE old_balances`;
    await fixture.send(100);
    await fixture.expectBalances();
    await fixture.pool.query(restore);
    await fixture.send(100);
    await fixture.expectBalances();
    await sink.stop();
    await fixture.pool.query(restore);
    fixture.spawn("sink");
    await fixture.expectBalances();
  });

  test("counts new payments whose outbox has used their ids before", async () => {
    const fixture = await Fixture.start(server);
    fixture.spawn("relay");
    fixture.spawn("sink");
    await fixture.pay(10);
    await fixture.expectPublished();
    await fixture.expectBalances();
    // A second database starts at 1 too, and one that has lost commits repeats its last ids.
    await fixture.pool.query("ALTER TABLE outbox ALTER id RESTART");
    await fixture.pay(10);
    await fixture.expectPublished();
    await fixture.expectBalances();
  });
});

describe.runIf(programs)("a replaced log", () => {
  test("stops a running and a restarted sink, until its offsets are corrected", async () => {
    const fixture = await Fixture.start(server);
    const running = fixture.spawn("sink");
    await fixture.send(100);
    await fixture.expectBalances();
    await fixture.client.admin().deleteTopics([payments.name]);
    await fixture.client.admin().createTopics([{ name: payments.name, partitions: 4 }]);
    await fixture.send(200);
    await running.failed();
    const restarted = fixture.spawn("sink");
    await restarted.failed();
    for (const sink of [running, restarted]) await sink.printed("was replaced");
    await fixture.pool.query(
      "UPDATE consumer_offsets SET next_offset = 0, topic_id = NULL, leader_epoch = NULL",
    );
    fixture.spawn("sink");
    await fixture.expectBalances();
  });
});

describe.runIf(programs)("a restored topic", () => {
  test.for(["ahead of", "behind"])("gets every row once, with a sink %s it", async (position) => {
    const fixture = await Fixture.start(server);
    const [relay, sink] = [fixture.spawn("relay"), fixture.spawn("sink")];
    const publish = async () => {
      await fixture.pay(20);
      expect(await fixture.expectPublished()).toEqual({ duplicates: 0 });
    };
    await publish();
    await fixture.expectBalances();
    if (position === "behind") await sink.stop();
    await publish();
    await fixture.run("sordini", "backup", "create");
    const backupTime = new Date().toISOString();
    await publish();
    if (position === "ahead of") await fixture.expectBalances();
    await Promise.all([relay.stop(), sink.stop()]);

    await fixture.client.admin().deleteTopics([payments.name]);
    await fixture.pay(20);
    await fixture.run("sordini", "restore", "--topic", payments.name, "--at", backupTime);
    for (const count of [20, 0]) {
      const output = await fixture.run("node", "src/after-restore.ts", backupTime, payments.name);
      expect(output).toContain(`Returned ${count} rows`);
    }
    fixture.spawn("relay");
    fixture.spawn("sink");
    await publish();
    await fixture.expectBalances();
  });

  test("gets the rows of a gap in its backup, unless they had expired", async () => {
    const fixture = await Fixture.start(server);
    const relay = fixture.spawn("relay");
    await fixture.pay(20);
    await fixture.expectPublished();
    await relay.stop();
    await fixture.pool.query(
      `UPDATE outbox_history SET published_at = now() - interval '6 days';
       INSERT INTO outbox_history
       VALUES (0, gen_random_uuid(), 'payments', 'ada', '', '[]', now() - interval '8 days')`,
    );
    const { id } = await fixture.client.admin().createBackup();
    const backupTime = new Date().toISOString();
    await fixture.client.admin().deleteTopics([payments.name]);
    const store = fileURLToPath(fixture.cluster.objectStoreUrl);
    for (const path of globSync(`${store}/**`)) {
      if (statSync(path).isFile() && readFileSync(path).includes("outbox-id")) rmSync(path);
    }

    const restore = ["restore", "--topic", payments.name, "--backup", id];
    await fixture.run("sordini", ...restore, "--accept-gaps", payments.name);
    const output = await fixture.run("node", "src/after-restore.ts", backupTime, payments.name);
    expect(output).toContain("Returned 20 rows");
    fixture.spawn("relay");
    expect(await fixture.expectPublished()).toEqual({ duplicates: 0 });
  });
});

describe.runIf(programs)("both programs", () => {
  test("survive a crash of the database, and a rebalance while it is down", async () => {
    const fixture = await Fixture.start(server);
    const [relay, sink] = [fixture.spawn("relay"), fixture.spawn("sink")];
    const crashInTransaction = fixture.whileLocked("balances", async () => {
      await fixture.pay(100);
      await fixture.untilBlocked();
      await server.crash();
    });
    await expect(crashInTransaction).rejects.toThrow(/connection|EPIPE/i);
    await fixture.send(100);
    const joiner = fixture.spawn("sink");
    await relay.printed("Cannot publish");
    await sink.printed("Cannot store");
    await joiner.printed("startAt");
    await server.start();
    await fixture.pay(100);
    await expect.poll(() => fixture.count("FROM inbox")).toBe(200);
    await expect.poll(() => fixture.count("FROM outbox")).toBe(0);
    await fixture.expectBalances();
    for (const program of [relay, sink, joiner]) await program.stop();
  });

  test("count each payment once under load, with repeated kills and rebalances", async () => {
    const fixture = await Fixture.start(server);
    const done = new AbortController();
    const load = async () => {
      while (!done.signal.aborted) await Promise.all([fixture.pay(5), fixture.send(5)]);
    };
    const faults = async () => {
      let [relay, sink] = [fixture.spawn("relay"), fixture.spawn("sink")];
      await sink.printed("Storing");
      for (let round = 0; round < 6; round++) {
        const old = { relay, sink };
        [relay, sink] = [fixture.spawn("relay"), fixture.spawn("sink")];
        await Promise.all([old.relay.printed("Published"), sink.printed("Storing")]);
        await Promise.all([old.relay.kill(), round % 3 === 2 ? old.sink.stop() : old.sink.kill()]);
      }
    };
    await Promise.all([load(), faults().finally(() => done.abort())]);
    await expect.poll(() => fixture.count("FROM outbox")).toBe(0);
    // A killed relay's open transaction hides later records until the coordinator aborts it.
    const counted = `FROM balances HAVING sum(payments) >= ${fixture.expected.length}`;
    await expect.poll(() => fixture.count(counted)).toBe(1);
    await fixture.expectBalances();
  });
});
