import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { LogSink } from "@sordini/base";
import { expect, onTestFinished, test } from "vitest";
import { brokerProcesses } from "../src/supervisor/broker-processes.ts";

function processesFor(configFile: string) {
  const sources = { configFile, overrides: [], environment: {} };
  return brokerProcesses([], { sources, log: {} as LogSink });
}

// The brokers would read an empty file, and start without settings such as the authorizer.
test.each(["/dev/stdin", "/dev/fd/0", "/proc/self/fd/0"])("refuses the settings in %s", (file) => {
  expect(() => processesFor(file)).toThrow(`Cannot run several brokers with --config ${file}`);
});

test("refuses the settings in a named pipe", () => {
  const directory = mkdtempSync(join(tmpdir(), "sordini-pipe-test-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const pipe = join(directory, "server.properties");
  execFileSync("mkfifo", [pipe]);
  expect(() => processesFor(pipe)).toThrow("Use a regular file");
});

test.each(["/dev/null", import.meta.filename])("accepts a file that can be read again", (file) => {
  expect(processesFor(file)).toEqual([]);
});
