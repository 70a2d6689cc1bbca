import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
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
  { compactedIds: [topic], file: "0.1.log", isAtStop: false, differences: 0 },
  { compactedIds: [topic], file: "0.log", isAtStop: false, differences: 1 },
  { compactedIds: [], file: "0.log", isAtStop: true, differences: 1 },
  { compactedIds: [], file: "0.1.log", isAtStop: false, differences: 1 },
])("only compacted logs may differ, by a stop or a cleaning: %j", async (each) => {
  const directories = [replica(bytes(10)), replica(bytes(10))];
  const path = join(directories[0] ?? "", `${topic}-0`, "0".repeat(19) + each.file);
  const append = async () => appendFileSync(path, "x");
  if (!each.isAtStop) await append();
  const nodes = directories.map((dataDirectory) => ({ dataDirectory }) as NodeProcess);
  const cluster = { nodes, stop: each.isAtStop ? append : () => Promise.resolve() };
  const { differences } = await stopAndCompare(cluster, { ...each, timeoutMs: 0 });
  expect(differences).toHaveLength(each.differences);
});
