import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync, symlinkSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Client } from "@sordini/client";
import { type Cluster, createCluster, freePorts } from "@sordini/testing";
import { afterEach, beforeEach, describe, expect, test } from "vitest";

// These tests cover operator mistakes and system failures at startup. Each must produce one error
// line on stderr and exit code 1, and must lose no data.

const main = fileURLToPath(import.meta.resolve("@sordini/server/main"));
let cluster: Cluster;

beforeEach(async () => {
  cluster = await createCluster({ brokers: 1 });
});
afterEach(() => cluster.close());

const node = () => cluster.node(1);
const nodeDirectory = () => join(cluster.directory, "node-1");

/** Runs a server with the cluster's configuration until it exits. */
function run(...overrides: string[]) {
  const options = overrides.flatMap((override) => ["--override", override]);
  const config = join(nodeDirectory(), "server.properties");
  const ended = spawnSync(process.execPath, [main, "--config", config, ...options], {
    encoding: "utf8",
    timeout: 20_000,
  });
  const errors = ended.stderr.split("\n").filter((line) => line.startsWith("sordini:"));
  return { code: ended.status, errors: errors.join("\n") };
}

async function createTopic(): Promise<void> {
  await using client = new Client({ bootstrap: cluster.bootstrap });
  const admin = client.admin();
  await admin.createTopics([{ name: "t", partitions: 1, replicationFactor: 1 }]);
}

describe("startup fails with a one-line error", () => {
  test("a configuration that cannot be read", () => {
    const ended = spawnSync(
      process.execPath,
      [main, "--config", join(nodeDirectory(), "no-such-file")],
      {
        encoding: "utf8",
      },
    );
    expect(ended.status).toBe(1);
    expect(ended.stderr).toMatch(/Cannot read the configuration file .*no-such-file: ENOENT/);
  });

  test("a contradictory configuration", () => {
    const { code, errors } = run("node.id=7");
    expect(code).toBe(1);
    expect(errors).toContain("allowed: node.id 7 among the voters (1)");
  });

  test("a broken link as the log directory", () => {
    symlinkSync("/nowhere/at/all", join(nodeDirectory(), "link"));
    const { code, errors } = run(`log.dirs=${join(nodeDirectory(), "link")}`);
    expect(code).toBe(1);
    expect(errors).toMatch(
      /link: broken symbolic link to \/nowhere\/at\/all; .*another directory$/,
    );
  });

  test("a port in use", async () => {
    const taken = createServer();
    taken.listen(0, "127.0.0.1");
    await once(taken, "listening");
    const { port } = taken.address() as { port: number };
    const [other] = await freePorts(1);
    const listeners = `PLAINTEXT://127.0.0.1:${port},CONTROLLER://127.0.0.1:${other}`;
    const { code, errors } = run(
      `listeners=${listeners}`,
      `controller.quorum.voters=1@127.0.0.1:${other}`,
    );
    taken.close();
    expect(code).toBe(1);
    expect(errors).toMatch(
      new RegExp(`Cannot listen on PLAINTEXT://127.0.0.1:${port}: .*EADDRINUSE`),
    );
  });

  test.each([
    ["192.0.2.1", "No interface of this machine has the address 192.0.2.1"],
    ["nosuch.invalid", "The host name nosuch.invalid cannot be resolved"],
  ])("a listener on %s", async (host, expected) => {
    const [client, controller] = await freePorts(2);
    const { code, errors } = run(
      `listeners=PLAINTEXT://${host}:${client},CONTROLLER://127.0.0.1:${controller}`,
      `controller.quorum.voters=1@127.0.0.1:${controller}`,
    );
    expect(code).toBe(1);
    expect(errors).toContain(expected);
    expect(errors).not.toContain("Stop the program");
  });

  test("a directory as the configuration file", () => {
    const ended = spawnSync(process.execPath, [main, "--config", nodeDirectory()], {
      encoding: "utf8",
    });
    expect(ended.stderr).toBe(
      `sordini: Cannot read the configuration file ${nodeDirectory()}: it is a directory\n`,
    );
  });

  test("another cluster's directory", async () => {
    await node().start();
    await node().stop();
    const settings = readFileSync(join(nodeDirectory(), "server.properties"), "utf8");
    const [, own] = /^sordini.cluster.id=(.*)$/m.exec(settings) ?? [];
    const { code, errors } = run("sordini.cluster.id=AAAAAAAAAAAAAAAAAAAAAA");
    expect(code).toBe(1);
    expect(errors).toMatch(/AAAAAAAAAAAAAAAAAAAAAA/);
    expect(errors).toContain(`cluster ${own}`);
    expect(errors).toMatch(/data belongs to .*CLUSTER_ID.*log\.dirs/);
    // The metadata log is checked too, even if the log directory is new.
    const metadata = join(nodeDirectory(), "data", "__cluster_metadata-0");
    const moved = run(
      "sordini.cluster.id=AAAAAAAAAAAAAAAAAAAAAA",
      `log.dirs=${join(nodeDirectory(), "other")}`,
      `metadata.log.dir=${metadata}`,
    );
    expect(moved.errors).toContain(`${metadata}: The metadata log belongs to cluster ${own}`);
    expect(moved.errors).toMatch(/CLUSTER_ID.*metadata\.log\.dir/);
  });

  test("a directory in use by another process", async () => {
    await node().start();
    const [client, controller] = await freePorts(2);
    const { code, errors } = run(
      `listeners=PLAINTEXT://127.0.0.1:${client},CONTROLLER://127.0.0.1:${controller}`,
      `controller.quorum.voters=1@127.0.0.1:${controller}`,
    );
    expect(code).toBe(1);
    expect(errors).toMatch(/in use|lock/);
  });
});

test("warns once for each listener that other machines can use without a login", async () => {
  const [client, controller] = await freePorts(2);
  const settings = {
    listeners: `PLAINTEXT://0.0.0.0:${client},CONTROLLER://0.0.0.0:${controller}`,
    "advertised.listeners": `PLAINTEXT://127.0.0.1:${client}`,
    "controller.quorum.voters": `1@127.0.0.1:${controller}`,
  };
  await using open = await createCluster({ brokers: 1, settings });
  for (const { nodes } of [cluster, open]) await nodes[0]?.start();
  const warnings = ({ nodes }: Cluster): unknown[] =>
    readFileSync(nodes[0]?.logFile ?? "", "utf8")
      .split("\n")
      .filter((line) => line.includes("is open to the network without authentication"))
      .map((line) => JSON.parse(line) as unknown);
  expect(warnings(cluster)).toEqual([]);
  expect(warnings(open)).toMatchObject([
    { listener: "CONTROLLER", host: "0.0.0.0", port: controller },
    { listener: "PLAINTEXT", host: "0.0.0.0", port: client },
  ]);
});

describe("signals", () => {
  const sources = join(import.meta.dirname, "../bin/server.js");
  /** A module that signals its own process while the server's code is still loading. */
  const signalled = (signal: string) =>
    "data:text/javascript,import{registerHooks}from'node:module';registerHooks({load(u,c,n){" +
    `if(u.endsWith('/run-server.ts'))process.kill(process.pid,'${signal}');return n(u,c)}})`;

  test.each(["SIGTERM", "SIGINT", "SIGHUP"])("%s during loading exits cleanly", (signal) => {
    const config = join(nodeDirectory(), "server.properties");
    const ended = spawnSync(
      process.execPath,
      ["--import", signalled(signal), sources, "--config", config],
      { encoding: "utf8", timeout: 20_000 },
    );
    expect(ended).toMatchObject({ status: 0, signal: null, stdout: "" });
    expect(readdirSync(nodeDirectory())).toEqual(["server.properties"]);
  });

  test("SIGHUP shuts the server down and is logged as the reason", async () => {
    await node().start();
    node().signal("SIGHUP");
    await expect.poll(() => node().lastExit, { timeout: 20_000 }).toMatchObject({ code: 0 });
    const entries = readFileSync(node().logFile, "utf8")
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line) as { msg: string });
    const stopping = entries.find(({ msg }) => msg === "Stopping the server");
    expect(stopping).toMatchObject({ reason: "SIGHUP" });
    expect(entries.at(-1)).toMatchObject({ msg: "Stopped the server" });
  });

  test("SIGUSR1 opens no debugger", async () => {
    await node().start();
    node().signal("SIGUSR1");
    await createTopic();
    expect(await node().stop()).toBe(0);
    expect(readFileSync(node().logFile, "utf8")).not.toMatch(/debugger/i);
  });
});
