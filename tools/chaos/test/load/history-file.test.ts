import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { HistoryFile, checkHistoryFile } from "../../src/load/history-file.ts";

const directory = mkdtempSync(join(tmpdir(), "sordini-history-"));
afterAll(() => rmSync(directory, { recursive: true }));

test("a history that spans several blocks is written and checked completely", async () => {
  const history = new HistoryFile(join(directory, "history.jsonl"));
  const records = 5000;
  for (let name = 0; name < records; name++) {
    const position = { partition: 0, offset: name };
    history.write({ kind: "sent", atMs: name, name, producer: 0 });
    history.write({ kind: "acknowledged", atMs: name, name, ...position });
    if (name !== 17) history.write({ kind: "read", atMs: name, reader: "r", name, ...position });
  }
  history.write({ kind: "fault", atMs: 5000, what: "kill -9 node 1" });
  history.close();
  expect(readFileSync(history.path, "utf8").split("\n")).toHaveLength(3 * records + 1);
  expect(await checkHistoryFile(history.path)).toMatchObject({
    acknowledged: records,
    read: records - 1,
    lost: 1,
    violations: [{ text: "record 17 was acknowledged at 0/17 and was never read" }],
  });
});

test("an unwritable history file fails on creation", () => {
  expect(() => new HistoryFile(join(directory, "absent", "history.jsonl"))).toThrow("ENOENT");
});
