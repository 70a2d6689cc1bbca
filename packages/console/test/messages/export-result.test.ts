import { expect, test } from "vitest";
import type { PageUpdate } from "../../src/api/messages/model.ts";
import { collectExport } from "../../src/ui/pages/messages/export-result.ts";

const complete: PageUpdate<string> = {
  topicId: "id",
  rows: ["b", "a"],
  direction: "backward",
  older: null,
  newer: null,
  beforeStart: null,
  deleted: [],
  scannedOffsets: 2,
  totalOffsets: 2,
  status: "end",
  unavailable: [],
  heldBackOffsets: 0,
  filterError: null,
  schemaProblem: null,
};

function collect(changes: readonly Partial<PageUpdate<string>>[]) {
  const updates = changes.map((each) => ({ ...complete, ...each }));
  return collectExport(updates, { lengthMax: 1 << 20, onProgress: () => undefined });
}

test("a complete export has the oldest record first, and no gaps", async () => {
  const result = await collect([{ rows: ["c"], status: "scanning" }, {}]);
  expect(result).toEqual({ records: ["a", "b", "c"], gaps: [] });
});

test.each<[string, Partial<PageUpdate<string>>]>([
  ["The record limit was reached, so older", { status: "full" }],
  ["The time limit was reached, so newer", { status: "timeLimit", direction: "forward" }],
  ["The size limit of 1 MiB", { status: "scanning", rows: ["x".repeat(1 << 20)] }],
  ["Partition 2 could not be read", { unavailable: [{ partition: 2, reason: "No leader." }] }],
  [
    "6 offsets were deleted before being read: 2 to 7 of partition 1",
    { deleted: [{ partition: 1, from: 2, to: 8 }] },
  ],
  ["An open transaction hides 3 offsets", { heldBackOffsets: 3 }],
  ["could not be decoded", { schemaProblem: "Schema 1 is not available." }],
  ["left out: No such key", { filterError: "No such key" }],
])("an export says: %s", async (sentence, change) => {
  expect((await collect([change])).gaps).toEqual([expect.stringContaining(sentence)]);
});

test("events that end early are an error", async () => {
  await expect(collect([{ status: "scanning" }])).rejects.toThrow("no file was saved");
});
