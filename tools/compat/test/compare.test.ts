import { expect, test } from "vitest";
import { classify, findDifferences } from "../src/diff/compare.ts";
import type { Json } from "../src/diff/normalize.ts";

function differences(kafka: Json, sordini: Json): string[] {
  const request = { api: "Fetch", version: 4, label: "example" };
  return findDifferences({
    kafka: [{ ...request, response: kafka }],
    sordini: [{ ...request, response: sordini }],
  });
}

function accepting(...patterns: string[]) {
  return [{ request: "", kafka: "", sordini: "", reason: "", patterns }];
}

test("a difference names the field and both values", () => {
  expect(differences({ a: { b: 1, c: null } }, { a: { b: 2 } })).toEqual([
    "Fetch v4 | example | a.b: 1 -> 2",
    "Fetch v4 | example | a.c: null -> absent",
  ]);
  expect(differences({}, "connection closed")).toEqual([
    "Fetch v4 | example | response: {} -> connection closed",
  ]);
});

test("different error codes hide the other fields of the same result", () => {
  expect(differences({ errorCode: "INVALID_REQUEST" }, { offset: 1 })).toEqual([
    "Fetch v4 | example | errorCode: INVALID_REQUEST -> NONE",
  ]);
});

test("a request that is missing from the recording is reported", () => {
  const sordini = [{ api: "Fetch", version: 4, label: "new", response: {} }];
  expect(findDifferences({ kafka: [], sordini })).toEqual([
    expect.stringContaining("npm run compat:diff"),
  ]);
});

test("a pattern must match a whole line, and each of its alternatives must be used", () => {
  const lines = differences({ a: 1, b: 1 }, { a: 2, b: 20 });
  expect(classify(lines, accepting("Fetch v* | example | {a,b}: 1 -> 2"))).toMatchObject({
    unexpected: ["Fetch v4 | example | b: 1 -> 20"],
    stale: ["Fetch v* | example | b: 1 -> 2"],
  });
});
