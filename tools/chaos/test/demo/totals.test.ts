import { expect, test } from "vitest";
import { Totals } from "../../src/demo/totals.ts";

function totalsOf(...flights: readonly (readonly [airport: string, miles: number])[]): Totals {
  const totals = new Totals();
  for (const [airport, miles] of flights) totals.add(airport, miles);
  return totals;
}

test("totals do not depend on the order of the flights", () => {
  const totals = totalsOf(["ATL", 1], ["SFO", 2], ["ATL", 4]);
  expect(totals).toMatchObject({ flights: 3, miles: 7, airports: 2 });
  expect(totals.differencesFrom(totalsOf(["ATL", 4], ["ATL", 1], ["SFO", 2]))).toEqual([]);
});

test("a duplicated, a lost and an unexpected flight are each reported", () => {
  const totals = totalsOf(["ATL", 5], ["ATL", 5], ["JFK", 3]);
  expect(totals.differencesFrom(totalsOf(["ATL", 5], ["SFO", 5]))).toEqual([
    "ATL has 10 miles in 2 flights, but should have 5 in 1",
    "SFO has 0 miles in 0 flights, but should have 5 in 1",
    "JFK has 3 miles in 1 flights, but should have 0 in 0",
  ]);
});
