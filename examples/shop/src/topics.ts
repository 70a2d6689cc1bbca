// Every name starts with "shop.", so one prefix ACL covers the whole service.

import { json, string } from "@sordini/client";
import { jsonSchema } from "@sordini/client/json-schema";
import { z } from "zod";

export const Order = z.object({ email: z.email(), item: z.string(), cents: z.int32().positive() });
export type Order = z.infer<typeof Order>;

export interface Mail {
  readonly to: string;
  readonly subject: string;
}

/** The key is the order's id. The first send registers the schema. */
export const orders = { name: "shop.orders", key: string, value: jsonSchema(Order) } as const;
export const failedOrders = { ...orders, name: "shop.orders.failed" } as const;
export const mails = { name: "shop.mails", value: json<Mail>() } as const;

/** The key is the item. Each record has the total of one window. */
export const revenue = {
  name: "shop.revenue",
  key: string,
  value: json<{ startMs: number; endMs: number; cents: number }>(),
} as const;
