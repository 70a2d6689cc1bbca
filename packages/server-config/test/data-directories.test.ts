import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { devNull, tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { loadResolvingHosts, readConfig, readSettings } from "../src/read.ts";

const node = ["process.roles=broker,controller", "node.id=1", "controller.quorum.voters=1@a:9093"];
const controller = ["process.roles=controller", "listeners=CONTROLLER://:9093"];
let home: string;

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), "sordini-directories-"));
  return () => rmSync(home, { recursive: true });
});

function sourcesWith(...overrides: string[]) {
  return { configFile: devNull, environment: {}, overrides: [...node, ...overrides] };
}

async function load(...overrides: string[]) {
  return (await loadResolvingHosts(readSettings(sourcesWith(...overrides)))).config;
}

test.each([[[]], [["metadata.log.dir=/metadata"]], [controller]])(
  "a node with %j does not start, and names the former default",
  async (overrides) => {
    await expect(load(...overrides)).rejects.toThrow(/^log\.dirs is not set.*\/tmp\/sordini-logs/);
  },
);

test("a dedicated controller needs only metadata.log.dir, and log.dir counts too", async () => {
  expect((await load(...controller, `metadata.log.dir=${home}`)).logDirectory).toBe(home);
  expect((await load(`log.dir=${home}`)).logDirectory).toBe(home);
});

test("a health check can read the file of a server that got log.dirs as an override", () => {
  expect(readConfig(sourcesWith()).config.nodeId).toBe(1);
});

test.each([
  ["log.dirs=~/data", "begins with ~"],
  ["log.dir=~anna/data", "begins with ~"],
  ["log.dirs=/no/such,~/data", "begins with ~"],
  ["log.dirs=$HOME/data", "begins with a variable"],
  ['log.dirs="/no/such,/nor/this"', "begins with a quote"],
  ["log.dirs='/no/such'", "begins with a quote"],
  ["log.dirs=/no/such # the big disk, see /etc/fstab", "ends with a comment"],
  ["log.dirs=/no/such\t// the big disk", "ends with a comment"],
  ["metadata.log.dir=~/metadata", "begins with ~"],
  ["metadata.log.dir=/no/such #fast", "ends with a comment"],
])("%s is refused", async (setting, problem) => {
  const others = setting.startsWith("metadata") ? [`log.dirs=${home}`] : [];
  await expect(load(...others, setting)).rejects.toThrow(
    `--override: ${setting} has a path that ${problem}`,
  );
});

test("a name is accepted if it exists, or only resembles a mistake", async () => {
  mkdirSync(join(home, "Disk #2"));
  for (const name of ["Disk #2/data", "c#/data", "PROGRA~1", "anna's data"]) {
    expect((await load(`log.dirs=${join(home, name)}`)).logDirectory).toBe(join(home, name));
  }
});

test("a broker that has data ignores its other directories, unless they get brokers", async () => {
  writeFileSync(join(home, "meta.properties"), "");
  const listed = `log.dirs=~/data,${home}`;
  expect((await load(listed)).logDirectory).toBe(home);
  await expect(load(listed, "sordini.broker.count=2")).rejects.toThrow("begins with ~");
});

test("a directory named ~ stays in use only if it has data", async () => {
  const before = process.cwd();
  process.chdir(home);
  try {
    mkdirSync("~/data", { recursive: true });
    await expect(load(...controller, "metadata.log.dir=~/data")).rejects.toThrow("begins with ~");
    writeFileSync("~/data/raft-state-0", "");
    expect((await load(...controller, "metadata.log.dir=~/data")).metadataDirectory).toBe("~/data");
  } finally {
    process.chdir(before);
  }
});
