// Adds a few emails to a queue, and sends them until the process is stopped.

import { setTimeout } from "node:timers/promises";
import { Client, json, NonRetriableError } from "@sordini/client";

const emails = { name: "emails", value: json<{ to: string }>() } as const;
const print = (line: string): void => void process.stdout.write(`${line}\n`);

await using client = new Client({
  bootstrap: process.env["SORDINI_BOOTSTRAP"] ?? "127.0.0.1:9092",
});
await client.admin().createTopics([emails], { ifNotExists: true });
const jobs = client.queue(emails);

await jobs.addMany(["ada@example.com", "busy@example.com", "bob"].map((to) => ({ value: { to } })));
await jobs.add({ value: { to: "later@example.com" } }, { delayMs: 3_000 });

for (const name of ["SIGINT", "SIGTERM"]) process.once(name, () => void client.close());

await jobs.run(
  async ({ value }, { attempt, signal }) => {
    if (!value?.to.includes("@")) throw new NonRetriableError("The address is invalid");
    if (value.to.startsWith("busy") && attempt === 1) throw new Error("The mailbox is busy");
    await setTimeout(100, null, { signal }); // This stands in for the mail server.
    print(`Sent to ${value.to} in attempt ${attempt}`);
  },
  {
    concurrency: 10,
    rateLimit: { max: 100, durationMs: 1_000 },
    onError: (error) => print(String(error)),
  },
);
