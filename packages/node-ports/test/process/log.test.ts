import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { LineOutput } from "../../src/process/line-output.ts";
import { createLog } from "../../src/process/log.ts";

const settings = { level: "info", nodeId: 1 };

// Every write to /dev/full fails with ENOSPC.
test.skipIf(!existsSync("/dev/full"))("logging to a full disk uses bounded memory", () => {
  const fd = openSync("/dev/full", "w");
  const log = createLog(new LineOutput({ descriptor: fd }), settings);
  const before = process.memoryUsage().rss;
  const text = "x".repeat(1_000);
  for (let i = 0; i < 100_000; i++) log.warn("a fact", { text });
  expect(process.memoryUsage().rss - before).toBeLessThan(60 << 20);
  closeSync(fd);
});

test("the log reports how many lines were dropped", () => {
  const directory = mkdtempSync(join(tmpdir(), "sordini-log-"));
  const file = join(directory, "log");
  const descriptor = openSync(file, "w");
  const output = new LineOutput({ descriptor, waitingBytesMax: 200 });
  const log = createLog(output, settings);
  log.info("too long", { text: "x".repeat(200) });
  log.info("short");
  const entries = readFileSync(file, "utf8").trim().split("\n");
  expect(entries.map((line) => JSON.parse(line) as unknown)).toMatchObject([
    { msg: "short", node: 1 },
    { level: 40, msg: "Dropped log lines that could not be written", lines: 1 },
  ]);
  closeSync(descriptor);
  rmSync(directory, { recursive: true });
});

test("the log level can be changed at runtime", () => {
  const directory = mkdtempSync(join(tmpdir(), "sordini-log-"));
  const file = join(directory, "log");
  const descriptor = openSync(file, "w");
  const log = createLog(new LineOutput({ descriptor }), settings);
  log.debug("hidden");
  log.setLevel("debug");
  log.debug("visible");
  log.setLevel("silent");
  log.error("also hidden");
  expect(readFileSync(file, "utf8").match(/"msg":"[^"]*"/g)).toEqual(['"msg":"visible"']);
  closeSync(descriptor);
  rmSync(directory, { recursive: true });
});
