import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { withForwardSlashes } from "@sordini/platform";
import { expect, onTestFinished, test } from "vitest";
import { loadResolvingHosts, readSettings } from "../../src/config/read.ts";

test("a controller reads its file once, because a pipe is empty the second time", async () => {
  const directory = mkdtempSync(join(tmpdir(), "sordini-read-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const configFile = join(directory, "server.properties");
  const settings = [
    "process.roles=controller",
    "node.id=7",
    "listeners=CONTROLLER://127.0.0.1:9093",
    "controller.listener.names=CONTROLLER",
    "controller.quorum.bootstrap.servers=127.0.0.1:9093,127.0.0.1:9193",
    `log.dirs=${withForwardSlashes(join(directory, "data"))}`,
  ];
  writeFileSync(configFile, settings.join("\n"));

  const reading = loadResolvingHosts(readSettings({ configFile, environment: {}, overrides: [] }));
  writeFileSync(configFile, "");

  expect((await reading).config.nodeId).toBe(7);
});
