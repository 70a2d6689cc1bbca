import { readFileSync, rmSync } from "node:fs";
import { dirname } from "node:path";
import { Client } from "@sordini/client";
import { startCluster } from "@sordini/testing";
import { expect, test } from "vitest";
import { LiveView } from "../../src/index.ts";
import { checkNeverOffline, eventsOf } from "../../src/scale/checks.ts";
import { runScale, type ScaleOptions } from "../../src/scale/scale-run.ts";

const options: ScaleOptions = {
  rounds: 1,
  recordsPerSecond: 100,
  seed: 1,
  durability: "fsync",
  client: "sordini",
};

test("a cluster grows and shrinks under load and kills", async () => {
  const report = await runScale(options, new LiveView({ write: () => undefined }));
  expect(report.violations).toEqual([]);
  expect(report.workloads.map(({ figures }) => figures)).toMatchObject([
    { processed: report.acknowledged },
    { committed: expect.toSatisfy((count: number) => count > 20) },
    { resizes: [{ brokers: { length: 5 } }, { brokers: { length: 3 } }] },
  ]);
  rmSync(dirname(report.historyPath), { recursive: true });
});

test("the check of the server logs finds a real outage", async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const added = await cluster.addBroker();
  await using client = new Client(cluster.clientOptions);
  const admin = client.admin();
  await admin.createTopics([{ name: "single", partitions: 2, replicationFactor: 1 }]);
  const replicas = [added.nodeId];
  await admin.movePartitions([0, 1].map((partition) => ({ topic: "single", partition, replicas })));
  await admin.waitForMoves();
  const check = () => checkNeverOffline(eventsOf(readFileSync(cluster.node(1).logFile, "utf8")));
  await expect.poll(check, { timeout: 30_000 }).toEqual([]);
  await added.kill();
  const outage = expect.stringContaining("single-0 went offline");
  await expect.poll(check, { timeout: 30_000 }).toContainEqual(outage);
});
