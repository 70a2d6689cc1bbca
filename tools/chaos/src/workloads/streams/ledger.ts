import type { Chance } from "@sordini/toolkit/chance";
import type { Result } from "../comparison.ts";
import { type Payment, pairWithinMs, type Total, windowMs } from "./topology.ts";

export interface PaymentRecord {
  /** The shop. */
  readonly key: string;
  readonly value: Payment;
}

interface OutputRecord<Value> {
  readonly key: string | null;
  readonly value: Value | null;
}

export const accounts = Array.from({ length: 50 }, (_, index) => `account-${index}`);
const shops = Array.from({ length: 24 }, (_, index) => `shop-${index}`);

/** Returns the points that an account gets for each cent. */
export function rateOf(account: string): number {
  return accounts.indexOf(account) + 1;
}

/** The names of the results that queries return. */
export const stateNames = {
  total: (account: string) => `The total of ${account}`,
  window: (key: string, startMs: number) => `The open window of ${key} at ${startMs}`,
};

/** The names of the results in the output topics. */
export const outputNames = {
  update: (id: number | undefined) => `The update for payment ${id}`,
  window: (shop: string | null, startMs: number | undefined) =>
    `The closed window of ${shop} at ${startMs}`,
  pair: (ids: readonly number[] | null) => `The pair of payments ${ids?.join(" and ")}`,
};

/** Generates the payments, and computes the expected results without the library. */
export class Ledger {
  readonly records: PaymentRecord[] = [];
  readonly #chance: Chance;
  #isEnding = false;

  constructor(chance: Chance) {
    this.#chance = chance;
  }

  /** Yields payments until `end` is called, and then a much later one that closes each window. */
  *payments(): Generator<PaymentRecord> {
    let id = 1;
    while (!this.#isEnding) yield this.#add(this.#chance.pick(shops), id++);
    id = startOf(id) + 10 * windowMs;
    for (const shop of shops) yield this.#add(shop, id++);
  }

  end(): void {
    this.#isEnding = true;
  }

  /** Each payment must change its account's total once. `updatesIn` returns the actual changes. */
  updates(): Map<string, unknown> {
    return new Map(
      this.records.map(({ value }) => [
        outputNames.update(value.id),
        { account: value.account, count: 1, points: pointsOf(value) },
      ]),
    );
  }

  closedWindows(): Map<string, unknown> {
    return idsBy(this.records.slice(0, -shops.length), outputNames.window);
  }

  pairs(): Map<string, unknown> {
    const pairs = new Map<string, unknown>();
    for (const [index, { key, value }] of this.records.entries()) {
      for (const other of this.records.slice(index + 1, index + 1 + pairWithinMs)) {
        const distance = other.value.id - value.id;
        if (other.key !== key || distance % 2 === 0 || distance > pairWithinMs) continue;
        const ids = [value.id, other.value.id];
        pairs.set(outputNames.pair(value.id % 2 === 0 ? ids : ids.reverse()), key);
      }
    }
    return pairs;
  }

  /** Returns what the queries of any instance must find at the end. */
  state(): Map<string, unknown> {
    const state = idsBy(this.records.slice(-shops.length), stateNames.window);
    const all = this.records.map(({ value }) => value);
    for (const [account, own] of Map.groupBy(all, (payment) => payment.account)) {
      const points = own.reduce((sum, payment) => sum + pointsOf(payment), 0);
      state.set(stateNames.total(account), [own.length, points]);
      for (const [startMs, { length }] of Map.groupBy(own, ({ id }) => startOf(id))) {
        state.set(stateNames.window(account, startMs), length);
      }
    }
    return state;
  }

  #add(key: string, id: number): PaymentRecord {
    const value = { id, account: this.#chance.pick(accounts), cents: this.#chance.between(1, 999) };
    this.records.push({ key, value });
    return { key, value };
  }
}

/**
 * Returns how each update differs from the previous one of its account. A total that was hydrated
 * wrongly thus shows in the next update, although the order of an account's payments is not known.
 */
export function* updatesIn(output: Iterable<OutputRecord<Total>>): Generator<Result> {
  const previous = new Map<string | null, Total | null>();
  for (const { key: account, value } of output) {
    const change = (field: keyof Total): number =>
      (value?.[field] ?? 0) - (previous.get(account)?.[field] ?? 0);
    const update = { account, count: change("count"), points: change("points") };
    yield [outputNames.update(value?.lastId), update];
    previous.set(account, value);
  }
}

function idsBy(
  records: readonly PaymentRecord[],
  nameOf: (shop: string, startMs: number) => string,
): Map<string, unknown> {
  const windows = Map.groupBy(records, ({ key, value }) => nameOf(key, startOf(value.id)));
  return new Map(Array.from(windows, ([name, each]) => [name, each.map(({ value }) => value.id)]));
}

function pointsOf({ account, cents }: Payment): number {
  return cents * rateOf(account);
}

function startOf(timeMs: number): number {
  return timeMs - (timeMs % windowMs);
}
