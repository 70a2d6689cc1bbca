import { readFileSync } from "node:fs";
import { join } from "node:path";
import { decodeCommitNote, encodeCommitNote } from "@sordini/model";
import { expect, test } from "vitest";
import { findBreaks, protocolReport } from "./protocol-report.ts";

const file = join(import.meta.dirname, "../api/private-protocol.txt");

test("the private protocol only gains optional fields", { timeout: 60_000 }, async () => {
  const recorded = readFileSync(file, "utf8").trimEnd().split(/\r?\n/);
  const current = protocolReport();
  // This check comes before the snapshot, so that `--update` cannot accept a break.
  expect(
    findBreaks(recorded, current),
    "This breaks released SDKs or servers. See tools/release/README.md#the-private-protocol",
  ).toEqual([]);
  await expect(`${current.join("\n")}\n`).toMatchFileSnapshot(file, "record it with --update");
});

// The report has the type of a decoded note, which does not show how the note is encoded.
test("a stored commit note keeps its meaning and its text", () => {
  const text =
    'sordini:{"offset":7,"clusterId":"c","topicId":"t","epochs":[[2,5]],"initialPartitions":3,' +
    '"streams":{"address":"a","fields":{"time":"-Infinity"},"nodes":"n","parts":"p",' +
    '"topicId":"t","originId":"o","originEpoch":1}}';
  const note = decodeCommitNote(text);
  expect(note).toMatchObject({ offset: 7, epochs: [{ epoch: 2, start: 5 }] });
  expect(note && encodeCommitNote(note)).toBe(text);
});

const sample = [
  "api A request.id: int32, position 0",
  "call a request: object",
  "call b request.limit: absent | number",
  "call b response.size: number",
  'call b response.state: "off" | "on"',
  "call b response(failure).message: string",
  "header sordini.job.id: bytes",
  "kafka Fetch request.wait: absent | bool, tag 23000",
];

test.for(sample)("removing `%s` is a break", (line) => {
  const rest = sample.filter((other) => other !== line);
  expect(findBreaks(sample, rest)).toEqual([expect.stringContaining("was removed")]);
});

// A later line replaces an earlier one with the same path.
test.for([
  "api A request.id: int32, position 1",
  "api A request.more: bool, position 1",
  "call a request.more: string",
  "call b request.limit: number",
  "call b response.size: string",
  "call b response.size: absent | number",
  "call b response.size: null | number",
  'call b response.size: "unknown" | number',
  'call b response.state: "disabled" | "on"',
  "call b response(failure).more: string",
  "kafka Fetch request.wait: absent | bool, tag 23001",
])("changing to `%s` is a break", (line) => {
  expect(findBreaks(sample, [...sample, line])).toEqual([expect.stringContaining(line)]);
});

test.for([
  ["api A request.more: absent | bool, tag 0"],
  ["call a request.more: absent | object", "call a request.more.id: string"],
  ["call b request.limit: absent | null | number"],
  ['call b response.state: "off" | "on" | "paused"'],
  ["call c request: object", "call c request.id: string"],
  ["header sordini.job.more: bytes"],
])("changing to `%s` is safe", (lines) => {
  expect(findBreaks(sample, [...sample, ...lines])).toEqual([]);
});
