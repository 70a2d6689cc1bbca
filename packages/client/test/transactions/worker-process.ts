// A process for tests to kill or stop. It prints one line whenever it has made progress.

import { once } from "node:events";
import { setTimeout } from "node:timers/promises";
import { Client } from "../../src/index.ts";

const [mode, bootstrap = "", transactionalId = "", output = "", input = ""] = process.argv.slice(2);
await using client = new Client({ bootstrap });

if (mode === "hold") {
  const producer = client.producer({ transactionalId, transactionTimeoutMs: 600_000 });
  const tx = await producer.transaction();
  await tx.send(output, { value: "never committed" });
  process.stdout.write("sent\n");
  await once(process.stdin.resume(), "end");
} else {
  const consumer = client.consumer({ group: input, from: "earliest" });
  process.stdin.resume().once("end", () => void consumer.close());
  await consumer.run(
    input,
    async ({ key, value }, { tx }) => {
      tx.send(output, { key, value });
      await setTimeout(5);
      process.stdout.write("handled\n");
    },
    // The transaction of a frozen worker, and on Kafka of a killed one, must time out.
    { transactionalId, transactionTimeoutMs: 15_000, concurrency: 3, orderBy: "key" },
  );
}
