import type { Order } from "../src/topics.ts";

/** Posts an order, and returns its id. Rejects unless the shop has accepted it. */
export async function placeOrder(url: string, order: Order): Promise<string> {
  const headers = { "content-type": "application/json" };
  const body = JSON.stringify(order);
  const response = await fetch(`${url}/orders`, { method: "POST", headers, body });
  if (!response.ok) throw new Error(`${response.status}: ${await response.text()}`);
  return ((await response.json()) as { id: string }).id;
}
