import { disabledAudit } from "@sordini/model";
import { emptyImage, type Image, type PartitionState } from "@sordini/metadata";
import { expect, test, vi } from "vitest";
import { Readiness } from "../src/readiness.ts";

const inSync = { isr: [1, 2], leader: 2 };
const behind = { isr: [2], leader: 2 };

/** Returns an image in which broker 1 has a replica of each partition. */
function imageWith(...states: Partial<PartitionState>[]): Image {
  const topic = { partitions: new Map(states.entries()) };
  const replicasByBroker = new Map([[1, new Map([["id", [...states.keys()]]])]]);
  return { ...emptyImage, topics: new Map([["id", topic]]), replicasByBroker } as unknown as Image;
}

function startNode(image: Image) {
  const broker = { isFenced: false, offlineDirectories: [] as string[] };
  const metadata = { image, isCaughtUp: true };
  const controller = { isJoiningQuorum: false };
  return {
    nodeId: 1,
    metadata,
    controller,
    broker,
    metrics: null,
    clientFor: null,
    audit: disabledAudit,
  };
}

function setUp(image: Image) {
  const clock = { nowMs: 0, monotonicMs: () => clock.nowMs };
  const log = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  const readiness = new Readiness({ catchUpMsMax: 1_000, clock, log });
  const node = startNode(image);
  return { readiness, node, clock, log, check: () => readiness.check({ kind: "running", node }) };
}

test("O17: a broker is ready once its replicas are in sync, and then stays ready", () => {
  const { node, check } = setUp(imageWith(inSync, behind, behind));
  expect(check()).toBe("2 replicas are not in sync yet");
  node.metadata.image = imageWith(inSync, inSync, inSync);
  expect(check()).toBeNull();
  node.metadata.image = imageWith(behind);
  node.broker.isFenced = true;
  expect(check()).toBeNull();
});

test("a controller that joins the quorum automatically is ready once it votes", () => {
  const { node, check } = setUp(imageWith(inSync));
  node.controller.isJoiningQuorum = true;
  expect(check()).toBe("The controller is not a voter yet");
  node.controller.isJoiningQuorum = false;
  expect(check()).toBeNull();
});

test("neither a partition without a leader nor a move delays readiness", () => {
  const moving = { ...behind, reassignment: { adding: [1], removing: [], original: [2] } };
  expect(setUp(imageWith({ isr: [2], leader: -1 }, moving)).check()).toBeNull();
});

test("the deadline starts when the broker serves, and is logged once", () => {
  const { node, clock, log, check } = setUp(imageWith(behind));
  node.broker.isFenced = true;
  expect(check()).toBe("The broker is waiting for the active controller");
  clock.nowMs = 5_000;
  expect(check()).toBe("The broker is waiting for the active controller");
  node.broker.isFenced = false;
  expect(check()).toBe("1 replica is not in sync yet");
  clock.nowMs = 6_000;
  expect([check(), check()]).toEqual([null, null]);
  expect(log.warn).toHaveBeenCalledOnce();
});

test("a failed disk, a shutdown and a restart end readiness", () => {
  const { readiness, node, check } = setUp(imageWith(inSync));
  expect(check()).toBeNull();
  node.broker.offlineDirectories.push("/data");
  expect(check()).toBe("A log directory is full or has failed");
  expect(readiness.check({ kind: "stopping" })).toBe("The node is shutting down");
  const restarted = startNode(imageWith(behind));
  expect(readiness.check({ kind: "running", node: restarted })).toBe(
    "1 replica is not in sync yet",
  );
});
