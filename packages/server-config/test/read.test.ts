import { mkdtempDisposableSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { devNull, tmpdir } from "node:os";
import { join } from "node:path";
import { withForwardSlashes } from "@sordini/platform";
import { expect, onTestFinished, test } from "vitest";
import { loadResolvingHosts, readConfig, readSettings } from "../src/read.ts";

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

test.each([
  ["voters=1@127.0.0.1:9093", null, true],
  ["voters=1@127.0.0.1:9093,2@b:9093", null, false],
  ["bootstrap.servers=127.0.0.1:9093", null, true],
  ["bootstrap.servers=b:9093", null, false],
  ["bootstrap.servers=127.0.0.1:9093,b:9093", "1@127.0.0.1:9093", false],
  ["bootstrap.servers=127.0.0.1:9093", "1@127.0.0.1:9093,2@b:9093", true],
])("with %s and the formatted voters %s, isStandalone is %s", (setting, voters, expected) => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "sordini-read-"));
  const overrides = [
    "process.roles=controller",
    "node.id=1",
    "listeners=CONTROLLER://127.0.0.1:9093",
    `controller.quorum.${setting}`,
    `log.dirs=${directory.path}`,
    `metadata.log.dir=${directory.path}`,
  ];
  const formatted = { clusterId: "q1Sh-9_ISia_zwGINzRvyQ", voters, users: [] };
  writeFileSync(join(directory.path, "bootstrap.json"), JSON.stringify(formatted));
  const { config } = readConfig({ configFile: devNull, environment: {}, overrides });
  expect(config).toMatchObject({ clusterId: formatted.clusterId, isStandalone: expected });
});
