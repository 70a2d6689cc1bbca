import { testDriver } from "@sordini/streams";
import { Chance } from "@sordini/toolkit/chance";
import { expect, test } from "vitest";
import { compare } from "../../../src/workloads/comparison.ts";
import {
  accounts,
  Ledger,
  type PaymentRecord,
  rateOf,
  updatesIn,
} from "../../../src/workloads/streams/ledger.ts";
import { loyalty, payments, rates, totals } from "../../../src/workloads/streams/topology.ts";

/** Runs the topology on what `deliver` makes of the payments, and compares the updates. */
async function compareAfter(deliver: (records: PaymentRecord[]) => PaymentRecord[]) {
  const ledger = new Ledger(new Chance(1));
  for (const { value } of ledger.payments()) if (value.id === 200) ledger.end();
  const driver = testDriver(loyalty, { partitions: 3 });
  await driver.sendMany(
    rates,
    accounts.map((key) => ({ key, value: rateOf(key) })),
  );
  await driver.sendMany(payments, deliver(ledger.records));
  return compare(updatesIn(driver.read(totals)), ledger.updates());
}

test("the direct computation agrees with the topology", async () => {
  expect((await compareAfter((records) => records)).violations).toEqual([]);
});

test("a single lost or repeated payment is noticed", async () => {
  expect(await compareAfter((records) => records.toSpliced(7, 1))).toMatchObject({ missing: 1 });
  const repeat = (records: PaymentRecord[]) => [...records.slice(0, 8), ...records.slice(7)];
  expect(await compareAfter(repeat)).toMatchObject({ repeated: 1 });
});

test("a total that forgets a payment is noticed in the next update", () => {
  const output = [1, 2].map((lastId) => ({ key: "a", value: { count: 1, points: 5, lastId } }));
  expect([...updatesIn(output)].map(([, update]) => update)).toMatchObject([
    { count: 1 },
    { count: 0 },
  ]);
});
