import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { crc32c } from "@sordini/base";
import { BatchBuilder, buildMarkerBatch, stampBatch } from "@sordini/records";
import type { NodeProcess } from "@sordini/testing";
import { afterAll, expect, test } from "vitest";
import { compareReplicas, stopAndCompare } from "../../src/runner/convergence.ts";

const root = mkdtempSync(join(tmpdir(), "sordini-convergence-"));
afterAll(() => rmSync(root, { recursive: true }));

const topic = "1QIpU6-e93tX89NQYdsRvA";
let replicaCount = 0;

/** Creates a data directory with one partition. Segments are named by their byte position. */
function replica(...segments: readonly Uint8Array[]): string {
  const directory = join(root, `node-${++replicaCount}`);
  const log = join(directory, `${topic}-0`);
  mkdirSync(log, { recursive: true });
  mkdirSync(join(directory, "__cluster_metadata-0"));
  let base = 0;
  for (const bytes of segments) {
    writeFileSync(join(log, `${String(base).padStart(20, "0")}.log`), bytes);
    base += bytes.length;
  }
  return directory;
}

function bytes(count: number, changed?: number): Uint8Array {
  const made = Uint8Array.from({ length: count }, (_, index) => index % 251);
  if (changed !== undefined) made[changed] = 252;
  return made;
}

test("logs with different segment boundaries compare as equal", () => {
  const whole = bytes(3_000_000);
  const directories = [
    replica(whole),
    replica(whole.subarray(0, 1_000_000), whole.subarray(1_000_000)),
    replica(whole.subarray(0, 2_999_999), whole.subarray(2_999_999)),
  ];
  expect(compareReplicas(directories)).toEqual({
    partitions: 1,
    bytes: 6_000_000,
    differences: [],
  });
});

test.each([
  ["a changed byte", bytes(2_000_000, 1_500_000), 1_500_000],
  ["a shorter log", bytes(1_200_000), 1_200_000],
  ["a longer log", bytes(2_000_001), 2_000_000],
  ["an empty log", bytes(0), 0],
])("%s is reported as a difference", (_name, other, position) => {
  const { differences } = compareReplicas([replica(bytes(2_000_000)), replica(other)]);
  expect(differences).toHaveLength(1);
  expect(differences[0]).toContain(`first differ at byte ${position}`);
});

test("a missing replica is reported as a difference", () => {
  const empty = join(root, "empty");
  mkdirSync(empty);
  expect(compareReplicas([empty, replica(bytes(10))]).differences).toHaveLength(1);
});

test.each([
  { compactedIds: [topic], file: "0.log", isAtStop: true, differences: 0 },
  { compactedIds: [topic], file: "0.1.log", isAtStop: false, differences: 1 },
  { compactedIds: [topic], file: "0.log", isAtStop: false, differences: 1 },
  { compactedIds: [], file: "0.log", isAtStop: true, differences: 1 },
  { compactedIds: [], file: "0.1.log", isAtStop: false, differences: 1 },
])("only compacted logs may grow, and only by a stop: %j", async (each) => {
  const directories = [replica(bytes(10)), replica(bytes(10))];
  const path = join(directories[0] ?? "", `${topic}-0`, "0".repeat(19) + each.file);
  const append = async () => appendFileSync(path, "x");
  if (!each.isAtStop) await append();
  const nodes = directories.map((dataDirectory) => ({ dataDirectory }) as NodeProcess);
  const cluster = { nodes, stop: each.isAtStop ? append : () => Promise.resolve() };
  const { differences } = await stopAndCompare(cluster, { ...each, timeoutMs: 0 });
  expect(differences).toHaveLength(each.differences);
});

/**
 * Builds a log from batches such as "3:a=1", with the offset, the key and any value. A final "?"
 * puts the record into a transaction, which "4:commit" or "4:abort" ends.
 */
function logOf(text: string): Uint8Array {
  const batches = text.split(" ").map((word) => {
    const [offset, key = "", value = ""] = word.split(/[:=?]/);
    const builder = new BatchBuilder({ bytesMax: 100 });
    builder.append({ key, value: value === "" ? null : value }, 0);
    const producer = { id: 1, epoch: 0, baseSequence: 0, isTransactional: word.endsWith("?") };
    const marker = { producerId: 1, producerEpoch: 0, coordinatorEpoch: 0 };
    const batch =
      key === "commit" || key === "abort"
        ? buildMarkerBatch({ ...marker, result: key }, { timestamp: 0, crc32c })
        : builder.build({ crc32c, producer });
    stampBatch(batch, 0, { baseOffset: Number(offset), leaderEpoch: 0 });
    return batch;
  });
  return Buffer.concat(batches);
}

test.each([
  { whole: "0:a=1 1:b=1 2:a=2", cleaned: "1:b=1 2:a=2", differences: 0 },
  { whole: "0:a=1 1:b=1 2:a", cleaned: "1:b=1", differences: 0 },
  { whole: "0:a=1? 1:commit 2:a=2? 3:abort", cleaned: "0:a=1", differences: 0 },
  { whole: "0:a=1 1:b=1", cleaned: "1:b=1", differences: 1 },
  { whole: "0:a=1 1:a=1", cleaned: "0:a=1", differences: 1 },
  { whole: "0:a=1", cleaned: "0:a=2", differences: 1 },
  { whole: "0:a=1 1:a", cleaned: "0:a=1", differences: 1 },
  { whole: "0:a=1? 1:abort", cleaned: "0:a=1", differences: 1 },
])("a cleaned log must keep the latest record of each key: %j", async (each) => {
  const directories = [replica(logOf(each.whole)), replica()];
  const path = join(directories[1] ?? "", `${topic}-0`, `${"0".repeat(20)}.1.log`);
  writeFileSync(path, logOf(each.cleaned));
  const nodes = directories.map((dataDirectory) => ({ dataDirectory }) as NodeProcess);
  const cluster = { nodes, stop: () => Promise.resolve() };
  const { differences } = await stopAndCompare(cluster, { compactedIds: [topic], timeoutMs: 0 });
  expect(differences).toHaveLength(each.differences);
});
