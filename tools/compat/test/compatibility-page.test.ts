import { apis } from "@sordini/wire";
import { expect, test } from "vitest";
import { clients } from "../src/clients/clients.ts";
import { apiTable } from "../src/page/api-table.ts";
import { clientTables, compatibilityPage } from "../src/page/compatibility-page.ts";
import { checkNames, readResults } from "../src/results.ts";

// scripts/docs.test.ts verifies that docs/compatibility.md is up to date.

test("every client appears in exactly one table", () => {
  const names = clients.map(({ name }) => name);
  expect(Object.values(clientTables).flat().toSorted()).toEqual(names.toSorted());
});

test("every stored result of a client belongs to an existing check", () => {
  const stored = readResults()
    .filter((report) => clients.some(({ name }) => name === report.name))
    .flatMap(({ results }) => results.map(({ check }) => check));
  expect(stored.filter((check) => !checkNames.includes(check))).toEqual([]);
});

test("a check without a stored result is shown as not tested", () => {
  const check = "List brokers";
  const page = compatibilityPage([
    { name: "kafkajs", version: "1", results: [{ check, outcome: "passed", reason: null }] },
    { name: "kcat", version: "1", results: [{ check, outcome: "unsupported", reason: "a list" }] },
  ]);
  expect(page).toContain("| List brokers | yes | not tested | n/a |");
  expect(page).toContain("- kcat lacks a list.");
});

test("the API table lists every API of the wire package, and the missing ones", () => {
  const table = apiTable();
  for (const { key, name, versions } of Object.values(apis)) {
    expect(table).toContain(`| ${key} | ${name} | ${[...new Set(versions)].join("–")} |`);
  }
  expect(table).toContain("| 88 | StreamsGroupHeartbeat | **no** | 0–1 |");
});
