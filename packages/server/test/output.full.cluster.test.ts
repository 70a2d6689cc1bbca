import { type ChildProcess, execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Client } from "@sordini/client";
import { type Cluster, createCluster } from "@sordini/testing";
import { afterEach, beforeEach, describe, expect, test } from "vitest";

// A server must keep running if its log output hits a full disk, a stalled reader or a closed pipe.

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

/** Starts a server through a shell. The test never reads the stderr socket that it passes in. */
function run(redirections: string, nodeOptions = ""): ChildProcess {
  const command = `exec "$0" ${nodeOptions} "$1" --config "$2" ${redirections}`;
  server = spawn("bash", ["-c", command, process.execPath, main, config()], {
    stdio: ["ignore", "ignore", "pipe"],
  });
  return server;
}

/** Generates more log lines than a pipe or socket can buffer. Each topic logs about ten. */
async function work(): Promise<void> {
  await using client = new Client({ bootstrap: cluster.bootstrap });
  const admin = client.admin();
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
  ["a closed pipe", "> >(true) 2> >(true)"],
  ["a pipe that is never read", "2> >(sleep 60)"],
  ["a socket that is never read", ""],
])("a server that logs to %s", (_what, redirections) => {
  test("starts, works and stops", async () => {
    const child = run(redirections);
    const exited = once(child, "exit");
    await expect.poll(() => isServing(), { timeout: 30_000 }).toBe(true);
    await work();
    expect(await stop({ kill: () => child.kill("SIGTERM"), exited })).toBe(0);
  });
});

test("an uncaught exception ends the process even if stderr is never read", async () => {
  const fault = "setTimeout(()=>{throw new Error('fault'.repeat(1e6))},1e3)";
  const child = run("2> >(sleep 60)", `--import "data:text/javascript,${fault}"`);
  expect(await once(child, "exit")).toEqual([1, null]);
});

async function isServing(): Promise<boolean> {
  try {
    await using client = new Client({ bootstrap: cluster.bootstrap });
    const admin = client.admin();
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

test.skipIf(!canMount)("queued lines are written whole once the disk has space again", async () => {
  const disk = mkdtempSync(join(tmpdir(), "sordini-log-"));
  execFileSync("mount", ["-t", "tmpfs", "-o", "size=1m", "none", disk]);
  try {
    execFileSync("sh", ["-c", `dd if=/dev/zero of=${disk}/filler bs=4k 2>/dev/null; true`]);
    const child = run(`2>> ${disk}/log`);
    const exited = once(child, "exit");
    await expect.poll(() => isServing(), { timeout: 30_000 }).toBe(true);
    await work();
    rmSync(join(disk, "filler"));
    const messages = () =>
      readFileSync(join(disk, "log"), "utf8")
        .trim()
        .split("\n")
        .map((line) => (JSON.parse(line) as { msg: string }).msg);
    expect(await stop({ kill: () => child.kill("SIGTERM"), exited })).toBe(0);
    expect(messages().length).toBeGreaterThan(100);
  } finally {
    execFileSync("umount", [disk]);
    rmSync(disk, { recursive: true });
  }
});
