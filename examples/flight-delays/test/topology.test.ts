import { testDriver } from "@sordini/streams";
import { expect, test } from "vitest";
import { flights, hourlyDelays } from "../src/topics.ts";
import { flightDelays } from "../src/topology.ts";

function flight(airport: string, time: string, delay: number) {
  return { key: airport, value: { date: `2001/01/10 ${time}`, delay } };
}

test("an hour gets one result when its grace period ends, even after a crash", async () => {
  const driver = testDriver(flightDelays, { partitions: 3 });
  await driver.sendMany(flights, [flight("ATL", "18:05", 12), flight("ATL", "18:20", -4)]);
  await driver.crash();
  await driver.sendMany(flights, [flight("ATL", "19:14", 0), flight("ATL", "18:59", 30)]);
  expect(driver.read(hourlyDelays)).toEqual([]);

  await driver.send(flights, flight("ATL", "19:15", 0));
  const value = { hour: "2001-01-10T18:00", flights: 3, totalMinutes: 42, worstMinutes: 30 };
  expect(driver.read(hourlyDelays)).toMatchObject([{ key: "ATL", value }]);
});

test("the open hours of an airport can be queried", async () => {
  const driver = testDriver(flightDelays);
  await driver.sendMany(flights, [flight("ATL", "18:05", 12), flight("SFO", "18:10", 90)]);
  const open = [];
  for await (const window of driver.tables.hours.windows("SFO")) open.push(window);
  expect(open).toMatchObject([{ value: { flights: 1, totalMinutes: 90 } }]);
});

test("a flight whose hour has closed is counted as late", async () => {
  const driver = testDriver(flightDelays);
  await driver.sendMany(flights, [flight("ATL", "19:15", 0), flight("ATL", "18:59", 30)]);
  expect(driver.counts.late).toBe(1);
});

test("a flight without a valid date becomes a dead letter", async () => {
  const driver = testDriver(flightDelays, { deadLetter: "flights-invalid" });
  await driver.send(flights, flight("ATL", "at noon", 5));
  expect(driver.deadLetters).toMatchObject([{ topic: "flights", offset: 0 }]);
});
