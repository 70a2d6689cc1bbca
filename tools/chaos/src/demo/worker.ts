// The demo's transactional worker process. It books the distance of each flight to its airport,
// exactly once, and exits at the end of the topic. Arguments: bootstrap address, transactional id.

import { setTimeout as sleep } from "node:timers/promises";
import { Client } from "@sordini/client";
import { flightsTopic, milesTopic } from "./flights.ts";

const [bootstrap = "", transactionalId = ""] = process.argv.slice(2);
/** Long transactions and a slow handler let the demo kill this process inside a transaction. */
const commitIntervalMs = 1000;
const pace = { flights: 80, pauseMs: 10 };

// Stdin closes when the demo ends, however it ends.
process.stdin.once("end", () => process.exit(1));
process.stdin.resume().unref();

await using client = new Client({ bootstrap, clientId: transactionalId });
const consumer = client.consumer({ group: "miles", from: "earliest", stopAtEnd: true });
await consumer.run(
  flightsTopic,
  async ({ value: flight, offset }, { tx }) => {
    if (flight !== null) tx.send(milesTopic, { key: flight.origin, value: flight.distance });
    if (offset % pace.flights === 0) await sleep(pace.pauseMs);
  },
  { transactionalId, commitIntervalMs },
);
