import { expect, test } from "vitest";
import { InboundTurns, type Source } from "../src/admission/inbound-turns.ts";

/** Connections that tell what is delivered, and a clock that only they move. */
function inboundOf({ bytesPerTurn = 10, msPerTurn = 10 }) {
  let nowMs = 0;
  const scheduled: (() => void)[] = [];
  const inbound = new InboundTurns<Source>({
    ...{ bytesPerTurn, msPerTurn },
    soon: (callback) => scheduled.push(callback),
    settled: (callback) => callback(),
    now: () => nowMs,
  });
  const said: string[] = [];
  const connection = (name: string): Source => ({
    stopReading: () => void said.push(`${name} stops`),
    startReading: () => void said.push(`${name} goes on`),
  });
  const arrive = (from: Source, what: string, { bytes = 1, ms = 0 }): boolean =>
    inbound.pass(from, bytes, () => {
      said.push(what);
      nowMs += ms;
      return true;
    });
  const turn = (): void => scheduled.shift()?.();
  return { arrive, turn, said: () => said.splice(0), a: connection("a"), b: connection("b") };
}

test("a turn takes so much; the rest waits in rotation, each connection in order", () => {
  const { arrive, turn, said, a, b } = inboundOf({ bytesPerTurn: 10 });
  expect(arrive(a, "a1", { bytes: 8 })).toBe(true);
  expect(arrive(a, "a2", { bytes: 8 })).toBe(true); // the turn was not used up before it
  expect(arrive(a, "a3", { bytes: 8 })).toBe(false);
  expect(arrive(a, "a4", { bytes: 8 })).toBe(false);
  expect(arrive(b, "b1", {})).toBe(false);
  expect(said()).toEqual(["a1", "a2", "a stops", "a stops", "b stops"]);
  turn();
  expect(said()).toEqual(["a3", "b goes on", "b1", "a goes on", "a4"]);
  expect(arrive(b, "b2", {})).toBe(false); // that turn is used up
  turn();
  turn();
  expect(said()).toEqual(["b stops", "b goes on", "b2"]);
  expect(arrive(b, "b3", {})).toBe(true);
});

test("a turn takes for so long, however few bytes it is, and one thing at least", () => {
  const { arrive, turn, said, a, b } = inboundOf({ bytesPerTurn: 1000, msPerTurn: 10 });
  const slow = { ms: 12 };
  expect(arrive(a, "a1", slow)).toBe(true);
  expect(arrive(a, "a2", slow)).toBe(false);
  expect(arrive(a, "a3", slow)).toBe(false);
  expect(arrive(b, "b1", slow)).toBe(false);
  expect(said()).toEqual(["a1", "a stops", "a stops", "b stops"]);
  turn();
  expect(said()).toEqual(["a2"]);
  turn();
  expect(said()).toEqual(["b goes on", "b1"]);
  turn();
  expect(said()).toEqual(["a goes on", "a3"]);
});

test("a connection is not read while something of it waits", () => {
  const { arrive, turn, said, a } = inboundOf({ bytesPerTurn: 1 });
  for (const what of ["a1", "a2", "a3"]) arrive(a, what, {});
  turn();
  expect(said()).toEqual(["a1", "a stops", "a stops", "a2"]);
  turn();
  expect(said()).toEqual(["a goes on", "a3"]);
});
