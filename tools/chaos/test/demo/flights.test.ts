import { expect, test } from "vitest";
import { isFlight, loadFlights } from "../../src/demo/flights.ts";

test("the data set has 20,000 flights with all their fields", () => {
  const flights = loadFlights();
  expect(flights).toHaveLength(20_000);
  for (const flight of flights) {
    expect(Object.keys(flight)).toEqual(["date", "delay", "distance", "origin", "destination"]);
  }
});

test("isFlight compares the key and every field", () => {
  const [flight] = loadFlights();
  if (flight === undefined) throw new Error("the data set is empty");
  expect(isFlight(flight, flight.origin, { ...flight })).toBe(true);
  expect(isFlight(flight, flight.destination, { ...flight })).toBe(false);
  expect(isFlight(flight, flight.origin, { ...flight, delay: flight.delay + 1 })).toBe(false);
  expect(isFlight(flight, flight.origin, null)).toBe(false);
});
