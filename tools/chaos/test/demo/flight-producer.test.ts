import { expect, test } from "vitest";
import { FlightProducer } from "../../src/demo/flight-producer.ts";
import type { Flight } from "../../src/demo/flights.ts";
import { RunClock } from "../../src/support/run-clock.ts";

const flight = { origin: "SFO" } as Flight;

// The demo measures the failover by the next acknowledged flight, so it needs flights to be left.
test("some flights are held back until the fault, however late it comes", async () => {
  const generator = {
    ready: () => Promise.resolve(),
    enqueue: () => true,
    flush: () => Promise.resolve(),
    close: () => Promise.resolve(),
  };
  const flights = new FlightProducer({
    generator,
    portion: { from: 0, to: 100 },
    flightsPerSecond: 1e9,
    flights: Array.from({ length: 100 }, () => flight),
    clock: new RunClock(),
  });
  const sending = flights.sendAll();
  await expect.poll(() => flights.sent).toBe(75);
  flights.recoveryOf(0);
  await sending;
  expect(flights.sent).toBe(100);
});
