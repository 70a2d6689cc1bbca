// Stores a payment and its record in one transaction. It does not connect to the cluster.

import { createPool, transaction } from "./database.ts";
import { addToOutbox } from "./outbox.ts";

const [account, amount] = process.argv.slice(2);
const cents = Number(amount);
if (account === undefined || !Number.isInteger(cents)) {
  console.error("Usage: node src/pay.ts ACCOUNT CENTS, for example: node src/pay.ts ada 250");
  process.exit(2);
}

const pool = createPool();
await transaction(pool, async (db) => {
  await db.query("INSERT INTO payments (account, cents) VALUES ($1, $2)", [account, cents]);
  await addToOutbox(db, { topic: "payments", key: account, value: JSON.stringify({ cents }) });
});
await pool.end();
