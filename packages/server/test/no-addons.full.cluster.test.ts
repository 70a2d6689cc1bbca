import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { Client, string } from "@sordini/client";
import { portableFileName } from "@sordini/node-ports/portable-store";
import { type Cluster, startCluster } from "@sordini/testing";
import { afterEach, expect, test, vi } from "vitest";

afterEach(() => {
  vi.unstubAllEnvs();
});

test("a server without addons keeps its data across restarts, also once it has them", async () => {
  vi.stubEnv("NODE_OPTIONS", "--no-addons");
  await using cluster = await startCluster({ brokers: 1 });
  await using client = new Client(cluster.clientOptions);
  await client.admin().createTopics([{ name: "orders" }]);
  await client.producer().send("orders", { value: "first" });
  for (const options of ["--no-addons", ""]) {
    await cluster.node(1).kill();
    vi.stubEnv("NODE_OPTIONS", options);
    await cluster.node(1).start();
    const consumer = client.consumer({ from: "earliest", stopAtEnd: true });
    const values: (string | null)[] = [];
    for await (const { value } of consumer.subscribe({ name: "orders", value: string })) {
      values.push(value);
    }
    expect(values).toEqual(["first"]);
    expect(readdirSync(directoryWith(cluster, portableFileName))).not.toContain("CURRENT");
  }
  expect(portableWarningsOf(cluster)).toEqual([expect.stringMatching(/"reason":"[^"]/)]);
});

test("a LevelDB log is refused without addons, or beside a portable log", async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const node = cluster.node(1);
  await node.stop();
  expect(portableWarningsOf(cluster)).toEqual([]);
  const directory = directoryWith(cluster, "CURRENT");
  const names = readdirSync(directory);
  vi.stubEnv("NODE_OPTIONS", "--no-addons");
  await expect(node.start()).rejects.toThrow("needs LevelDB's native module");
  expect(readdirSync(directory)).toEqual(names);
  vi.unstubAllEnvs();
  await node.start();
  await node.stop();
  writeFileSync(join(directory, portableFileName), "");
  await expect(node.start()).rejects.toThrow("contains both a LevelDB store and");
});

function portableWarningsOf(cluster: Cluster): string[] {
  const lines = readFileSync(cluster.node(1).logFile, "utf8").split("\n");
  return lines.filter((line) => line.includes("Creating the metadata log in the portable format"));
}

/** Returns the only directory of the cluster that has a file with this name. */
function directoryWith({ directory }: Cluster, name: string): string {
  const paths = readdirSync(directory, { recursive: true, encoding: "utf8" });
  const found = paths.filter((path) => basename(path) === name);
  expect(found).toHaveLength(1);
  return join(directory, dirname(found[0] as string));
}
