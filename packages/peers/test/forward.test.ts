import { anonymousPrincipal, entriesPerRequestMax, failure } from "@sordini/base";
import type { ControllerRequest } from "@sordini/broker";
import { controllerService } from "../src/rpc/index.ts";
import { expect, test, vi } from "vitest";
import { silentLog } from "../src/input-guard.ts";
import { forwardedValuesMax } from "../src/limits.ts";
import { createGrpcPeers } from "../src/outgoing/grpc-peers.ts";
import { GrpcServer } from "../src/server.ts";
import { controllerHandlers } from "../src/services/controller.ts";
import { decodeCommand, decodeReply } from "../src/translate/forwarding.ts";
import { serving } from "./serving.ts";

type Command = ControllerRequest["command"];

const clusterId = "C".repeat(22);
const caller = {
  address: "a:1",
  listener: "OUTSIDE",
  clientId: "app",
  principal: anonymousPrincipal,
};
const finalize: Command = { kind: "updateFeatures", validateOnly: false, metadataVersion: 2 };

/** Sends a command from a broker's peers to a controller's handlers, over a real connection. */
async function forward(
  command: Command,
  reply: object,
  { from = clusterId, isOlder = false } = {},
) {
  const submit = vi.fn<(command: unknown) => Promise<object>>(() => Promise.resolve(reply));
  const log = { ...silentLog, debug: vi.fn() };
  const options = { clusterId, log, timers: undefined as never };
  const server = new GrpcServer({ isForPeers: true });
  const handlers = controllerHandlers({ submit, changeVoters: submit } as never, options);
  const olderService = { session: controllerService.session };
  server.add(isOlder ? olderService : controllerService, handlers);
  using listener = await serving(server);
  const peers = createGrpcPeers(from);
  try {
    const controller = { nodeId: 1, host: "127.0.0.1", port: listener.port };
    const response = await peers.forward(controller, { command, caller }, 5_000);
    return { response, received: submit.mock.calls[0]?.[0], log };
  } finally {
    peers.close();
  }
}

function testRoundTrip({ command, reply }: { readonly command: Command; readonly reply: object }) {
  test(`${command.kind} and its reply arrive unchanged`, async () => {
    const { response, received } = await forward(command, reply);
    expect(received).toEqual(command);
    expect(response).toEqual(reply);
  });
}

const topicId = "AAAAAAAAAAAAAAAAAAAAAA";
const incarnationId = "BBBBBBBBBBBBBBBBBBBBBA";
const refused = { error: "TOPIC_ALREADY_EXISTS", message: "there is one" } as const;

testRoundTrip({
  command: {
    kind: "createTopics",
    validateOnly: true,
    topics: [
      {
        name: "a",
        partitions: -1,
        replicationFactor: -1,
        assignments: [{ partition: 0, replicas: [3, 1] }],
        configs: [{ key: "retention.ms", value: "1" }],
      },
    ],
  },
  reply: {
    kind: "createTopics",
    topics: [
      { name: "a", topicId, partitions: 1, replicationFactor: 2 },
      { name: "validated", topicId: null, partitions: 1, replicationFactor: 2 },
      { name: "b", ...refused },
    ],
  },
});

testRoundTrip({
  command: { kind: "deleteTopics", names: ["a"], topicIds: [topicId] },
  reply: {
    kind: "deleteTopics",
    topics: [
      { name: "a", topicId },
      { name: null, topicId, error: "UNKNOWN_TOPIC_ID", message: "no such id" },
    ],
  },
});

testRoundTrip({
  command: {
    kind: "createPartitions",
    validateOnly: false,
    topics: [{ name: "a", count: 4, assignments: [{ partition: 3, replicas: [1] }] }],
  },
  reply: {
    kind: "createPartitions",
    topics: [
      { name: "a", partitions: 4 },
      { name: "b", error: "INVALID_PARTITIONS", message: "fewer" },
    ],
  },
});

testRoundTrip({
  command: {
    kind: "alterConfigs",
    validateOnly: false,
    changes: [
      { resource: { type: "topic", name: "a" }, key: "k", value: "" },
      { resource: { type: "cluster", name: "" }, key: "k", value: null },
      { resource: { type: "topic", name: "a" }, key: "l", value: "", items: "append" },
      { resource: { type: "topic", name: "a" }, key: "m", value: "x", items: "subtract" },
    ],
    replaced: [{ type: "broker", name: "1" }],
  },
  reply: {
    kind: "alterConfigs",
    results: [
      { resource: { type: "topic", name: "a" } },
      { resource: { type: "cluster", name: "" }, error: "INVALID_CONFIG", message: "no" },
    ],
  },
});

testRoundTrip({
  command: { kind: "electLeaders", election: "preferred", partitions: null },
  reply: {
    kind: "electLeaders",
    results: [
      { topic: "a", partition: 0, leader: 2 },
      { topic: "a", partition: 1, error: "ELECTION_NOT_NEEDED", message: "it leads" },
    ],
  },
});

testRoundTrip({
  command: { kind: "unregisterBroker", brokerId: 7 },
  reply: { kind: "unregisterBroker", remaining: 0, replicasLeft: 0 },
});

testRoundTrip({
  command: { kind: "updateFeatures", metadataVersion: 3, validateOnly: true },
  reply: { kind: "updateFeatures", metadataVersion: 3, transactionVersion: 2 },
});

const state = {
  topicId,
  partition: 2,
  replicas: [1, 2, 3],
  isr: [1, 2],
  leader: 1,
  leaderEpoch: 4,
  partitionEpoch: 9,
};

testRoundTrip({
  command: {
    kind: "alterPartition",
    brokerId: 1,
    brokerEpoch: 5,
    incarnationId,
    changes: [
      {
        topicId,
        partition: 2,
        leaderEpoch: 4,
        partitionEpoch: 8,
        isr: [{ brokerId: 1, brokerEpoch: 5 }],
        isSalvaged: true,
      },
    ],
  },
  reply: {
    kind: "alterPartition",
    results: [
      state,
      { topicId, partition: 2, error: "INVALID_UPDATE_VERSION", message: "old", current: state },
      { topicId, partition: 3, error: "UNKNOWN_TOPIC_ID", message: "gone", current: null },
    ],
  },
});

testRoundTrip({
  command: { kind: "allocateProducerIds", brokerId: 1, brokerEpoch: 5, incarnationId },
  reply: { kind: "allocateProducerIds", firstProducerId: 2000, count: 1000 },
});

const uploader = { brokerId: 1, brokerEpoch: 5, incarnationId, storeId: incarnationId };
const pointer = {
  manifest: "m",
  sequence: 1,
  logStart: 0,
  end: 2 ** 40,
  lastEpoch: -1,
  bytes: 0,
  isTiered: false,
};

testRoundTrip({
  command: {
    kind: "commitPointers",
    ...uploader,
    changes: [{ topicId: incarnationId, partition: 0, leaderEpoch: 0, revision: 1, pointer }],
  },
  reply: { kind: "commitPointers" },
});

testRoundTrip({
  command: {
    kind: "setStoreState",
    brokerId: 1,
    brokerEpoch: 5,
    incarnationId,
    state: {
      storeId: incarnationId,
      url: "s3://bucket",
      revision: 3,
      generation: 2,
      token: incarnationId,
      writerId: 0,
      validFrom: 1,
      backupAtMs: 1_800_000_000_000,
      problemCount: 1,
      completeAtMs: null,
    },
  },
  reply: { kind: "setStoreState" },
});

testRoundTrip({
  command: { kind: "addVoter", peer: { nodeId: 4, directoryId: "" }, expectedEndpoints: [] },
  reply: { voters: [{ nodeId: 4, directoryId: "AAAAAAAA" }] },
});

test("the controller learns which client sent the command", async () => {
  const { log } = await forward(finalize, { kind: finalize.kind, level: 2 });
  const { principal, clientId, address } = caller;
  const fields = { command: finalize.kind, principal, clientId, address };
  expect(log.debug).toHaveBeenCalledWith("Received a forwarded command", fields);
});

test("a redirect to the active controller reaches the broker", async () => {
  const redirect = { ...failure("NOT_CONTROLLER", "Controller 3 is active"), controllerId: 3 };
  expect((await forward(finalize, redirect)).response).toEqual(redirect);
});

test("a command from another cluster is refused before it is planned", async () => {
  const { response, received } = await forward(finalize, {}, { from: "D".repeat(22) });
  expect(response).toMatchObject({ error: "INCONSISTENT_CLUSTER_ID" });
  expect(received).toBeUndefined();
});

test("a controller that predates Forward yields UNSUPPORTED_VERSION", async () => {
  const { response } = await forward(finalize, {}, { isOlder: true });
  expect(response).toMatchObject({ error: "UNSUPPORTED_VERSION" });
});

test("a request that cannot be encoded is a bug, so it rejects", async () => {
  const command = { kind: "alterPartition", changes: [{ isr: [null] }] } as unknown as Command;
  await expect(forward(command, {})).rejects.toThrow(TypeError);
});

test("a command that repeats a long name is refused before it is encoded", async () => {
  // Its JSON would be longer than a string can be.
  const resource = { type: "topic", name: "x".repeat(32_000) } as const;
  const change = { resource, key: "k", value: null };
  const changes = Array.from({ length: 20_000 }, () => change);
  const command: Command = { kind: "alterConfigs", changes, validateOnly: false };
  const { response, received } = await forward(command, {});
  expect(response).toMatchObject({
    error: "INVALID_REQUEST",
    message: expect.stringMatching(/too large/),
  });
  expect(received).toBeUndefined();
});

const deletion = (names: unknown) => JSON.stringify({ kind: "deleteTopics", names, topicIds: [] });

test.each([
  ["text that is not JSON", "{", "not valid JSON"],
  ["null", "null", "does not know"],
  ["a session command", '{"kind":"fenceBroker","brokerId":1,"brokerEpoch":1}', "does not know"],
  ["a missing field", '{"kind":"unregisterBroker"}', "brokerId is missing"],
  ["a fraction", '{"kind":"unregisterBroker","brokerId":1.5}', "brokerId must be an integer"],
  ["an unknown field", '{"kind":"unregisterBroker","brokerId":1,"force":true}', "unknown field"],
  ["a null in a list", deletion([null]), "names must be a string"],
  ["a lone surrogate", deletion(["\ud800"]), "names must be well-formed Unicode"],
  ["a list that is too long", deletion(Array(entriesPerRequestMax + 1).fill("a")), "at most"],
  ["too many values", deletion(Array(forwardedValuesMax).fill(0)), "too many entries"],
])("the controller refuses %s", (_, json, message) => {
  const refusal = { error: "INVALID_REQUEST", message: expect.stringContaining(message) };
  expect(decodeCommand(Buffer.from(json))).toEqual(refusal);
});

test("the controller does not count the commas inside strings as values", () => {
  const commas = deletion([`"${",".repeat(forwardedValuesMax)}`]);
  expect(decodeCommand(Buffer.from(commas))).toEqual(JSON.parse(commas));
  const values = deletion(["\\", ...Array(forwardedValuesMax).fill(0)]);
  expect(decodeCommand(Buffer.from(values))).toMatchObject({
    message: expect.stringContaining("too many entries"),
  });
});

test("the broker tolerates an unknown error code, and refuses the reply to another command", () => {
  const reply = Buffer.from('{"kind":"updateFeatures","results":[{"error":9999}]}');
  expect(decodeReply(reply, finalize)).toMatchObject({
    results: [{ error: "UNKNOWN_SERVER_ERROR" }],
  });
  expect(decodeReply(reply, { kind: "unregisterBroker", brokerId: 1 })).toBeNull();
});
