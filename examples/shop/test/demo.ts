// Starts three brokers and the shop, and places orders while a broker is killed.

import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client } from "@sordini/client";
import { startCluster } from "@sordini/testing";
import { printingProviders as providers } from "../src/providers.ts";
import { startShop } from "../src/shop.ts";
import { failedOrders, revenue } from "../src/topics.ts";
import { placeOrder } from "./customer.ts";

await using cluster = await startCluster({ brokers: 3 });
await using state = await mkdtempDisposable(join(tmpdir(), "shop-"));
const options = { cluster: cluster.clientOptions, providers, stateDir: state.path };
await using shop = await startShop({ ...options, windowMs: 1_000 });

await placeOrder(shop.url, { email: "ada@example.com", item: "tea", cents: 450 });
await cluster.node(1).kill();
console.log("killed broker 1");
await placeOrder(shop.url, { email: "bob@example.com", item: "cake", cents: 995 });
await placeOrder(shop.url, { email: "eve@example.com", item: "piano", cents: 900_000 });

await using client = new Client(cluster.clientOptions);
const results = client.consumer({ from: "earliest" }).subscribe([failedOrders, revenue]);
let remaining = 4; // One order is declined, and each of the three items has a total.
for await (const record of results) {
  if (record.topic === revenue.name)
    console.log(`${record.key}: ${record.value?.cents} cents ordered`);
  else console.log(`dead letter: ${record.headers.get("sordini.dead-letter.message")}`);
  if (--remaining === 0) break;
}
