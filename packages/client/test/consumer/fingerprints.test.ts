import { expect, test } from "vitest";
import { Client } from "../../src/index.ts";
import { compareWithLog, fingerprintOf } from "../../src/internal.ts";
import { FakeCluster } from "../fake/fake-cluster.ts";
import type { FakeLog } from "../fake/fake-log.ts";
import { collect } from "./collect.ts";

const write = (log: FakeLog, values: string, timestampMs = 1_000) =>
  log.write(
    values.split("").map((value) => ({ value })),
    timestampMs,
  );

test.each<[string, string, (log: FakeLog) => unknown]>([
  ["an equal log", "same", (log) => write(log, "abcd")],
  ["another value", "different", (log) => write(log, "abxd")],
  ["another timestamp", "different", (log) => write(log, "abcd", 2_000)],
  ["a shorter log", "different", (log) => write(log, "ab")],
  ["a marker", "different", (log) => [write(log, "ab"), log.writeControl()]],
  ["retention", "removed", (log) => [write(log, "abc"), write(log, "d"), log.delete(3)]],
  ["retention of all records", "removed", (log) => [write(log, "abc"), log.delete(3)]],
  ["a compacted record", "removed", (log) => [write(log, "abcd"), log.compact((at) => at > 2)]],
  [
    "a compacted batch",
    "removed",
    (log) => [write(log, "abc"), write(log, "d"), log.compact((at) => at > 2)],
  ],
])("with %s, a fingerprint's record is %s", async (_, expected, fill) => {
  await using stack = new AsyncDisposableStack();
  const cluster = stack.adopt(await FakeCluster.start(1), (each) => each.close());
  cluster.createTopic("old", 1);
  cluster.createTopic("new", 1);
  write(cluster.log("old"), "abc");
  fill(cluster.log("new"));
  const client = stack.use(new Client({ bootstrap: cluster.bootstrap }));
  const [, , last] = await collect(
    client.consumer({ stopAtEnd: true }).subscribe("old"),
    fingerprintOf,
  );
  const partition = { topic: "new", partition: 0 };
  expect(await compareWithLog(client.admin(), partition, last!)).toBe(expected);
});
