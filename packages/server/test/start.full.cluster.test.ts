import { execFileSync, spawnSync } from "node:child_process";
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { connect, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client } from "@sordini/client";
import { type Cluster, createCluster } from "@sordini/testing";
import { afterEach, beforeEach, expect, test } from "vitest";

// These tests run a server with a corrupt, linked or full disk, and with malformed input.

let cluster: Cluster;

beforeEach(async () => {
  cluster = await createCluster({ brokers: 1 });
});
afterEach(() => cluster.close());

const node = () => cluster.node(1);
const nodeDirectory = () => join(cluster.directory, "node-1");

async function createTopic(): Promise<void> {
  await using client = new Client({ bootstrap: cluster.bootstrap });
  const admin = client.admin();
  await admin.createTopics([{ name: "t", partitions: 1, replicationFactor: 1 }]);
}

async function sendOne(value: string): Promise<void> {
  await using client = new Client({ bootstrap: cluster.bootstrap });
  await using producer = client.producer();
  await producer.send("t", { value });
}

async function readAll(): Promise<string[]> {
  await using client = new Client({ bootstrap: cluster.bootstrap });
  await using consumer = client.consumer({ from: "earliest", stopAtEnd: true });
  const values: string[] = [];
  for await (const record of consumer.subscribe(["t"])) {
    values.push(Buffer.from(record.value ?? []).toString());
  }
  return values;
}

test("a controller reports a corrupt metadata log and does not become the leader", async () => {
  await node().start();
  await createTopic();
  await node().stop();
  corruptRaftLog(join(nodeDirectory(), "data", "__cluster_metadata-0", "log"));
  // The only controller cannot vote, so no leader is elected and the server never becomes ready.
  const starting = Promise.allSettled([node().start()]);
  await expect.poll(() => readFileSync(node().logFile, "utf8")).toContain("cannot vote");
  await node().kill();
  expect(await starting).toMatchObject([{ status: "rejected" }]);
});

test("follows a link to a log on another disk, and ignores broken links", async () => {
  await node().start();
  await createTopic();
  await sendOne("before");
  await node().stop();
  const data = join(nodeDirectory(), "data");
  const log = readdirSync(data, { withFileTypes: true }).find(
    (entry) => entry.isDirectory() && !entry.name.startsWith("__"),
  );
  const logPath = join(data, log?.name ?? "no log");
  renameSync(logPath, join(nodeDirectory(), "moved"));
  symlinkSync(join(nodeDirectory(), "moved"), logPath);
  symlinkSync("/nowhere/at/all", join(data, "nothing-0"));
  symlinkSync("circle-0", join(data, "circle-0"));
  await node().start();
  await sendOne("after");
  expect(await readAll()).toEqual(["before", "after"]);
  expect(readdirSync(data)).toEqual(expect.arrayContaining(["nothing-0", "circle-0"]));
});

test("random bytes on each port do no harm", async () => {
  await node().start();
  await createTopic();
  const settings = readFileSync(join(nodeDirectory(), "server.properties"), "utf8");
  const listeners = /^listeners=(.*)$/m.exec(settings)?.[1] ?? "";
  const ports = [...listeners.matchAll(/:(\d+)/g)].map((match) => Number(match[1]));
  expect(ports).toHaveLength(2);
  for (const port of ports) await sendRandomBytes(port, 10 << 20);
  await sendOne("after");
  expect(await readAll()).toEqual(["after"]);
});

const canMount = spawnSync("sh", [
  "-c",
  'd=$(mktemp -d) && mount -t tmpfs -o size=1m none "$d" && umount "$d" && rmdir "$d"',
]).status;

// Where mounting is not allowed, fault injection in packages/storage/test covers this case.
test.skipIf(canMount !== 0)("a full disk loses nothing that was acknowledged", async () => {
  const disk = mkdtempSync(join(tmpdir(), "sordini-full-disk-"));
  execFileSync("mount", ["-t", "tmpfs", "-o", "size=400m", "none", disk]);
  try {
    const small = await createCluster({
      brokers: 1,
      settings: { "log.dirs": join(disk, "data"), "sordini.log.durability": "fsync" },
    });
    await cluster.close();
    cluster = small;
    await node().start();
    await createTopic();
    const sent = await fillDisk();
    expect(sent.length).toBeGreaterThan(0);
    await node().kill();
    rmSync(join(disk, "filler"));
    await node().start();
    expect((await readAll()).slice(0, sent.length)).toEqual(sent);
  } finally {
    await cluster.close();
    execFileSync("umount", [disk]);
  }

  /** Sends records until the disk is full and one of them fails; returns those acknowledged. */
  async function fillDisk(): Promise<string[]> {
    await using client = new Client({ bootstrap: cluster.bootstrap });
    await using producer = client.producer({ deliveryTimeoutMs: 2_000 });
    const acknowledged: string[] = [];
    mkdirSync(disk, { recursive: true });
    for (let index = 0; index < 1_000; index++) {
      if (index === 10) fillUp(join(disk, "filler"));
      const value = `${index} ${"x".repeat(900_000)}`;
      try {
        await producer.send("t", { value });
        acknowledged.push(value);
      } catch {
        return acknowledged;
      }
    }
    throw new Error("the disk never got full");
  }
});

function fillUp(path: string): void {
  spawnSync("sh", ["-c", `dd if=/dev/zero of="${path}" bs=1M 2>/dev/null`]);
}

/** Flips a byte in the middle of every file of the store that holds data. */
function corruptRaftLog(store: string): void {
  for (const name of readdirSync(store).filter((file) => /\.(log|ldb)$/.test(file))) {
    const path = join(store, name);
    const bytes = readFileSync(path);
    if (bytes.length < 100) continue;
    const middle = Math.floor(bytes.length / 2);
    bytes[middle] = (bytes[middle] as number) ^ 0xff;
    writeFileSync(path, bytes);
  }
}

async function sendRandomBytes(port: number, count: number): Promise<void> {
  const socket = connect(port, "127.0.0.1");
  socket.on("error", () => undefined); // the server may reset the connection while we write
  socket.resume();
  const closed = new Promise((resolve) => socket.once("close", resolve));
  let state = port;
  const chunk = Buffer.alloc(64 * 1024);
  for (let sent = 0; sent < count && !socket.destroyed; sent += chunk.length) {
    for (let index = 0; index < chunk.length; index++) {
      state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0;
      chunk[index] = state >>> 16;
    }
    if (!socket.write(chunk)) await Promise.race([drained(socket), closed]);
  }
  socket.end();
  await closed;
}

function drained(socket: Socket): Promise<void> {
  return new Promise((resolve) => socket.once("drain", resolve));
}
