import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client } from "@sordini/client";
import { createCluster } from "@sordini/testing";
import { afterAll, expect, test } from "vitest";
import { checkServerHealth } from "../src/health.ts";

const directory = mkdtempSync(join(tmpdir(), "sordini-disk-space-"));
afterAll(() => rmSync(directory, { recursive: true }));

/** The server's disk appears full while this file exists. */
const filler = join(directory, "filler");

// Mounting a small disk needs privileges, so this module makes writes that grow a file fail.
const fullDisk = `
  import fs from "node:fs";
  const { writeSync, writev } = fs;
  const { statfs } = fs.promises;
  const isFull = () => fs.existsSync(${JSON.stringify(filler)});
  const isTooMuch = (descriptor, buffers, position) => {
    const end = buffers.reduce((sum, { length }) => sum + length, position);
    return isFull() && end > fs.fstatSync(descriptor).size;
  };
  const refusal = () => Object.assign(new Error("no space left on device"), { code: "ENOSPC" });
  fs.writeSync = (...write) => {
    const [descriptor, , , length, position] = write;
    if (typeof position === "number" && isTooMuch(descriptor, [{ length }], position)) {
      throw refusal();
    }
    return writeSync(...write);
  };
  fs.writev = (...write) => (isTooMuch(...write) ? write.at(-1)(refusal()) : writev(...write));
  fs.promises.statfs = async (path) => {
    const stats = await statfs(path);
    return isFull() ? { ...stats, bavail: 0 } : stats;
  };
`;
const module = `data:text/javascript;base64,${Buffer.from(fullDisk).toString("base64")}`;

test("a server whose disk was full restarts by itself once space is available", async () => {
  const messages: string[] = [];
  await using cluster = await createCluster({
    brokers: 1,
    launcher: ["env", `NODE_OPTIONS=--import=${module}`],
    onLogLine: (_, line) => messages.push((JSON.parse(line) as { msg: string }).msg),
  });
  const node = cluster.node(1);
  await node.start();
  const { pid } = node;
  await using client = new Client({ bootstrap: cluster.bootstrap });
  await client.admin().createTopics([{ name: "t", partitions: 1, replicationFactor: 1 }]);
  const producer = client.producer();
  await producer.send("t", { value: "before" });

  writeFileSync(filler, "");
  const waiting = producer.send("t", { value: "meanwhile" });
  await expect.poll(() => messages, { timeout: 60_000 }).toContain("Waiting for free disk space");
  const configFile = join(cluster.directory, "node-1", "server.properties");
  const health = () => checkServerHealth({ configFile, environment: {}, overrides: [] }, 30_000);
  expect(await health()).toContain(`cannot write to ${node.dataDirectory}: the disk is full`);
  expect(await client.admin().describeLogDirs()).toMatchObject([{ logDirs: [{ online: false }] }]);
  rmSync(filler);
  await waiting;
  await expect.poll(() => messages).toContain("Restarting the server");
  expect(node.pid).toBe(pid);
  await expect.poll(health, { timeout: 60_000 }).toBeNull();

  await producer.send("t", { value: "after" });
  const consumer = client.consumer({ from: "earliest", stopAtEnd: true });
  const values: string[] = [];
  for await (const { value } of consumer.subscribe(["t"])) values.push(String(value));
  expect(values).toEqual(["before", "meanwhile", "after"]);
});
