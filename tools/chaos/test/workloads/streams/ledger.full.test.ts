import { partitionOfKey } from "@sordini/client";
import { testDriver } from "@sordini/streams";
import { Chance } from "@sordini/toolkit/chance";
import { expect, test } from "vitest";
import { compare, type Result } from "../../../src/workloads/comparison.ts";
import {
  accounts,
  Ledger,
  outputNames,
  type PaymentRecord,
  rateOf,
  updatesIn,
} from "../../../src/workloads/streams/ledger.ts";
import {
  loyalty,
  pairs,
  payments,
  rates,
  sales,
  totals,
} from "../../../src/workloads/streams/topology.ts";

/** Runs the topology on what `deliver` makes of the payments, and compares the updates. */
async function compareAfter(deliver: (records: PaymentRecord[]) => PaymentRecord[]) {
  const { driver, ledger } = await start();
  await driver.sendMany(payments, deliver(ledger.records));
  return compare(updatesIn(driver.read(totals)), ledger.updates());
}

async function start() {
  const ledger = new Ledger(new Chance(1));
  for (const { value } of ledger.payments()) if (value.id === 200) ledger.end();
  const driver = testDriver(loyalty, { partitions: 3 });
  await driver.sendMany(
    rates,
    accounts.map((key) => ({ key, value: rateOf(key) })),
  );
  return { driver, ledger };
}

test("the direct computation agrees with the topology", async () => {
  expect((await compareAfter((records) => records)).violations).toEqual([]);
});

test("no payment is late if its partition has been idle while the others went on", async () => {
  const { driver, ledger } = await start();
  const byPartition = Map.groupBy(ledger.records, ({ key }) => partitionOfKey(key, 3));
  for (const records of byPartition.values()) await driver.sendMany(payments, records);
  const windows = driver
    .read(sales)
    .map(({ key, value }): Result => [outputNames.window(key, value?.startMs), value?.ids]);
  const joined = driver.read(pairs).map(({ key, value }): Result => [outputNames.pair(value), key]);
  expect(compare(windows, ledger.closedWindows()).violations).toEqual([]);
  expect(compare(joined, ledger.pairs()).violations).toEqual([]);
  expect(compare(updatesIn(driver.read(totals)), ledger.updates()).violations).toEqual([]);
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
