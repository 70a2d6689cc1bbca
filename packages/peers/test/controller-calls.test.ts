import type { DiskReport, PlanBalanceReply } from "@sordini/metadata";
import { expect, onTestFinished, test, vi } from "vitest";
import { controllerService } from "../src/rpc/index.ts";
import { silentLog } from "../src/input-guard.ts";
import { createGrpcPeers } from "../src/outgoing/grpc-peers.ts";
import { GrpcServer } from "../src/server.ts";
import { controllerHandlers } from "../src/services/controller.ts";
import { serving } from "./serving.ts";

const clusterId = "C".repeat(22);
const report: DiskReport = {
  brokerId: 1,
  brokerEpoch: 5,
  capacityBytes: 2 ** 44,
  freeBytes: 2 ** 43,
  logs: [{ topicId: "T".repeat(22), partition: 3, sizeBytes: 2 ** 33 }],
};

/** Serves a controller that has these methods, and connects a broker's peers to it. */
async function connect(methods: object, { isOlder = false } = {}) {
  const options = { clusterId, log: silentLog, timers: undefined as never };
  const server = new GrpcServer({ isForPeers: true });
  const olderService = { session: controllerService.session };
  server.add(
    isOlder ? olderService : controllerService,
    controllerHandlers(methods as never, options),
  );
  const listener = await serving(server);
  const peers = createGrpcPeers(clusterId);
  onTestFinished(() => {
    peers.close();
    listener[Symbol.dispose]();
  });
  return { peers, controller: { nodeId: 1, host: "127.0.0.1", port: listener.port } };
}

test("a disk report reaches the controller, unless its sizes make no sense", async () => {
  const reportDiskUsage = vi.fn(() => null);
  const { peers, controller } = await connect({ reportDiskUsage });
  expect(await peers.reportDiskUsage(controller, report, 5_000)).toBeNull();
  const refused = await peers.reportDiskUsage(controller, { ...report, capacityBytes: 0 }, 5_000);
  expect(refused).toMatchObject({ error: "INVALID_REQUEST" });
  expect(reportDiskUsage.mock.calls).toMatchObject([[report]]);
});

test.each([true, false])("a log report reaches the controller unchanged (%s)", async (flag) => {
  const reportLogs = vi.fn(() => null);
  const { peers, controller } = await connect({ reportLogs });
  const offsets = { logStart: 0, logEnd: 9, epochs: [{ epoch: 2, start: 4 }], committedEpoch: 2 };
  const log = { ...offsets, isFull: !flag, hasBeenInSync: flag };
  const partitions = [{ topicId: "T".repeat(22), partition: 0, leaderEpoch: 3, log }];
  const logs = { brokerId: 1, brokerEpoch: 5, incarnationId: "I".repeat(22), partitions };
  expect(await peers.reportLogs(controller, logs, 5_000)).toBeNull();
  expect(reportLogs.mock.calls).toMatchObject([[logs]]);
});

test("an older controller refuses a disk report without further harm", async () => {
  const { peers, controller } = await connect({}, { isOlder: true });
  const refused = await peers.reportDiskUsage(controller, report, 5_000);
  expect(refused).toMatchObject({ error: "UNSUPPORTED_VERSION" });
});

test("a dry run is forwarded, and its plan returns unchanged", async () => {
  const plan: PlanBalanceReply = {
    kind: "planBalance",
    moves: [{ topic: "orders", partition: 0, from: [1], to: [2], bytes: 2 ** 33, reason: "why" }],
    omittedCount: 0,
    totalBytes: 2 ** 33,
    obstacles: [],
    brokers: [],
  };
  const planBalance = vi.fn(() => Promise.resolve(plan));
  const { peers, controller } = await connect({ planBalance });
  const command = { kind: "planBalance", drain: [1] } as const;
  expect(await peers.forward(controller, { command, caller: null }, 5_000)).toEqual(plan);
  expect(planBalance).toHaveBeenCalledWith(command);
});

test("a broker that has stopped sends nothing more to a controller", async () => {
  const planBalance = vi.fn(() => Promise.resolve({ error: "INVALID_REQUEST", message: "" }));
  const reportDiskUsage = vi.fn(() => null);
  const { peers, controller } = await connect({ planBalance, reportDiskUsage });
  peers.close();
  const command = { kind: "planBalance", drain: [1] } as const;
  const unsent = { error: "BROKER_NOT_AVAILABLE" };
  expect(await peers.forward(controller, { command, caller: null }, 5_000)).toMatchObject(unsent);
  expect(await peers.reportDiskUsage(controller, report, 5_000)).toMatchObject(unsent);
  expect(await peers.describeQuorum(controller, 5_000)).toMatchObject(unsent);
  expect(planBalance).not.toHaveBeenCalled();
  expect(reportDiskUsage).not.toHaveBeenCalled();
});
