import { Client } from "@sordini/client";
import { postgresSink } from "@sordini/client/postgres";
import Fastify from "fastify";
import { Pool } from "pg";
import { z } from "zod";
import { events } from "./wallet.ts";

const { SORDINI_BOOTSTRAP = "127.0.0.1:9092", PORT, REBUILD } = process.env;
await using client = new Client({ bootstrap: SORDINI_BOOTSTRAP });
const pool = new Pool({ allowExitOnIdle: true });
const sink = postgresSink(client, { pool, group: "wallet-balances" });
if (REBUILD) await sink.rebuild(events.name, (db) => db.query("TRUNCATE wallets"));
process.once("SIGTERM", () => void sink.close());

const index = z.coerce.number().int().nonnegative();
await using api = Fastify({ forceCloseConnections: true });
api.get<{ Params: { account: string } }>("/accounts/:account", async ({ params, query }, reply) => {
  const { data, error } = z.object({ partition: index, offset: index }).safeParse(query);
  if (error) return reply.code(400).send({ message: z.prettifyError(error) });
  await sink.stored({ topic: events.name, ...data }, { timeoutMs: 30_000 });
  const { rows } = await pool.query("SELECT * FROM wallets WHERE account = $1", [params.account]);
  return rows[0] ?? reply.callNotFound();
});
console.log(`Listening on ${await api.listen({ host: "127.0.0.1", port: Number(PORT) })}`);

const upsert = "INSERT INTO wallets VALUES ($1, $2) ON CONFLICT (account) DO UPDATE SET cents = $2";
await sink.run(events, async ({ records }, { db }) => {
  for (const { key, value } of records) await db.query(upsert, [key, value?.balance]);
});
