// The application that is measured. `TotalsApp.java` does the same with Kafka Streams.

import { Client, json, string } from "@sordini/client";
import { topology, tumbling } from "@sordini/streams";
import { type Order, type Totals, windowMs } from "./orders.ts";

type Arguments = [bootstrap: string, name: string, input: string, stateDir: string, role: string];

const [bootstrap, name, input, stateDir, role] = process.argv.slice(2) as Arguments;

const orders = { name: input, key: string, value: json<Order>() } as const;
const output = { name: `${name}-output`, key: string, value: json<Totals>() } as const;
const noTotals = (): Totals => ({ count: 0, sumCents: 0, maxCents: 0, lastItem: "" });

const totals = topology(name, ({ stream }) => {
  if (role !== "windows") return stream(orders).aggregate("totals", noTotals, add).to(output);
  stream(orders)
    .keyBy("by-item", ({ item }) => item)
    .window(tumbling({ sizeMs: windowMs, graceMs: 0 }))
    .aggregate("totals", noTotals, add)
    .closed()
    .to(output);
});

function add({ count, sumCents, maxCents }: Totals, { cents, item }: Order): Totals {
  return {
    count: count + 1,
    sumCents: sumCents + cents,
    maxCents: Math.max(maxCents, cents),
    lastItem: item,
  };
}

// The pipe also closes if the benchmark dies, so this process cannot outlive it.
process.stdin.on("end", () => process.exit()).resume();

const options = { stateDir, commitIntervalMs: 100, standby: role === "standby" };
await totals.start(new Client({ bootstrap }), options);
