import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { withForwardSlashes } from "@sordini/platform";
import { describe, expect, test } from "vitest";
import { runIn } from "../support/console.ts";
import { temporaryDirectory } from "../support/temporary.ts";

// quickstart.full.cluster.test.ts shows that a server starts with what was formatted.

const directoryId = "4L6g3nShT-eMCtK--X86sw";

function newNode(...settings: string[]) {
  const home = temporaryDirectory();
  const [file, directory] = [join(home, "server.properties"), join(home, "data")];
  const lines = [
    "process.roles=broker,controller",
    "node.id=1",
    "listeners=PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093",
    "controller.quorum.bootstrap.servers=127.0.0.1:9093,127.0.0.1:9094",
    `log.dirs=${withForwardSlashes(directory)}`,
  ];
  writeFileSync(file, [...lines, ...settings].join("\n"));
  return {
    directory,
    storage: (line: string) => runIn({}, ["kafka", "storage", ...line.split(" "), "-c", file]),
    bootstrap: () => readFileSync(join(directory, "__cluster_metadata-0/bootstrap.json"), "utf8"),
  };
}

describe("kafka-storage", () => {
  test("random-uuid prints an id that cannot be mistaken for a flag", async () => {
    const { stdout } = await runIn({}, ["kafka", "storage", "random-uuid"]);
    expect(stdout).toMatch(/^[A-Za-z0-9][\w-]{21}\n$/);
  });

  test("info fails before formatting, and shows the cluster id afterwards", async () => {
    const { storage, directory } = newNode();
    expect(await storage("info")).toMatchObject({
      exitCode: 1,
      stdout: `Found problem:\n  ${directory} does not exist\n\n`,
    });
    expect(await storage("format -t one --standalone")).toMatchObject({
      exitCode: 0,
      stdout: `Formatting dynamic metadata voter directory ${directory}.\n`,
    });
    expect((await storage("info")).stdout).toBe(
      `Found log directory:\n  ${directory}\n\n` +
        "Found metadata: {cluster.id=one, node.id=1, version=1}\n\n",
    );
  });

  test.each([
    ["--standalone", "1@127.0.0.1:9093"],
    ["--no-initial-controllers", null],
    [`--initial-controllers 1@a:1:${directoryId},2@b:2:${directoryId}`, "1@a:1,2@b:2"],
  ])("format %s stores the voters %s", async (flags, voters) => {
    const { storage, bootstrap } = newNode();
    await storage(`format -t one ${flags}`);
    expect(JSON.parse(bootstrap())).toEqual({ clusterId: "one", voters, users: [] });
  });

  test("format stores a verifier instead of the password", async () => {
    const { storage, bootstrap } = newNode();
    await storage("format -t one -s --add-scram SCRAM-SHA-512=[name=alice,password=hunter2]");
    expect(JSON.parse(bootstrap())).toMatchObject({ users: [{ user: "alice", iterations: 4096 }] });
    expect(bootstrap()).not.toMatch(/hunter2|password/i);
  });

  test("format warns only of the feature levels that the cluster will not have", async () => {
    const features = "--feature transaction.version=0 -f share.version=1 -f group.version=0";
    expect(await newNode().storage(`format -t one -s ${features}`)).toMatchObject({
      exitCode: 0,
      stderr: "Ignoring --feature group.version=0, because Sordini cannot change that feature.\n",
    });
  });

  test("format never changes a formatted directory", async () => {
    const { storage, bootstrap } = newNode();
    await storage("format -t one -s");
    const before = bootstrap();
    expect((await storage("format -t one -N")).stderr).toMatch(
      /^Log directory .* is already formatted/,
    );
    expect((await storage("format -t two -N -g")).stderr).toContain("Expected two, but read one");
    expect(await storage("format -t one -N --ignore-formatted")).toMatchObject({
      exitCode: 0,
      stdout: "All of the log directories are already formatted.\n",
    });
    expect(bootstrap()).toBe(before);
  });

  test("format does not touch Kafka's data", async () => {
    const { storage, directory } = newNode();
    mkdirSync(directory);
    writeFileSync(join(directory, "bootstrap.checkpoint"), "");
    expect((await storage("format -t one -s")).stderr).toContain("Apache Kafka's logs");
  });

  test.each([
    ["-t one", "", "you must specify one of the following"],
    ["-s", "", 'Missing required argument "[cluster-id]"'],
    ["-t one -s -N", "", "can't be used with"],
    ["-t one -s -r 4.0", "", "--release-version is not supported"],
    ["-t one -s -f group.version", "", "expected NAME=NUMBER"],
    ["-t one -s -f grup.version=1", "", "Unsupported feature: grup.version. Supported features"],
    ["-t one -s -f transaction.version=3", "", "Use 0 to 2"],
    ["-t one -s -f group.version=1 -f group.version=0", "", "more than once"],
    ["-t one -s -S alice:secret", "", "Value 1 of --add-scram is not valid"],
    ["-t one -I 2@b:2", "", "node.id 1 among the voters"],
    ["-t one -s", "controller.quorum.voters=1@127.0.0.1:9093", "controller.quorum.voters is set"],
    ["-t one -N", "controller.quorum.bootstrap.servers=127.0.0.1:9093", "no quorum to join"],
  ])("format %s with %j fails and writes nothing", async (flags, setting, message) => {
    const { storage, directory } = newNode(setting);
    const { exitCode, stderr } = await storage(`format ${flags}`);
    expect(stderr).toContain(message);
    expect(stderr).not.toContain("this is a bug");
    expect([exitCode, existsSync(directory)]).toEqual([1, false]);
  });
});
