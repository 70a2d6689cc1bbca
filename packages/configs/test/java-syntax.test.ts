import { expect, test } from "vitest";
import {
  parseBootstrapServers,
  parseDouble,
  parseInteger,
  parseListeners,
  parseProtocols,
  parseVoters,
  storedValue,
} from "../src/index.ts";

test.each([
  ["+5", 5n],
  [" -007\t", -7n],
  ["0000000000000000000000001", 1n],
  ["0x10", null],
  ["1e3", null],
  ["1_000", null],
  ["5L", null],
  ["+", null],
])("the integer %j is read as Java reads it", (text, value) => {
  expect(parseInteger(text)).toBe(value);
});

test("an integer padded with thousands of zeros is refused", () => {
  expect(parseInteger("\u{1d7f6}".repeat(8_000))).toBeNull();
});

test.each([
  ["5.", 5],
  ["+.5", 0.5],
  ["5E-1", 0.5],
  ["0.5f", 0.5],
  ["1D", 1],
  ["0x1.8p-1", 0.75],
  ["Infinity", Infinity],
  ["NaN", null],
  ["0x10", null],
  ["", null],
])("the double %j is read as Java reads it", (text, value) => {
  expect(parseDouble(text)).toBe(value);
});

// Kafka 4.3 describes these values in the same way.
test.each([
  ["segment.bytes", " +01048576", "1048576"],
  ["preallocate", "TRUE", "true"],
  ["min.cleanable.dirty.ratio", "1e-1f", "0.1"],
  ["cleanup.policy", "delete , compact", "delete,compact"],
])("%s=%j is stored in plain notation", (key, value, stored) => {
  expect(storedValue("topic", { key, value })).toBe(stored);
});

test("listeners may have any name, no host, or an IPv6 address with or without brackets", () => {
  expect(parseListeners("a.b://:1 , B://::1:2,C://[0:0:0:0:0:0:0:0]:3,D://my_host.:04,")).toEqual([
    { name: "A.B", host: "", port: 1 },
    { name: "B", host: "::1", port: 2 },
    { name: "C", host: "::", port: 3 },
    { name: "D", host: "my_host.", port: 4 },
  ]);
});

test("controller addresses may have a listener name or no host", () => {
  expect(parseVoters("2@CONTROLLER://b:2, +1@:1, 3@[fe80::1%eth0]:3, 2@b:2")).toEqual([
    { nodeId: 1, host: "localhost", port: 1 },
    { nodeId: 2, host: "b", port: 2 },
    { nodeId: 3, host: "fe80::1%eth0", port: 3 },
  ]);
  expect(() => parseVoters("1@a:1,1@b:1")).toThrow("found 1 twice");
  expect(parseBootstrapServers("CONTROLLER://a:1")).toEqual([{ host: "a", port: 1 }]);
});

test("the protocol map allows spaces, any case and a trailing comma", () => {
  expect([...parseProtocols("in : plaintext, IN:PLAINTEXT,")]).toEqual([["IN", "PLAINTEXT"]]);
});
