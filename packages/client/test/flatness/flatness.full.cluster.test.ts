import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { isKafka, startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, describe, expect, inject, test } from "vitest";
import { Client } from "../../src/index.ts";
import { patterns } from "./patterns.ts";

const isNightly = inject("tier") === "nightly";

// These tests measure the client alone, and some patterns need Sordini's registry or delays.
describe.skipIf(isKafka)("a long-running client", () => {
  let cluster: TestCluster;

  beforeAll(async () => {
    cluster = await startCluster({ brokers: 1 });
  });

  afterAll(() => cluster.close());

  test.for(Object.entries(patterns))(
    "keeps its connections and heap flat: %s",
    { timeout: isNightly ? 3_600_000 : 300_000 },
    async ([name, pattern], { annotate, signal }) => {
      const uses = isNightly ? 100_000 : pattern.uses;
      const script = fileURLToPath(new URL("./measure.ts", import.meta.url));
      const args = ["--expose-gc", script, cluster.bootstrap, name, String(uses)];
      const { stdout } = await promisify(execFile)(process.execPath, args, { signal });
      await annotate(`${uses} uses: ${stdout}`);
      const { grownBytes, connections, connectionsBefore, listeners } = JSON.parse(stdout);
      expect(grownBytes).toBeLessThan(1 << 20);
      // The pools of connections may fill up only after the warm-up.
      expect(connections).toBeLessThanOrEqual(connectionsBefore + 40);
      expect(listeners).toBe(0);
    },
  );

  test("delivers a burst that is much larger than its buffer, in order", async () => {
    await using client = new Client({ bootstrap: cluster.bootstrap });
    await client.admin().createTopics([{ name: "burst", partitions: 1 }]);
    const producer = client.producer({ bufferBytes: 1 << 20 });
    const values = Array<string>(isNightly ? 1_000_000 : 200_000).fill("x".repeat(100));
    const stored = await Promise.all(values.map((value) => producer.send("burst", { value })));
    expect(stored.every(({ offset }, index) => offset === index)).toBe(true);
  });
});
