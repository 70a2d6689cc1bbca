// A consumer group member that computes each airport's average delay and serves it on GET /.

import { mkdirSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { Client, type ConsumedRecord, json, SerializationError } from "@sordini/client";
import { averagesOf, count, type Flight, isFlight, type State } from "./averages.ts";
import { loadState, saveState } from "./state-file.ts";

const bootstrap = process.env.SORDINI_BOOTSTRAP ?? "127.0.0.1:9092";
const port = Number(process.env.PORT ?? 8081);
const stateDirectory = process.env.STATE_DIR ?? ".sordini/worker";
const saveEveryMs = 1000;

const flights = { name: "flights", value: json<Flight>() } as const;

/** The partitions that the group has assigned to this worker. */
const states = new Map<number, State>();
const pathOf = (partition: number) => join(stateDirectory, `flights-${partition}.json`);
mkdirSync(stateDirectory, { recursive: true });

await using client = new Client({
  bootstrap,
  clientId: "worker",
  onWaiting: ({ message }) => console.warn(message),
});
const consumer = client.consumer({
  group: "averages",
  from: "earliest",
  async onAssigned(partitions) {
    for (const { topic, partition } of partitions) {
      const state = loadState(pathOf(partition));
      states.set(partition, state);
      // The saved offset matches the saved totals. The group's committed offset may not.
      await consumer.seek({ topic, partition, to: state.nextOffset });
    }
  },
  onRevoked(partitions) {
    save();
    for (const { partition } of partitions) states.delete(partition);
  },
  onLost(partitions) {
    for (const { partition } of partitions) states.delete(partition);
  },
});

const server = createServer((_request, response) => {
  response.writeHead(200, { "content-type": "application/json" });
  const partitions = [...states.keys()].sort((a, b) => a - b);
  const body = { partitions, ...averagesOf([...states.values()]) };
  response.end(`${JSON.stringify(body, null, 2)}\n`);
});
server.once("error", (error) => {
  console.error(`worker: ${error.message}; set PORT to use another port`);
  process.exit(1);
});
server.listen(port, () => {
  console.log(`worker listens on port ${(server.address() as AddressInfo).port}`);
});

const saving = setInterval(save, saveEveryMs);
process.once("SIGTERM", () => void consumer.close());
process.once("SIGINT", () => void consumer.close());

try {
  await consumer.run(flights, countRecord);
} finally {
  clearInterval(saving);
  server.close();
}

function save(): void {
  for (const [partition, state] of states) saveState(pathOf(partition), state);
}

/** Synchronous, so that a save cannot happen between updating the totals and the offset. */
function countRecord(record: ConsumedRecord<Uint8Array, Flight>): void {
  const state = states.get(record.partition);
  if (state === undefined) throw new Error(`partition ${record.partition} is not assigned`);
  try {
    if (isFlight(record.value)) count(state, record.value);
    else state.skipped++;
  } catch (error) {
    // Skip invalid JSON, or a single bad record would block the partition forever.
    if (!(error instanceof SerializationError)) throw error;
    state.skipped++;
  }
  state.nextOffset = record.offset + 1;
}
