import { expect, test } from "vitest";
import { retentionCheckMs, TestCluster } from "./cluster.ts";

// Each 1 MiB segment holds two batches of 500 kB, and retention keeps one segment.
const small = { "segment.bytes": `${1 << 20}`, "retention.bytes": `${1 << 20}` };
const value = "x".repeat(500_000);

test("a follower restarts its log if retention deletes what is being read for it", async () => {
  const cluster = await TestCluster.start([1, 2]);
  const flights = await cluster.topic("flights", { replicas: [1, 2], configs: small });
  cluster.network.cut(1, 2);
  for (let i = 0; i < 24; i++) await cluster.at(1).produce(flights, [value], { acks: 1 });
  const slow = (ms: number) => new Promise<void>((resolve) => void cluster.time.after(ms, resolve));
  // The disk is slow, so that the segments are deleted during the reads for the follower.
  cluster.disks.get(1)!.onOperation = ({ kind, path }) => {
    if (kind === "read" && path.endsWith(".log")) return slow(40);
    if (kind === "remove") return slow(10);
    return undefined;
  };
  await cluster.time.advance(300_500 - cluster.time.monotonicMs());
  cluster.network.heal();
  await cluster.time.until(() => cluster.state(flights).isr.length === 2, 20_000);
  await cluster.at(1).produce(flights, ["last"]);
  cluster.killAndFence(1);
  await cluster.time.until(() => cluster.state(flights).leader === 2);
  await cluster.time.advance(100);
  const log = [...cluster.broker(2).replicas][0]?.log;
  expect(log?.logStart).toBeGreaterThan(0);
  expect((await cluster.at(2).read(flights, log?.logStart)).at(-1)).toBe("last");
});

test("only a retention pass that deletes records is an event", async () => {
  const cluster = await TestCluster.start([1]);
  const flights = await cluster.topic("flights", { replicas: [1], configs: small });
  for (let i = 0; i < 8; i++) await cluster.at(1).produce(flights, [value]);
  await cluster.time.advance(2 * retentionCheckMs + 1_000);
  const logStart = [...cluster.broker(1).replicas][0]?.log?.logStart ?? 0;
  const events = cluster.log.lines.filter(({ fields }) => fields.event === "log.trimmed");
  expect(events.map(({ message }) => message)).toEqual([
    expect.stringContaining(`Retention deleted offsets 0 to ${logStart - 1} of flights-0`),
  ]);
});

test("records from 1970 expire by their arrival, which no restart or move renews", async () => {
  const cluster = new TestCluster();
  cluster.retentionCheckMs = 100;
  for (const id of [1, 2, 3]) await cluster.startBroker(id);
  const configs = { "retention.ms": "20000" };
  const flights = await cluster.topic("flights", { replicas: [1, 2], configs });
  await cluster.at(1).produce(flights, ["old"]);
  const expiresAtMs = cluster.time.monotonicMs() + 20_000;
  await cluster.time.advance(5_000);
  await cluster.shutdown(1);
  await cluster.time.until(() => cluster.state(flights).leader === 2);
  cluster.losePower(2);
  cluster.controller.fence(2);
  for (const id of [2, 1]) await cluster.startBroker(id);
  cluster.controller.run({
    kind: "alterReassignments",
    partitions: [{ topic: "flights", partition: 0, replicas: [3] }],
    allowReplicationFactorChange: true,
    validateOnly: false,
  });
  await cluster.time.until(() => cluster.state(flights).leader === 3);
  await cluster.time.advance(expiresAtMs - 200 - cluster.time.monotonicMs());
  expect(await cluster.at(3).read(flights)).toEqual(["old"]);
  await cluster.time.advance(500);
  expect([...cluster.broker(3).replicas][0]?.log?.logStart).toBe(1);
});

test("holds that were requested in an earlier leadership delete nothing", async () => {
  const cluster = new TestCluster();
  cluster.retentionCheckMs = 100;
  const first = Promise.withResolvers<[]>();
  const holdsAll = { delayMs: 3_600_000 };
  let requestCount = 0;
  // The queue learns of its jobs only after the first check has asked for them.
  const hold = () =>
    requestCount++ === 0 ? first.promise : Promise.resolve([{ ...holdsAll, firstOffset: () => 0 }]);
  cluster.brokerOptions = { features: [() => ({ retention: { hold, delayOf: () => 0 } })] };
  for (const id of [1, 2]) await cluster.startBroker(id);
  const configs = { "retention.ms": "1000" };
  const flights = await cluster.topic("flights", { replicas: [1, 2], configs });
  await cluster.at(1).produce(flights, ["job"]);
  await cluster.time.advance(3_000);
  const setMode = (mode: "maintenance" | "active") =>
    cluster.controller.run({ kind: "setBrokerMode", brokerId: 1, mode, validateOnly: false });
  setMode("maintenance");
  await cluster.time.advance(500);
  setMode("active");
  cluster.controller.run({ kind: "electLeaders", election: "preferred", partitions: null });
  await cluster.time.advance(500);
  expect(cluster.state(flights)).toMatchObject({ leader: 1, leaderEpoch: 2 });
  first.resolve([]);
  await cluster.time.advance(500);
  expect(await cluster.at(1).read(flights)).toEqual(["job"]);
});
