// Stores a payment and its record in one transaction.

import { Client } from "@sordini/client";
import { transaction } from "@sordini/client/postgres";
import { payments } from "./balances.ts";
import { createPool } from "./database.ts";
import { addToOutbox } from "./outbox.ts";

const [account, amount] = process.argv.slice(2);
const cents = Number(amount);
if (account === undefined || !Number.isInteger(cents)) {
  console.error("Usage: node src/pay.ts ACCOUNT CENTS, for example: node src/pay.ts ada 250");
  process.exit(2);
}

await using client = new Client({ bootstrap: process.env.SORDINI_BOOTSTRAP ?? "127.0.0.1:9092" });
// Only a client's first call needs the cluster, so a running service outlasts an outage.
const encoded = await client.encode(payments, { key: account, value: { cents } });
const pool = createPool();
await transaction(pool, async (db) => {
  await db.query("INSERT INTO payments (account, cents) VALUES ($1, $2)", [account, cents]);
  await addToOutbox(db, { topic: payments.name, ...encoded });
});
await pool.end();
