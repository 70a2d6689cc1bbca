import type { TransactionResult } from "@sordini/model";
import { apis } from "@sordini/wire";
import { createTopic } from "../fixtures.ts";
import type { Scenario, Session } from "../session.ts";
import {
  addPartitionsRequest,
  awaitMarkers,
  committedFetchRequest,
  createProducer,
  end,
  endRequest,
  results,
  versionsOf,
  write,
  writeRequest,
} from "../transaction-fixtures.ts";

/**
 * The network delays an EndTxn of a version 1 producer, which abandons that connection and retries
 * on another. The delayed copy arrives in the middle of the next transaction, which the producer
 * ends with the opposite result. Kafka applies the copy to the first half (KAFKA-17754), and
 * Sordini does not (docs/design/transactions.md#delayed-requests).
 */
export const delayedEndTxn: Scenario = {
  name: "delayed-end-txn",
  async run(session) {
    for (const delayed of results) await delay(session, delayed);
  },
};

async function delay(session: Session, delayed: TransactionResult): Promise<void> {
  const label = `delayed ${delayed}`;
  const previous = await createTopic(session, { alias: "previous" });
  const firstHalf = await createTopic(session, { alias: "first-half" });
  const secondHalf = await createTopic(session, { alias: "second-half" });
  const producer = await createProducer(session, 1);
  const abandoned = { connection: label };
  await session.send(apis.addPartitionsToTxn, addPartitionsRequest(producer, previous), abandoned);
  const request = writeRequest(producer, { topic: previous, value: "previous" });
  await session.send(apis.produce, request, { version: versionsOf[1].produce });
  await end(session, producer, delayed);

  await write(session, producer, { topic: firstHalf, value: "first half" });
  const copy = { ...abandoned, label, version: versionsOf[1].endTxn };
  await session.compare(apis.endTxn, copy, endRequest(producer, delayed));
  await awaitMarkers(session, producer);
  await write(session, producer, { topic: secondHalf, value: "second half" });
  await end(session, producer, delayed === "commit" ? "abort" : "commit");

  for (const [part, topic] of Object.entries({ previous, firstHalf, secondHalf })) {
    await session.compare(apis.fetch, `${label}, ${part}`, committedFetchRequest(topic));
  }
}
