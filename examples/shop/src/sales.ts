import { topology, tumbling } from "@sordini/streams";
import { orders, revenue } from "./topics.ts";

/** Adds up the orders of each item, and writes one final total for each window. */
export function salesTopology(windowMs: number) {
  return topology("shop.sales", ({ stream }) => {
    // The store's name has the size, because windows of another size need a store of their own.
    stream(orders)
      .keyBy("by-item", ({ item }) => item)
      .window(tumbling({ sizeMs: windowMs, graceMs: 10_000 }))
      .aggregate(
        `cents-per-${windowMs}ms`,
        () => 0,
        (sum, { cents }) => sum + cents,
      )
      .closed()
      .map((cents, _item, { startMs, endMs }) => ({ startMs, endMs, cents }))
      .to(revenue);
  });
}
