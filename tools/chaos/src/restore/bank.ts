// Each transfer is a transaction on three topics, so a torn one creates or destroys money.

import assert from "node:assert/strict";
import type { Client, NewTopic } from "@sordini/client";
import { begin, commit } from "./load.ts";

const compacted = {
  "cleanup.policy": "compact",
  "min.cleanable.dirty.ratio": "0.01",
  "segment.ms": "1000",
};
export const bankTopics = [
  { name: "checking", partitions: 3, config: compacted },
  { name: "ledger", partitions: 3 },
  { name: "savings", partitions: 2, config: compacted },
] satisfies NewTopic[];

const customerCount = 8;
const initialBalance = 1_000_000;
const abortedFraction = 0.2;

/** The accounts of one customer, as the committed transfers have left them. */
export interface Customer {
  readonly key: string;
  checking: number;
  savings: number;
  transferCount: number;
}

/** Reads every record of a topic that a `read_committed` consumer gets, as text. */
export async function readTopic(client: Client, topic: string) {
  const isolation = "read_committed";
  await using consumer = client.consumer({ from: "earliest", stopAtEnd: true, isolation });
  const textOf = (bytes: Uint8Array | null) => Buffer.from(bytes ?? []).toString();
  const records: { key: string; value: string }[] = [];
  for await (const { key, value } of consumer.subscribe(topic)) {
    records.push({ key: textOf(key), value: textOf(value) });
  }
  return records;
}

/** Reads the accounts. Throws if a customer's money has changed, or does not match the ledger. */
export async function auditBank(client: Client): Promise<Customer[]> {
  const all = await Promise.all(bankTopics.map(({ name }) => readTopic(client, name)));
  return Array.from({ length: customerCount }, (_, index) => {
    const key = `customer-${index}`;
    const [checkings = [], amounts = [], saved = []] = all.map((records) =>
      records.filter((each) => each.key === key).map(({ value }) => Number(value)),
    );
    const [checking, savings] = [checkings.at(-1) ?? initialBalance, saved.at(-1) ?? 0];
    assert.equal(checking + savings, initialBalance, `A transfer of ${key} is torn`);
    const transferred = amounts.reduce((sum, amount) => sum + amount, 0);
    assert.equal(transferred, savings, `The ledger of ${key} does not match the balances`);
    return { key, checking, savings, transferCount: amounts.length };
  });
}

/** Makes transfers without a pause until `signal` aborts, and updates `customer` after each. */
export async function transferUntil(client: Client, customer: Customer, signal: AbortSignal) {
  const { key } = customer;
  await using producer = client.producer({ transactionalId: key });
  while (!signal.aborted) {
    const tx = await begin(producer);
    if (tx === null) continue;
    const amount = 1 + Math.floor(Math.random() * 100);
    const balances = { checking: customer.checking - amount, savings: customer.savings + amount };
    for (const [topic, value] of Object.entries({ ...balances, ledger: amount })) {
      // A failed send makes the commit fail.
      await Promise.allSettled([tx.send(topic, { key, value: String(value) })]);
    }
    if (Math.random() < abortedFraction) await tx.abort();
    else if (await commit(tx)) {
      Object.assign(customer, balances, { transferCount: customer.transferCount + 1 });
    }
  }
}
