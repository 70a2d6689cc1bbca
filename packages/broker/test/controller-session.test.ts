import { failure } from "@sordini/base";
import { encodeRecords, type MetadataRecord } from "@sordini/metadata";
import { describe, expect, test } from "vitest";
import { callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";

const duplicate = failure("DUPLICATE_BROKER_REGISTRATION", "another process is broker 1");

describe("the session", () => {
  test("finds the active controller through a redirect", async () => {
    const cluster = new TestCluster();
    cluster.network.activeController = 102;
    const broker = await cluster.startBroker(1);
    expect(broker.metadata.controllerId).toBe(102);
  });

  test("reconnects immediately after a break and keeps its broker epoch", async () => {
    const cluster = await TestCluster.start([1]);
    const { brokerEpoch } = cluster.broker(1);
    cluster.network.moveController(102);
    await cluster.time.until(() => cluster.broker(1).metadata.controllerId === 102, 50);
    expect(cluster.broker(1).brokerEpoch).toBe(brokerEpoch);
  });

  test("still reports the active controller after a request to it times out", async () => {
    const cluster = await TestCluster.start([1]);
    const broker = cluster.broker(1);
    cluster.network.latencyMs = 100;
    const response = broker.api.describeQuorum(null, callFrom("operator", 50));
    await cluster.time.advance(1_000);
    expect(await response).toMatchObject({ error: "REQUEST_TIMED_OUT" });
    expect(broker.metadata.controllerId).toBe(101);
  });

  test("reports no active controller once it has ended", async () => {
    const cluster = await TestCluster.start([1]);
    cluster.network.moveController(-1);
    await cluster.time.until(() => cluster.broker(1).metadata.controllerId === -1, 500);
  });

  test("waits indefinitely for a controller and then registers", async () => {
    const cluster = new TestCluster();
    cluster.network.activeController = -1;
    const broker = await cluster.launch(1);
    await cluster.time.advance(5000);
    expect([broker.brokerEpoch, broker.isFenced]).toEqual([-1, true]);
    cluster.network.activeController = 101;
    await cluster.time.until(() => !broker.isFenced, 500);
  });

  test("logs a wait for a controller promptly, rarely, and when it ends", async () => {
    const cluster = new TestCluster();
    cluster.network.activeController = -1;
    const broker = await cluster.launch(1);
    const logged = (message: string) =>
      cluster.log.lines.filter((each) => each.message === message);
    const waits = () => logged("Waiting to register with the active controller");
    await cluster.time.advance(3_500);
    expect(waits()).toHaveLength(1);
    const errors = ["101@controller:101: another one", "102@controller:102: another one"];
    expect(waits()[0]?.fields).toMatchObject({ errors });
    await cluster.time.advance(57_000);
    expect(waits().length).toBeLessThan(6);
    cluster.network.activeController = 101;
    await cluster.time.until(() => !broker.isFenced, 500);
    await cluster.time.advance(1_500);
    expect(logged("Registered with the active controller")).toHaveLength(1);
  });

  test("requests undecodable metadata again with a backoff", async () => {
    const cluster = await TestCluster.start([1]);
    const newer = { kind: "of a newer version", v: 1 } as unknown as MetadataRecord;
    const offset = cluster.controller.entries.length + 1;
    cluster.controller.entries.push({ offset, epoch: 1, records: encodeRecords([newer]) });
    cluster.network.moveController(102);
    await cluster.time.advance(10_000);
    const read = cluster.log.lines.filter(
      ({ message }) => message === "Cannot decode the metadata from the controller",
    );
    expect(read.length).toBeGreaterThan(10);
    expect(read.length).toBeLessThan(200);
  });

  test("recovers by itself after the broker was fenced for missing heartbeats", async () => {
    const cluster = await TestCluster.start([1, 2]);
    const flights = await cluster.topic("flights", { replicas: [1, 2] });
    cluster.network.cut(1, 101);
    cluster.network.cut(1, 102);
    cluster.controller.fence(1);
    await cluster.time.advance(4000);
    expect(cluster.state(flights)).toMatchObject({ leader: 2, isr: [2] });
    cluster.network.heal();
    await cluster.time.until(() => cluster.state(flights).isr.length === 2, 1000);
    expect(cluster.broker(1).isFenced).toBe(false);
  });

  test("does not time out because the broker itself was stalled", async () => {
    const cluster = await TestCluster.start([1]);
    await cluster.time.stall(60_000);
    await cluster.time.advance(5_000);
    const broken = cluster.log.lines.filter(
      ({ message }) => message === "Lost the session with the active controller",
    );
    expect(broken).toEqual([]);
  });

  test("reports the unfencing exactly once", async () => {
    const cluster = new TestCluster();
    cluster.network.activeController = -1;
    await cluster.launch(1);
    await cluster.time.advance(5000);
    expect(cluster.fencing).toEqual([]);
    cluster.network.activeController = 101;
    await cluster.time.until(() => cluster.fencing.length > 0, 500);
    await cluster.time.advance(5000);
    expect(cluster.fencing).toEqual([[1, false]]);
  });

  test("gives a restarted broker no role from before its new registration", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    await cluster.at(1).produce(flights, ["a"]);
    const { leaderEpoch } = cluster.state(flights);
    cluster.kill(1);
    await cluster.startBroker(1);
    await cluster.time.advance(10);
    expect(cluster.state(flights)).toMatchObject({ leader: 1 });
    expect(cluster.state(flights).leaderEpoch).toBeGreaterThan(leaderEpoch);
    expect(await cluster.at(1).produce(flights, ["b"])).toMatchObject({ baseOffset: 1 });
  });

  test("stops if another process has taken over the broker id", async () => {
    const cluster = await TestCluster.start([1]);
    const first = cluster.broker(1);
    cluster.controller.rejection = duplicate;
    cluster.network.moveController(102);
    await cluster.time.until(() => cluster.replaced.length > 0, 50);
    expect(cluster.replaced).toEqual(["1: another process is broker 1"]);
    cluster.controller.rejection = null;
    await cluster.time.advance(5000);
    expect(first.isFenced).toBe(false); // The last known state, since it has stopped.
    expect(cluster.replaced).toHaveLength(1);
  });

  test("waits a limited time for the session of a previous process to expire", async () => {
    const cluster = new TestCluster();
    cluster.controller.rejection = duplicate;
    const patient = await cluster.launch(1);
    await cluster.time.advance(30_000);
    cluster.controller.rejection = null;
    await cluster.time.until(() => !patient.isFenced, 500);
    cluster.controller.rejection = duplicate;
    await cluster.launch(2);
    await cluster.time.until(() => cluster.replaced.length > 0, 62_000);
    expect(cluster.replaced).toEqual(["2: another process is broker 1"]);
  });
});
