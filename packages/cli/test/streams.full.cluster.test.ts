import { Client } from "@sordini/client";
import { topology } from "@sordini/streams";
import { planOf, prepareApp } from "@sordini/streams/internal";
import { type Cluster, startCluster } from "@sordini/testing";
import { afterAll, beforeAll, expect, test } from "vitest";
import { runInProcess } from "./support/console.ts";

let cluster: Cluster;
let client: Client;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, settings: { "offsets.topic.num.partitions": "1" } });
  client = new Client({ bootstrap: cluster.bootstrap });
  await client.admin().createTopics([{ name: "orders" }, { name: "photo-metadata" }]);
});
afterAll(async () => {
  await client?.close();
  await cluster?.close();
});

function run(line: string) {
  return runInProcess(line.split(" "), { bootstrap: cluster.bootstrap, stdin: "" });
}

test("streams reset deletes an app's topics and offsets only with --yes", async () => {
  const shop = topology("shop", ({ stream }) => ({ counts: stream("orders").count("counts") }));
  await prepareApp(client, planOf(shop), { newSecret: () => "secret" });
  await client.admin().resetGroupOffsets("shop", { to: "earliest", topics: ["orders"] });
  const report = (verb: string) =>
    `${verb} topic shop-counts-changelog\n${verb} topic shop-metadata\n` +
    `${verb} 1 committed offset of group shop\n`;

  expect(await run("streams reset shop")).toMatchObject({
    exitCode: 1,
    stdout: report("would delete"),
    stderr: expect.stringContaining("Run again with --yes"),
  });
  const preview = await run("streams reset shop --dry-run --yes -o json");
  expect(preview.exitCode).toBe(0);
  expect(JSON.parse(preview.stdout)).toEqual({
    app: "shop",
    dryRun: true,
    topics: ["shop-counts-changelog", "shop-metadata"],
    offsetCount: 1,
  });
  expect(await run("streams reset shop --yes")).toMatchObject({
    exitCode: 0,
    stdout: report("deleted"),
  });
  expect((await run("topic list --names")).stdout).not.toContain("shop");
  expect(await run("streams reset shop --yes")).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining('Streams app "shop" not found'),
  });
});

test("streams reset explains why it refuses a topic that belongs to no app", async () => {
  const { exitCode, stderr } = await run("streams reset photo --yes");
  expect(exitCode).toBe(1);
  expect(stderr).toContain('sordini: Topic "photo-metadata" does not hold the metadata');
});
