import { expect, test } from "vitest";
import { checkStartArguments } from "../../src/runtime/options.ts";
import type { StartOptions } from "../../src/types/app.ts";

const client = { consumer() {} };

test.each([
  [{ stateDir: undefined }, "stateDir is required"],
  [{ standBy: true }, 'Unknown option "standBy" (did you mean standby?)'],
  [{ from: 0 }, 'from must be one of "earliest", "latest", got 0'],
  [{ commitIntervalMs: "100" }, 'commitIntervalMs must be an integer of at least 1, got "100"'],
  [{ idleMs: Number.NaN }, "idleMs must be an integer of at least 0, got NaN"],
  [{ deadLetter: {} }, "deadLetter must be a topic name or { name }"],
  [{ queries: { port: 70_000 } }, "queries.port must be an integer from 0 to 65535"],
  [{ queries: { advertised: "db" } }, "queries.advertised must be the host:port at which"],
  [{ queries: { advertised: "0.0.0.0:1" } }, "queries.advertised must be the host:port at which"],
  [{ queries: { timeoutMs: 0 } }, "queries.timeoutMs must be an integer from 1 to 2147483647"],
  [{ producer: { acks: 1 } }, 'Unknown option "producer.acks"'],
  [{ logger: { warn() {} } }, "logger must be an object with debug, info and warn methods"],
])("start refuses %j", (options, message) => {
  const check = () => checkStartArguments(client, { stateDir: "s", ...options } as StartOptions);
  expect(check).toThrow(message);
  expect(check).toThrow(expect.objectContaining({ code: "INVALID_OPTION" }));
});

test("start refuses options in place of the client", () => {
  const options = { stateDir: "s" };
  expect(() => checkStartArguments(options, options)).toThrow("start takes a Client first");
});
