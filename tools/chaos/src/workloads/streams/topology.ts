import { setImmediate as nextTick } from "node:timers/promises";
import { json, string } from "@sordini/client";
import { topology, tumbling } from "@sordini/streams";

export interface Payment {
  /** Ids are unique and increasing. They are also the event times. */
  readonly id: number;
  readonly account: string;
  readonly cents: number;
}

export interface Total {
  readonly count: number;
  readonly points: number;
  /** The id of the payment that was added last. */
  readonly lastId: number;
}

/** The inputs: payments by shop, and the points per cent of each account. */
export const payments = { name: "payments", key: string, value: json<Payment>() } as const;
export const rates = { name: "rates", key: string, value: json<number>() } as const;

/** Every update of each account's total. */
export const totals = { name: "totals", key: string, value: json<Total>() } as const;
/** The ids in each closed window of each shop. */
export const sales = {
  name: "sales",
  key: string,
  value: json<{ readonly startMs: number; readonly ids: readonly number[] }>(),
} as const;
/** Each even and odd id of one shop that are at most `pairWithinMs` apart. */
export const pairs = { name: "pairs", key: string, value: json<readonly number[]>() } as const;

export const windowMs = 1000;
export const pairWithinMs = 8;

/** Each payment leaves its id in several results, so that losing or repeating it changes them. */
export const loyalty = topology("loyalty", ({ stream, table }) => {
  // A partition has its payments in the order of their ids, so these operators need no grace.
  // No keyBy precedes them, so a partition that a fault stalls does not follow the others' time.
  const byShop = stream(payments, { time: ({ id }) => id });
  const shopWindows = byShop.window(tumbling({ sizeMs: windowMs, graceMs: 0 })).aggregate(
    "shop-windows",
    (): number[] => [],
    (ids, { id }) => [...ids, id],
  );
  shopWindows
    .closed()
    .map((ids, _shop, { startMs }) => ({ startMs, ids }))
    .to(sales);
  const odd = byShop.filter(({ id }) => id % 2 === 1);
  byShop
    .filter(({ id }) => id % 2 === 0)
    .join(odd, (left, right) => [left.id, right.id], {
      name: "pairs",
      withinMs: pairWithinMs,
      graceMs: 0,
    })
    .to(pairs);

  // The rates are written first and have the smallest time, so every payment finds its rate.
  const byAccount = byShop
    .mapAsync((payment) => nextTick(payment))
    .keyBy("by-account", ({ account }) => account)
    .join(table(rates), ({ id, cents }, rate) => ({ id, points: cents * rate }));
  const accountTotals = byAccount.aggregate(
    "totals",
    (): Total => ({ count: 0, points: 0, lastId: 0 }),
    (total, { id, points }) => ({
      count: total.count + 1,
      points: total.points + points,
      lastId: id,
    }),
  );
  accountTotals.changes().to(totals);
  // These windows never close, so that the final queries can check all of them.
  const accountWindows = byAccount
    .window(tumbling({ sizeMs: windowMs, graceMs: 2 ** 40 }))
    .count("account-windows");
  return { accountTotals, accountWindows, shopWindows };
});
