import { type ConsumedRecord, SerializationError, string } from "@sordini/client";
import { jsonSchema } from "@sordini/client/json-schema";
import type { PoolClient } from "pg";

export const payments = {
  name: "payments",
  key: string,
  value: jsonSchema<{ cents: number }>({
    type: "object",
    properties: { cents: { type: "integer" } },
    required: ["cents"],
  }),
} as const;

type PaymentRecord = ConsumedRecord<string, { cents: number }>;

interface Payment {
  readonly account: string;
  readonly cents: number;
  /** Null if the record was not published from the outbox. */
  readonly outboxUuid: string | null;
}

/** Adds payments to their balances, in the open transaction of `db`. This is not idempotent. */
export async function addToBalances(db: PoolClient, records: readonly PaymentRecord[]) {
  const valid: Payment[] = [];
  for (const record of records) {
    const payment = parse(record);
    if (payment === null) await storeInvalid(db, record);
    else valid.push(payment);
  }
  const unique = await withoutDuplicates(db, valid);
  await db.query(
    `INSERT INTO balances
     SELECT account, sum(cents), count(*) FROM unnest($1::text[], $2::int[]) AS p (account, cents)
     GROUP BY account ORDER BY account
     ON CONFLICT (account) DO UPDATE
     SET cents = balances.cents + excluded.cents, payments = balances.payments + excluded.payments`,
    [unique.map(({ account }) => account), unique.map(({ cents }) => cents)],
  );
}

/** Returns null for a record that PostgreSQL would refuse at every attempt. */
function parse(record: PaymentRecord): Payment | null {
  try {
    const { key: account, value, headers } = record;
    const outboxUuid = headers.get("outbox-uuid") ?? null;
    if (account === null || !isIndexable(account) || !isIndexable(outboxUuid ?? "")) return null;
    if (!value || Math.abs(value.cents) >= 2 ** 31) return null;
    return { account, cents: value.cents, outboxUuid };
  } catch (error) {
    if (error instanceof SerializationError) return null;
    throw error;
  }
}

function isIndexable(text: string): boolean {
  return text.length <= 500 && !text.includes("\0");
}

async function storeInvalid(db: PoolClient, { topic, partition, offset, rawValue }: PaymentRecord) {
  const row = [topic, partition, offset, rawValue];
  await db.query("INSERT INTO invalid_records VALUES ($1, $2, $3, $4)", row);
}

/** A row that the relay published twice has two offsets, so only its UUID shows the duplicate. */
async function withoutDuplicates(db: PoolClient, all: readonly Payment[]): Promise<Payment[]> {
  const { rows } = await db.query<{ outbox_uuid: string }>(
    "INSERT INTO inbox SELECT unnest($1::text[]) ON CONFLICT DO NOTHING RETURNING outbox_uuid",
    [all.flatMap(({ outboxUuid }) => outboxUuid ?? [])],
  );
  const newIds = new Set(rows.map((row) => row.outbox_uuid));
  // `delete` returns true only once, which removes a second copy in the same batch.
  return all.filter(({ outboxUuid }) => outboxUuid === null || newIds.delete(outboxUuid));
}
