import { utf8Decode } from "@sordini/base";
import { defaultControllerConfig } from "@sordini/controller";
import { encodeRecords } from "@sordini/metadata";
import { defaultRaftOptions } from "@sordini/raft";
import { expect, test } from "vitest";
import { DisasterRun } from "../../src/disasters/disaster-run.ts";
import { checkLogKept, loseMetadata } from "../../src/disasters/lost-metadata.ts";
import { copyMetadata } from "../../src/faults/metadata-rollback.ts";
import { permanentTopic as topic } from "../../src/workload/topics.ts";
import { SmallCluster } from "./small-cluster.ts";

test.each([
  { restarts: true, compacts: false, forgetsTerm: true, status: "committed" },
  { restarts: true, compacts: true, forgetsTerm: false, status: "unconfirmed" },
  { restarts: false, compacts: false, forgetsTerm: true, status: "committed" },
  { restarts: false, compacts: true, forgetsTerm: true, status: "unconfirmed" },
])("a forgotten topic is kept (restarts: $restarts, compacts: $compacts)", async (loss) => {
  const { cluster } = new SmallCluster({
    deleters: 0,
    raft: defaultRaftOptions,
    retention: { retentionMs: -1, retentionBytes: -1 },
    controller: { ...defaultControllerConfig, snapshotIntervalEntries: 100 },
  });
  const run = new DisasterRun(cluster);
  const isReported = async () => {
    const health = cluster.node(1).broker?.checkHealth();
    const findings = (await run.complete("the findings", Promise.resolve(health))) ?? [];
    return findings.some(({ code }) => code === "voters-diverged");
  };
  const logEnds = () =>
    new Set(
      cluster.controllerIds.map((id) =>
        JSON.stringify(cluster.node(id).controller?.raft.core.log.last),
      ),
    );
  const intact = await loseMetadata(run, loss, async () => {
    expect(await isReported()).toBe(loss.status === "committed");
    const hasConverged = logEnds().size === 1;
    expect(hasConverged).toBe(loss.restarts || loss.compacts);
  });
  const { files } = intact.disk;
  const copies = files.paths().filter((path) => path.includes("quarantine-"));
  expect(copies).toEqual([expect.stringContaining(`-${loss.status}.jsonl`)]);
  const lines = copies.flatMap((path) => utf8Decode(files.bytesOf(path)).trim().split("\n"));
  expect(lines.map((line): unknown => JSON.parse(line))).toContainEqual(
    expect.objectContaining({ records: expect.any(Array) }),
  );
  // One restart of the controller and the brokers ends the finding.
  for (const node of cluster.machines.values()) node.start();
  await run.advance(3_000);
  expect(logEnds().size).toBe(1);
  expect(await isReported()).toBe(false);
});

test("a forgotten move back to a former replica does not delete the only copy", async () => {
  const retention = { retentionMs: -1, retentionBytes: -1 };
  const { cluster } = new SmallCluster({ controllers: 1, deleters: 0, retention });
  const run = new DisasterRun(cluster);
  await run.startNodes();
  await run.createTopic();
  await run.until("a record", () => run.acknowledged.size > 0);
  run.stopWriting();
  await run.advance(1_000);
  const { topicId } = run.state;
  const moveTo = async (brokerId: number) => {
    const partitions = [{ topic, partition: 0, replicas: [brokerId] }];
    const move = { partitions, allowReplicationFactorChange: true, validateOnly: false };
    await run.complete("a move", run.client.submit({ kind: "alterReassignments", ...move }, 1_000));
    await run.advance(5_000);
    expect(run.state.replicas).toEqual([brokerId]);
  };
  await moveTo(1);
  const restore = copyMetadata(cluster, cluster.node(cluster.controllerIds[0] as number));
  await moveTo(3);
  run.losePower([...cluster.machines.keys()]);
  restore();
  for (const node of cluster.machines.values()) node.start();
  await run.advance(15_000);
  expect(() => checkLogKept(cluster.node(3), topicId)).not.toThrow();
});

test("a running broker never continues its metadata with a term that was repeated", async () => {
  const { cluster } = new SmallCluster({
    controllers: 1,
    deleters: 0,
    controller: defaultControllerConfig,
  });
  const run = new DisasterRun(cluster);
  await run.startNodes();
  await run.advance(1_000);
  const voter = cluster.node(cluster.controllerIds[0] as number);
  const restore = copyMetadata(cluster, voter);
  cluster.kill(voter);
  voter.start();
  await run.advance(1_000);
  await run.createTopic();
  run.stopWriting();
  await run.advance(1_000);
  const lost = voter.controller?.raft.core.log.last;

  cluster.kill(voter);
  restore();
  voter.start();
  await run.until("an active controller", () => cluster.active !== undefined);
  for (let i = 0; i < 100; i++) voter.controller?.raft.propose(encodeRecords([]), () => undefined);
  await run.advance(10_000);
  expect(voter.controller?.raft.core.log.termOf(lost?.index ?? 0)).toBe(lost?.term);
  const isFenced = () => voter.controller?.image.brokers.get(1)?.fenced;
  await run.until("a fenced broker", () => isFenced() === true);

  run.losePower([1]);
  cluster.node(1).start();
  await run.until("an unfenced broker", () => isFenced() === false);
});
