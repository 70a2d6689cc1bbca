// The application that is measured. `TotalsApp.java` does the same with Kafka Streams. With one
// input, it aggregates by key. With two, it joins them.

import { createRequire } from "node:module";
import { join } from "node:path";
import type * as Sdk from "@sordini/client";
import type * as Streams from "@sordini/streams";
import type { Order, Totals } from "./orders.ts";

type Arguments = [string, string, string, string, string, string?];

const [checkout, bootstrap, name, stateDir, left, right] = process.argv.slice(2) as Arguments;
const load = createRequire(join(checkout, "package.json"));
const { Client, json, string } = load("@sordini/client") as typeof Sdk;
const { topology } = load("@sordini/streams") as typeof Streams;

const orders = (topic: string) => ({ name: topic, key: string, value: json<Order>() }) as const;
const output = { name: `${name}-output`, key: string, value: json<Totals>() } as const;
const noTotals = (): Totals => ({ count: 0, sumCents: 0, maxCents: 0, lastItem: "" });
const window = { name: "pairs", withinMs: { before: 60_000, after: 60_000 }, graceMs: 1000 };

const totals = topology(name, ({ stream }) => {
  const first = stream(orders(left));
  if (right === undefined) first.aggregate("totals", noTotals, add).to(output);
  else first.join(stream(orders(right)), (_, order) => add(noTotals(), order), window).to(output);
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

await totals.start(new Client({ bootstrap }), { stateDir, commitIntervalMs: 100 });
