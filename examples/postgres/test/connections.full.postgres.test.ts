// These tests break the way between a sink and its database.

import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { join } from "node:path";
import { NonRetriableError } from "@sordini/client";
import { describe, expect, onTestFinished, test } from "vitest";
import { hasPgBouncer, programs } from "./postgres-server.ts";
import {
  drain,
  insert,
  newPool,
  newSink,
  pool,
  send,
  server,
  stored,
  topic,
  useSinks,
} from "./sinks.ts";

/** The sink then looks at its connections twice a second. */
const impatient = { maxProcessingMs: 10_000 };

describe.runIf(programs)("a sink", () => {
  useSinks();

  test("waits for a standby's promotion", async () => {
    await send("a");
    const own = newPool({});
    let promoted: Promise<unknown> = Promise.resolve();
    let calls = 0;
    await newSink({ pool: own }).run(topic(), async (batch, context) => {
      if (++calls > 1) return insert(batch, context);
      await server.crash();
      await server.startAsStandby();
      // The sink releases its lost connection, and then one on which it could not write.
      promoted = once(own, "connect")
        .then(([db]) => once(db, "end"))
        .then(() => newPool({}).query("SELECT pg_promote()"));
      return null;
    });
    await promoted;
    expect(await stored()).toBe("a");
  });

  test.for(["BEGIN", "INSERT INTO t", "COMMIT"])("leaves a silent connection at %s", async (at) => {
    await send("ab");
    let trigger: string | null = null;
    const port = await startProxy((request) => {
      if (trigger === null || !request.includes(trigger)) return false;
      trigger = null;
      return true;
    });
    const onAssigned = () => void (trigger ??= at);
    await drain({ pool: newPool({ host: "127.0.0.1", port }), onAssigned, ...impatient });
    expect([await stored(), trigger]).toEqual(["ab", null]);
  });

  test("retries after the pool's query_timeout", async () => {
    await send("a");
    let calls = 0;
    await newSink({ pool: newPool({ query_timeout: 500 }) }).run(topic(), (batch, context) =>
      ++calls === 1 ? context.db.query("SELECT pg_sleep(0.7)") : insert(batch, context),
    );
    expect(await stored()).toBe("a");
  });

  test.for([10, 1])("lets a slow query finish, with a pool of %i", async (max) => {
    await send("a");
    let calls = 0;
    await newSink({ pool: newPool({ max }), ...impatient }).run(topic(), (_, { db }) =>
      db.query(`SELECT pg_sleep(2.5), ${++calls}`),
    );
    expect(calls).toBe(1);
  });

  test("does not take a query with a missing parameter for PgBouncer's error", async () => {
    await send("a");
    const ran = newSink().run(topic(), (_, { db }) => db.query("SELECT $1::int, $2::int", [1]));
    await expect(ran).rejects.toMatchObject({ code: "08P01" });
    await expect(ran).rejects.not.toThrow("skip the record");
  });

  test.for(["wrong", ""])("rejects the password %j", async (password) => {
    await pool.query("DROP ROLE IF EXISTS guarded; CREATE ROLE guarded LOGIN PASSWORD 'secret'");
    const ran = drain({ pool: newPool({ user: "guarded", password }) });
    await expect(ran).rejects.toThrow(NonRetriableError);
    await expect(ran).rejects.toThrow(/Cannot log in.*password/);
  });

  test("rejects a password that has changed while it ran", async () => {
    await pool.query(
      `DROP ROLE IF EXISTS guarded; CREATE ROLE guarded SUPERUSER LOGIN PASSWORD 'a'`,
    );
    await send("a");
    const own = newPool({ user: "guarded", password: "a", maxUses: 1 });
    const onAssigned = () => pool.query("ALTER ROLE guarded PASSWORD 'b'");
    const retry = { attempts: Infinity };
    const ran = newSink({ pool: own, onAssigned }).run(topic(), insert, { retry });
    await expect(ran).rejects.toThrow("password authentication failed");
  });

  test.runIf(hasPgBouncer)("outlasts a crash behind PgBouncer, but no wrong login", async () => {
    await using _ = await server.startPgBouncer();
    const login = { port: 6432, password: "secret" };
    for (const wrong of [{ password: "wrong" }, { user: "nobody" }, { database: "none" }]) {
      const ran = drain({ pool: newPool({ ...login, ...wrong }) });
      await expect(ran).rejects.toThrow("Cannot log in");
    }
    await send("ab");
    const codes: unknown[] = [];
    await newSink({ pool: newPool(login) }).run(topic(), async (batch, { db }) => {
      await insert(batch, { db });
      if (codes.length > 0) return;
      const { rows } = await db.query("SELECT pg_backend_pid() AS pid");
      const sleeping = db.query("SELECT pg_sleep(60)");
      process.kill(rows[0].pid, "SIGKILL");
      await sleeping.catch((error) => {
        codes.push(error.code);
        throw error;
      });
    });
    expect([codes, await stored()]).toEqual([["08P01"], "ab"]);
  });
});

/** Forwards connections to the server. One goes silent after a request that `isLast` selects. */
async function startProxy(isLast: (request: Buffer) => boolean): Promise<number> {
  const proxy = createServer({ noDelay: true }, (near) => {
    const far = connect(join(server.directory, ".s.PGSQL.5432"));
    let isSilent = false;
    far.on("data", (bytes) => isSilent || near.write(bytes));
    near.on("data", (bytes: Buffer) => {
      if (!isSilent) far.write(bytes);
      isSilent ||= isLast(bytes);
    });
    // The server does not learn that the sink has left, and so keeps the transaction's locks.
    near.on("error", () => {}).on("close", () => isSilent || far.destroy());
    far.on("error", () => {}).on("close", () => isSilent || near.destroy());
    onTestFinished(() => void far.destroy());
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void proxy.close());
  return (proxy.address() as AddressInfo).port;
}
