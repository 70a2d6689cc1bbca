// The SDK's exactly-once `run`. It outlasts broker failures, so it needs no error handling.

import { Client, string } from "@sordini/client";
import { bootstrap, transactionalId } from "./program.ts";

await using client = new Client({ bootstrap });
const consumer = client.consumer({ group: "copy", from: "earliest" });
await consumer.run(
  { name: "input", value: string },
  ({ partition, value }, { tx }) => tx.send("output", { partition, value }),
  { transactionalId },
);
