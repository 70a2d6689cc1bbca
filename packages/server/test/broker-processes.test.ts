import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { devNull, tmpdir } from "node:os";
import { join } from "node:path";
import type { LogSink } from "@sordini/base";
import { processConfigsOf } from "@sordini/server-config/additional-brokers";
import { loadResolvingHosts, readSettings } from "@sordini/server-config/read";
import { afterEach, beforeEach, expect, test } from "vitest";
import { brokerProcesses } from "../src/supervisor/broker-processes.ts";

let directory = "";
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "sordini-processes-test-"));
});
afterEach(() => rmSync(directory, { recursive: true }));

async function processesFor(...extraOverrides: string[]) {
  const overrides = [
    "node.id=1",
    "process.roles=broker",
    "listeners=PLAINTEXT://127.0.0.1:0",
    "controller.quorum.voters=2@127.0.0.1:9093",
    `log.dirs=${directory}`,
    "sordini.broker.count=2",
    ...extraOverrides,
  ];
  const settings = readSettings({ configFile: devNull, overrides, environment: {} });
  const { config } = await loadResolvingHosts(settings);
  return brokerProcesses(processConfigsOf(config), { settings, log: {} as LogSink });
}

// A new broker has an empty directory, so it would open its listeners without TLS.
test.each([".", "broker-1001"])("refuses a security downgrade in directory %s", async (name) => {
  mkdirSync(join(directory, name), { recursive: true });
  writeFileSync(join(directory, name, "required-security"), "TLS on PLAINTEXT\n");
  await expect(processesFor()).rejects.toThrow("has required TLS on PLAINTEXT before");
  expect(await processesFor("sordini.security.allow.downgrade=true")).toHaveLength(2);
});
