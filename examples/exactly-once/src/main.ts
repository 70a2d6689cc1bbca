// A consumer group member that writes exactly one payout for each late flight.

import { Client, json, string } from "@sordini/client";
import { type Flight, type Payout, payoutFor } from "./payout.ts";

const bootstrap = process.env.SORDINI_BOOTSTRAP ?? "127.0.0.1:9092";
// Each running instance needs its own id, because a second one with the same id fences the first.
const transactionalId = `payouts-${process.env.INSTANCE ?? "1"}`;

const flights = { name: "flights", value: json<Flight>() } as const;
const payouts = { name: "payouts", key: string, value: json<Payout>() } as const;

await using client = new Client({
  bootstrap,
  clientId: transactionalId,
});
const consumer = client.consumer({
  group: "payouts",
  onAssigned: (added) => console.log(`${transactionalId} was assigned ${added.length} partitions`),
});
process.once("SIGTERM", () => void consumer.close());
process.once("SIGINT", () => void consumer.close());

await consumer.run(
  flights,
  ({ value }, { tx }) => {
    const payout = payoutFor(value);
    if (payout !== null) tx.send(payouts, { key: payout.origin, value: payout });
  },
  { transactionalId, deadLetter: "flights-invalid" },
);
