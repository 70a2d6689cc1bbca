import { type ChildProcess, execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Client } from "@sordini/client";
import { type Cluster, createCluster } from "@sordini/testing";
import { afterEach, beforeEach, describe, expect, test } from "vitest";

// What becomes of a server's log must never become of the server: a disk that is full, a reader who
// stands still and one who is gone.

const main = fileURLToPath(import.meta.resolve("@sordini/server/main"));
let cluster: Cluster;
let server: ChildProcess | null = null;

beforeEach(async () => {
  cluster = await createCluster({ brokers: 1, settings: { "sordini.log.level": "debug" } });
});
afterEach(async () => {
  if (server?.exitCode === null && server.signalCode === null) server.kill("SIGKILL");
  server = null;
  await cluster.close();
});

const config = () => join(cluster.directory, "node-1", "server.properties");

/** Runs a server as a shell does; nobody reads what it says on a standard error of ours. */
function run(redirections: string, nodeOptions = ""): ChildProcess {
  const command = `exec "$0" ${nodeOptions} "$1" --config "$2" ${redirections}`;
  server = spawn("bash", ["-c", command, process.execPath, main, config()], {
    stdio: ["ignore", "ignore", "pipe"],
  });
  return server;
}

/** More log lines than a pipe and a socket hold: a topic is some ten of them. */
async function work(): Promise<void> {
  await using client = new Client({ bootstrap: cluster.bootstrap });
  await using admin = client.admin();
  for (let round = 0; round < 4; round++) {
    const names = Array.from({ length: 25 }, (_, index) => `t-${round}-${index}`);
    await admin.createTopics(names.map((name) => ({ name, partitions: 10, replicationFactor: 1 })));
    await admin.deleteTopics(names);
  }
}

async function stop({ kill, exited }: { kill: () => void; exited: Promise<unknown[]> }) {
  kill();
  const [code] = await exited;
  return code;
}

describe.each([
  ["a full disk", "> /dev/full 2> /dev/full"],
  ["a reader who is gone", "> >(true) 2> >(true)"],
  ["a pipe that nobody reads", "2> >(sleep 60)"],
  ["a socket that nobody reads", ""],
])("a server that logs to %s", (_what, redirections) => {
  test("starts, works and stops", async () => {
    const child = run(redirections);
    const exited = once(child, "exit");
    await expect.poll(() => serves(), { timeout: 30_000 }).toBe(true);
    await work();
    expect(await stop({ kill: () => child.kill("SIGTERM"), exited })).toBe(0);
  });
});

test("a fault that ends a server ends it, though nobody reads what it says", async () => {
  const fault = "setTimeout(()=>{throw new Error('fault'.repeat(1e6))},1e3)";
  const child = run("2> >(sleep 60)", `--import "data:text/javascript,${fault}"`);
  expect(await once(child, "exit")).toEqual([1, null]);
});

async function serves(): Promise<boolean> {
  try {
    await using client = new Client({ bootstrap: cluster.bootstrap });
    await using admin = client.admin();
    const { brokers } = await admin.describeCluster();
    return brokers.some((broker) => !broker.fenced);
  } catch {
    return false;
  }
}

const canMount =
  spawnSync("sh", [
    "-c",
    'd=$(mktemp -d) && mount -t tmpfs -o size=1m none "$d" && umount "$d" && rmdir "$d"',
  ]).status === 0;

test.skipIf(!canMount)(
  "a disk that has room again: what waited is there, and no half line",
  async () => {
    const disk = mkdtempSync(join(tmpdir(), "sordini-log-"));
    execFileSync("mount", ["-t", "tmpfs", "-o", "size=1m", "none", disk]);
    try {
      execFileSync("sh", ["-c", `dd if=/dev/zero of=${disk}/filler bs=4k 2>/dev/null; true`]);
      const child = run(`2>> ${disk}/log`);
      const exited = once(child, "exit");
      await expect.poll(() => serves(), { timeout: 30_000 }).toBe(true);
      await work();
      rmSync(join(disk, "filler"));
      const facts = () =>
        readFileSync(join(disk, "log"), "utf8")
          .trim()
          .split("\n")
          .map((line) => (JSON.parse(line) as { msg: string }).msg);
      expect(await stop({ kill: () => child.kill("SIGTERM"), exited })).toBe(0);
      expect(facts().length).toBeGreaterThan(100);
    } finally {
      execFileSync("umount", [disk]);
      rmSync(disk, { recursive: true });
    }
  },
);
