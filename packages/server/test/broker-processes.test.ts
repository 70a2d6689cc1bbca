import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { LogSink } from "@sordini/base";
import { afterEach, beforeEach, expect, test } from "vitest";
import { processConfigsOf } from "../src/config/additional-brokers.ts";
import { readConfig } from "../src/config/read.ts";
import { brokerProcesses } from "../src/supervisor/broker-processes.ts";

let directory = "";
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "sordini-processes-test-"));
});
afterEach(() => rmSync(directory, { recursive: true }));

async function processesFor(configFile: string, ...settings: string[]) {
  const overrides = [
    "node.id=1",
    "process.roles=broker",
    "listeners=PLAINTEXT://127.0.0.1:0",
    "controller.quorum.voters=2@127.0.0.1:9093",
    `log.dirs=${directory}`,
    "sordini.broker.count=2",
    ...settings,
  ];
  const sources = { configFile, overrides, environment: {} };
  const { config } = readConfig({ ...sources, configFile: "/dev/null" });
  return brokerProcesses(processConfigsOf(config), { sources, log: {} as LogSink });
}

// The brokers would read an empty file, and start without settings such as the authorizer.
test.each(["/dev/stdin", "/dev/fd/0", "/proc/self/fd/0"])("refuses %s", async (file) => {
  await expect(processesFor(file)).rejects.toThrow(
    `Cannot run several brokers with --config ${file}`,
  );
});

test("refuses the settings in a named pipe", async () => {
  const pipe = join(directory, "server.properties");
  execFileSync("mkfifo", [pipe]);
  await expect(processesFor(pipe)).rejects.toThrow("Use a regular file");
});

test.each(["/dev/null", import.meta.filename])("accepts a rereadable file", async (file) => {
  expect(await processesFor(file)).toHaveLength(2);
});

// A new broker has an empty directory, so it would open its listeners without TLS.
test("refuses less security than the first broker has required", async () => {
  writeFileSync(join(directory, "required-security"), "TLS on PLAINTEXT\n");
  await expect(processesFor("/dev/null")).rejects.toThrow("has required TLS on PLAINTEXT before");
  expect(await processesFor("/dev/null", "sordini.security.allow.downgrade=true")).toHaveLength(2);
});
