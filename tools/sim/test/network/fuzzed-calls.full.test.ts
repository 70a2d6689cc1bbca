import type { Broker } from "@sordini/broker";
import { anonymousPrincipal } from "@sordini/base";
import { schemasTopic } from "@sordini/model/schemas";
import {
  aclHandlers,
  brokerAdminHandlers,
  inspectionHandlers,
  clientHandlers,
  connectionHandlers,
  controllerHandlers,
  eventHandlers,
  eventPeerHandlers,
  Health,
  InputGuard,
  lagHandlers,
  moveHandlers,
  nodeHandlers,
  quorumHandlers,
  quotaHandlers,
  schemaRegistryHandlers,
  transactionHandlers,
  userHandlers,
} from "@sordini/grpc-listener";
import { topicByName } from "@sordini/metadata";
import { type LocatedBatch, readBatchHeader } from "@sordini/records";
import {
  aclService,
  adminService,
  inspectionService,
  bytesOf,
  clientService,
  connectionService,
  controllerService,
  eventPeerService,
  eventService,
  type Handlers,
  healthService,
  lagService,
  type Method,
  moveService,
  nodeService,
  quorumService,
  quotaService,
  schemaRegistryService,
  sendable,
  transactionService,
  type UnaryHandler,
  userService,
} from "@sordini/rpc";
import { plaintextIdentity } from "@sordini/security";
import * as fc from "fast-check";
import { afterEach, beforeAll, describe, expect, inject, test } from "vitest";
import { listenerName } from "../../src/cluster/sim-node.ts";
import { permanentTopic } from "../../src/workload/topics.ts";
import { SmallCluster } from "../cluster/small-cluster.ts";
import { baseTimeMs, fuzzedRecords } from "./fuzzed-batches.ts";
import { executeRequest } from "./fuzzed-schemas.ts";
import { openTransaction } from "./open-transaction.ts";

interface LeaderReplica {
  append(bytes: Uint8Array, batches: readonly LocatedBatch[]): void;
}
type Partition = Broker["replicas"] extends Iterable<infer Each> ? Each : never;

// Fuzzes every unary RPC of the production code with random bytes and with messages that have
// invalid values. A handler may reject a request, but an unexpected error would end the process for
// all clients (see `sendable`).

let small: SmallCluster;
beforeAll(async () => {
  small = await SmallCluster.started();
});
afterEach(async () => {
  await small.until(() => small.isr().length === 3 && small.cluster.nodes().length === 6);
  await createTopic(`after-${Math.ceil(small.world.nowMs)}`);
});

/** Checks that the cluster still works. It retries because the controller may be changing. */
async function createTopic(name: string): Promise<void> {
  const sizes = { partitions: 1, replicationFactor: 3, assignments: [], configs: [] };
  const topics = [{ name, ...sizes }];
  const exists = () => topicByName(small.cluster.image, name) !== undefined;
  for (let tries = 0; tries < 20 && !exists(); tries++) {
    small.cluster.node(3).process?.run(() => {
      const command = { kind: "createTopics", topics, validateOnly: false } as const;
      void small.cluster.brokerAt(3)?.api.createTopics(command, call);
    });
    await small.pass(1_000);
  }
  expect(exists()).toBe(true);
}

const caller = {
  address: "10.0.0.1:1",
  listener: listenerName,
  clientId: "",
  principal: anonymousPrincipal,
};
const call = { caller, timeoutMs: 1_000 };
const origin = {
  getPeer: () => caller.address,
  metadata: { get: () => [] },
  identity: plaintextIdentity,
  principal: anonymousPrincipal,
};

const silent = () => undefined;
const log = { debug: silent, info: silent, warn: silent, error: silent };

/** grpc-js percent-encodes `details`, which throws on a lone surrogate. */
interface StatusError extends Error {
  readonly details: string;
}

interface Target<Service extends Record<string, Method>> {
  readonly node: number;
  readonly service: Service;
  readonly handlers: Handlers<Service>;
  /** Request fields that are set after decoding, so that flipped bits cannot change them. */
  readonly fixed?: object;
}

/** Sends a request and waits for its outcome. Rejects on an error that would end the node. */
async function invoke<Service extends Record<string, Method>>(
  { node, service, handlers, fixed }: Target<Service>,
  name: keyof Service & string,
  bytes: Uint8Array,
): Promise<void> {
  const method = service[name] as Method;
  let request: never;
  try {
    request = method.requestDeserialize(Buffer.from(bytes)) as never;
  } catch {
    return; // grpc-js fails such a call before it reaches the handler.
  }
  Object.assign(request, fixed);
  const guarded = new InputGuard(log, () => small.world.nowMs).guard(service, handlers);
  const handler = guarded[name] as UnaryHandler<Method>;
  let outcome: { readonly fault?: unknown } | null = null;
  small.cluster.node(node).process?.run(() => {
    void Promise.resolve()
      .then(() => handler(request, origin))
      .then(
        (response) => method.responseDeserialize(bytesOf(method.responseSerialize(response))),
        (error: unknown) => encodeURI((sendable(error) as StatusError).details),
      )
      .then(
        () => (outcome = {}),
        (fault: unknown) => (outcome = { fault }),
      );
  });
  await small.until(() => outcome !== null);
  expect(outcome).toEqual({});
}

const int32 = fc.oneof(
  fc.integer({ min: -2, max: 6 }),
  fc.constantFrom(101, 102, 103, 2 ** 31 - 1, -(2 ** 31)),
);
/** 0 selects the default timeout. */
const timeoutMs = fc.constantFrom(0, 0, 0, 1, 2 ** 31, 2 ** 32 - 1);
const int64 = fc.oneof(
  fc.integer({ min: -4, max: 6 }),
  fc.constantFrom(2 ** 31, 2 ** 48, Number.MAX_SAFE_INTEGER, 2 ** 53, -(2 ** 62), -(2 ** 63)),
);
const oddWords = ["", ".", "..", "__proto__", "constructor", "1", "-1", "1e3", "a b", "a.b", "a_b"];
const text = fc.oneof(
  fc.constantFrom(...oddWords, "\ud800", "a\udfff", "\0", "x".repeat(300), "é".repeat(99_999)),
  fc.string({ unit: "binary", maxLength: 9 }),
);
const realOrForged = <T>(real: () => T, forged: fc.Arbitrary<T>): fc.Arbitrary<T> =>
  fc.oneof(forged, fc.constant(null).map(real), fc.constant(null).map(real));
const name = fc.oneof(text, fc.constantFrom(permanentTopic, permanentTopic, "passing", "passing"));
const idOf = (topic: string) => topicByName(small.cluster.image, topic)?.topicId ?? "";
const topicId = realOrForged(() => idOf(permanentTopic), text);
const few = <T>(item: fc.Arbitrary<T>) => fc.array(item, { maxLength: 3 });
const count = fc.oneof(int32, fc.constantFrom(-1, 1, 2));
const assignment = fc.record({ partition: int32, replicas: few(int32) });
const common = { validateOnly: fc.boolean(), timeoutMs };

const settings = ["retention.ms", "segment.bytes", "log.retention.ms", "min.insync.replicas"];
const key = fc.oneof(text, fc.constantFrom(...settings));
const value = fc.oneof(text, int64.map(String));
const resourceType = fc.oneof(fc.constantFrom("topic", "topic", "broker", "cluster"), text);
const resource = fc.record({ type: resourceType, name });

const directory = () => small.cluster.controllerAt(101)?.self.directoryId ?? "";
const voter = fc.record({ nodeId: int32, directoryId: realOrForged(directory, text) });
const voterChange = fc.record({ voter: fc.option(voter), timeoutMs });

const nothing = fc.constant({});
const byte = fc.integer({ min: 1, max: 255 });

/** The admin requests that clients send to a broker, and that brokers forward to a controller. */
const adminCalls = {
  createTopics: fc.record({
    ...common,
    topics: few(
      fc.record({
        name,
        partitions: count,
        replicationFactor: count,
        assignments: few(assignment),
        configs: fc.dictionary(key, value, { maxKeys: 2 }),
      }),
    ),
  }),
  createPartitions: fc.record({
    ...common,
    topics: few(fc.record({ name, count: int32, assignments: few(assignment) })),
  }),
  alterConfigs: fc.record({
    ...common,
    changes: few(
      fc.record({
        resource: fc.option(resource),
        key,
        value,
        reset: fc.boolean(),
        append: fc.option(value),
        subtract: fc.option(value),
      }),
    ),
    replaced: few(resource),
  }),
  electLeaders: fc.record({
    allPartitions: fc.boolean(),
    unclean: fc.boolean(),
    timeoutMs,
    partitions: few(fc.record({ topic: name, partition: int32 })),
  }),
  unregisterBroker: fc.record({ brokerId: int32, timeoutMs }),
  finalizeMetadataVersion: fc.record({ level: fc.constantFrom(0, 1, 2, 2 ** 32 - 1), timeoutMs }),
  describeQuorum: nothing,
  addQuorumVoter: voterChange,
  removeQuorumVoter: voterChange,
  deleteTopics: fc.record({
    names: few(name.filter((each) => each !== permanentTopic)),
    topicIds: few(realOrForged(() => idOf("passing"), text)),
    timeoutMs,
  }),
};

/** A broker's identity. The controller only examines a request further if it is genuine. */
const sender = fc.oneof(
  fc.record({ brokerId: int32, brokerEpoch: int64, incarnationId: text }),
  fc.constantFrom(1, 2, 3).map((brokerId) => {
    const { brokerEpoch = 0, incarnationId = "" } = small.cluster.image.brokers.get(brokerId) ?? {};
    return { brokerId, brokerEpoch, incarnationId };
  }),
);
const leaderEpoch = fc.oneof(fc.constant(-1), int32);
const partitionFields = { topicId, partition: fc.oneof(fc.constant(0), int32), leaderEpoch };
const groupOffset = fc.record({ topic: name, partition: partitionFields.partition, offset: int64 });
/** Each field of a forwarded command has a plausible value, or sometimes any JSON value. */
const commandOf = (kind: string, fields: Record<string, fc.Arbitrary<unknown>>) => {
  const fuzzed = Object.entries(fields).map(([field, plausible]) => [
    field,
    fc.oneof(plausible, plausible, plausible, fc.jsonValue()),
  ]);
  return fc.record({ ...(Object.fromEntries(fuzzed) as typeof fields), kind: fc.constant(kind) });
};
const newTopic = fc.record({
  name,
  partitions: count,
  replicationFactor: count,
  assignments: few(assignment),
  configs: few(fc.record({ key, value: fc.option(value) })),
});
const forwardedCommand = fc.oneof(
  fc.jsonValue(),
  commandOf("createTopics", { topics: few(newTopic), validateOnly: fc.boolean() }),
  commandOf("alterConfigs", {
    changes: few(fc.record({ resource, key, value: fc.option(value) })),
    validateOnly: fc.boolean(),
  }),
  commandOf("unregisterBroker", { brokerId: int64 }),
  commandOf("alterReassignments", {
    partitions: few(fc.record({ topic: name, partition: count, replicas: fc.option(few(count)) })),
    allowReplicationFactorChange: fc.boolean(),
    validateOnly: fc.constant(true),
  }),
  commandOf("fenceBroker", { brokerId: int32, brokerEpoch: int64 }),
  commandOf("addVoter", { peer: voter }),
);
const state = () => topicByName(small.cluster.image, permanentTopic)?.partitions.get(0);
const isrChange = fc.record({
  ...partitionFields,
  leaderEpoch: realOrForged(() => state()?.leaderEpoch ?? 0, int32),
  partitionEpoch: realOrForged(() => state()?.partitionEpoch ?? 0, int32),
  isr: few(fc.record({ brokerId: int32, brokerEpoch: fc.oneof(fc.constant(-1), int64) })),
});

/** Sends random bytes and encoded messages to every unary method of the service. */
async function fuzz<Service extends Record<string, Method>>(
  target: () => Target<Service>,
  calls: Readonly<Record<string, fc.Arbitrary<unknown>>>,
  { numRuns } = { numRuns: 20 * inject("runsFactor") },
): Promise<void> {
  const { service } = target();
  const unary = Object.keys(service).filter((each) => service[each]?.responseStream === false);
  expect(Object.keys(calls).toSorted()).toEqual(unary.toSorted());
  for (const [called, message] of Object.entries(calls)) {
    const { requestSerialize } = service[called] as Method;
    const garbage = fc.uint8Array({ maxLength: 90 });
    const sent = fc.record({ message, flip: fc.option(fc.record({ at: fc.nat(), bits: byte })) });
    const property = fc.asyncProperty(fc.oneof(garbage, sent, sent, sent, sent), (each) => {
      if (each instanceof Uint8Array) return invoke(target(), called, each);
      const bytes = Uint8Array.from(requestSerialize(each.message as never));
      const at = (each.flip?.at ?? 0) % bytes.length;
      if (each.flip !== null) bytes[at] = (bytes[at] ?? 0) ^ each.flip.bits;
      return invoke(target(), called, bytes);
    });
    await fc.assert(property, { numRuns });
  }
}

describe("a node responds to any request", () => {
  test("from an admin client to a broker", async () => {
    await fuzz(
      () => {
        const handlers = brokerAdminHandlers(small.cluster.brokerAt(1)?.api as never, listenerName);
        return { node: 1, service: adminService, handlers };
      },
      {
        ...adminCalls,
        describeCluster: nothing,
        describeLogDirs: nothing,
        listGroups: fc.record({ partitions: few(partitionFields.partition) }),
        describeGroup: fc.record({ groupId: name }),
        deleteGroup: fc.record({ groupId: name }),
        alterGroupOffsets: fc.record({ groupId: name, offsets: few(groupOffset) }),
        deleteGroupOffsets: fc.record({ groupId: name, partitions: few(groupOffset) }),
        describeConfigs: fc.record({ resources: few(resource) }),
      },
    );
  });

  test("about moves", async () => {
    const brokerId = fc.oneof(fc.nat(4), fc.integer());
    const { partition } = partitionFields;
    const target = fc.record({
      topic: name,
      partition,
      replicas: few(brokerId),
      cancel: fc.boolean(),
    });
    const mode = fc.oneof(fc.constantFrom("active", "maintenance", "draining"), name);
    // A change that took effect would move the replicas that the other tests use.
    const fixed = { validateOnly: true, enabled: false };
    await fuzz(
      () => {
        const handlers = moveHandlers(small.cluster.brokerAt(1)?.api as never, listenerName);
        return { node: 1, service: moveService, handlers, fixed };
      },
      {
        alterMoves: fc.record({ partitions: few(target), timeoutMs }),
        alterReplicationFactor: fc.record({ topic: name, replicationFactor: brokerId, timeoutMs }),
        listMoves: nothing,
        describeMoves: nothing,
        planBalance: fc.record({ drain: few(brokerId) }),
        setBalancing: fc.record({ timeoutMs }),
        setBrokerMode: fc.record({ brokerId, mode, timeoutMs }),
      },
    );
  });

  test("about quotas", async () => {
    const type = fc.constantFrom("user", "client-id", "ip", "");
    const entity = few(fc.record({ type, name, isDefault: fc.boolean() }));
    const quota = fc.constantFrom("producer_byte_rate", "connection_creation_rate", "constructor");
    const setValues = few(fc.record({ key: quota, value: fc.double() }));
    const alterations = few(fc.record({ entity, setValues, removedKeys: few(quota) }));
    await fuzz(
      () => {
        const handlers = quotaHandlers(small.cluster.brokerAt(1)?.api as never, listenerName);
        // A quota that took effect would throttle the other tests.
        return { node: 1, service: quotaService, handlers, fixed: { validateOnly: true } };
      },
      {
        describeQuotas: fc.record({ filter: entity }),
        alterQuotas: fc.record({ alterations, timeoutMs }),
      },
    );
  });

  test("to the schema registry", async () => {
    const target = () => {
      const node = topicByName(small.cluster.image, schemasTopic)?.partitions.get(0)?.leader ?? 1;
      const api = small.cluster.brokerAt(node)?.api as never;
      const handlers = schemaRegistryHandlers(api, listenerName);
      return { node, service: schemaRegistryService, handlers };
    };
    // One method serves twenty operations, so it needs more runs than the others.
    const execute = executeRequest({ text, int32, timeoutMs });
    await fuzz(target, { findRegistry: nothing, execute }, { numRuns: 200 * inject("runsFactor") });
  });

  test("for an offset by timestamp in a log with malformed batches", async () => {
    const lookup = fc.record({
      partition: fc.constant(0),
      leaderEpoch: fc.constant(-1),
      timestampMs: fc.oneof(
        fc.integer({ min: -4, max: 0 }),
        fc.nat(12).map((ms) => baseTimeMs + ms),
      ),
    });
    const property = fc.asyncProperty(fuzzedRecords, few(lookup), async (batch, partitions) => {
      await small.until(() => replicaOn(state()?.leader)?.replica.role === "leader");
      const node = state()?.leader ?? -1;
      small.cluster.node(node).process?.run(() => append(replicaOn(node), batch));
      await small.pass(5);
      const topicId = idOf(permanentTopic);
      const request = { partitions: partitions.map((each) => ({ ...each, topicId })) };
      const { requestSerialize } = clientService.listOffsets;
      await invoke(clientsOf(node), "listOffsets", requestSerialize(request));
    });
    await fc.assert(property, { numRuns: 20 * inject("runsFactor") });
  });

  test("from a producer or consumer to a broker", async () => {
    await fuzz(() => clientsOf(state()?.leader ?? 1), {
      getMetadata: fc.record({ topics: few(name), allTopics: fc.boolean() }),
      listOffsets: fc.record({
        partitions: few(fc.record({ ...partitionFields, timestampMs: int64 })),
      }),
      initProducer: fc.record({
        known: fc.option(fc.record({ producerId: int64, producerEpoch: int32 })),
      }),
      deleteRecords: fc.record({
        partitions: few(fc.record({ ...partitionFields, beforeOffset: int64 })),
        timeoutMs,
      }),
    });
  });

  test("for DescribeQuorum on a controller", async () => {
    await fuzz(
      () => {
        const node = active();
        const handlers = quorumHandlers(small.cluster.controllerAt(node) as never);
        return { node, service: quorumService, handlers };
      },
      { describeQuorum: nothing },
    );
  });

  test("from a broker to a controller", async () => {
    await fuzz(
      () => {
        const node = active();
        const controller = small.cluster.controllerAt(node) as never;
        const handlers = controllerHandlers(controller, {
          clusterId: small.cluster.clusterId,
          log,
          timers: small.cluster.node(node).process as never,
        });
        return { node, service: controllerService, handlers };
      },
      {
        alterPartition: fc
          .record({ sender, changes: few(isrChange) })
          .map((each) => ({ ...each.sender, changes: each.changes })),
        allocateProducerIds: sender,
        reportLogs: fc
          .record({ sender, changes: few(isrChange), logEnd: fc.maxSafeInteger() })
          .map(({ sender: broker, changes, logEnd }) => ({
            ...broker,
            partitions: changes.map((change) => ({ ...change, log: { logEnd } })),
          })),
        reportDiskUsage: fc
          .record({
            sender,
            capacityBytes: fc.maxSafeInteger(),
            freeBytes: fc.maxSafeInteger(),
            logs: few(
              fc.record({ topicId: text, partition: fc.integer(), sizeBytes: fc.maxSafeInteger() }),
            ),
          })
          .map(({ sender: broker, ...usage }) => ({ ...broker, ...usage })),
        forward: fc.record({
          clusterId: realOrForged(() => small.cluster.clusterId, text),
          caller: fc.option(fc.record({ principal: text, clientId: text, address: text })),
          command: forwardedCommand.map((command) => Buffer.from(JSON.stringify(command))),
          timeoutMs,
        }),
      },
    );
  });

  test("for an inspection", async () => {
    const target = () => {
      const handlers = inspectionHandlers(small.cluster.brokerAt(1)?.api as never, listenerName);
      return { node: 1, service: inspectionService, handlers };
    };
    await fuzz(target, {
      inspectCluster: fc.record({ brokerId: int32 }),
      inspectBroker: nothing,
      describeTraffic: fc.record({ includeTopics: fc.boolean() }),
    });
  });

  test("for the lag of groups", async () => {
    const target = () => {
      const handlers = lagHandlers(small.cluster.brokerAt(1)?.api as never, listenerName);
      return { node: 1, service: lagService, handlers };
    };
    const positions = few(fc.record({ ...partitionFields, offset: int64 }));
    await fuzz(target, {
      describeBacklogs: fc.record({ positions, timeoutMs }),
      describeGroupProgress: fc.record({ groupIds: few(text) }),
    });
  });

  test("for its events", async () => {
    const broker = () => small.cluster.brokerAt(1) as Broker;
    const number = fc.oneof(fc.integer({ min: -1, max: 4 }), fc.integer());
    const cursor = fc.option(fc.record({ startedAtMs: number, sequence: number }));
    const names = fc.oneof(fc.constantFrom("", "isr", "topic.created"), fc.string());
    await fuzz(
      () => ({
        node: 1,
        service: eventService,
        handlers: eventHandlers(broker().api, listenerName),
      }),
      {
        listEvents: fc.record({
          nodeIds: fc.array(number, { maxLength: 2 }),
          after: fc.array(fc.record({ nodeId: number, cursor })),
          sinceMs: number,
          topic: names,
          group: names,
          types: fc.array(names, { maxLength: 2 }),
        }),
      },
    );
    await fuzz(
      () => ({ node: 1, service: eventPeerService, handlers: eventPeerHandlers(broker().events) }),
      { readEvents: fc.record({ after: cursor, sinceMs: number, entriesMax: fc.nat() }) },
    );
  });

  test("for its connections", async () => {
    const target = () => {
      const handlers = connectionHandlers(small.cluster.brokerAt(1)?.api as never, listenerName);
      return { node: 1, service: connectionService, handlers };
    };
    await fuzz(target, { listConnections: fc.record({ plaintextOnly: fc.boolean() }) });
  });

  test("for its identity or health", async () => {
    const identity = { nodeId: 1, role: "broker", clusterId: null } as const;
    await fuzz(() => ({ node: 1, service: nodeService, handlers: nodeHandlers(identity) }), {
      identify: nothing,
    });
    const handlers = new Health().handlers();
    await fuzz(() => ({ node: 1, service: healthService, handlers }), {
      check: fc.record({ service: text }),
    });
  });
});

test("a coordinator responds to any request about transactions", async () => {
  const open = await openTransaction(small);
  const transactionalId = realOrForged(() => open.transactionalId, text);
  const forged = fc.option(fc.record({ producerId: int64, producerEpoch: int32 }));
  const producer = realOrForged(() => open.producer, forged);
  const offset = fc.record({ ...partitionFields, offset: int64, metadata: text });
  const target = () => {
    const { node } = open;
    const handlers = transactionHandlers(small.cluster.brokerAt(node)?.api as never, listenerName);
    return { node, service: transactionService, handlers };
  };
  // The calls that end the transaction or fence its producer come last.
  await fuzz(target, {
    findCoordinator: fc.record({ transactionalId }),
    listTransactions: fc.record({ partitions: few(int32) }),
    describeTransaction: fc.record({ transactionalId }),
    commitOffsets: fc.record({
      transactionalId,
      producer,
      groupId: name,
      memberId: realOrForged(() => "", text),
      memberEpoch: realOrForged(() => -1, int32),
      offsets: few(offset),
    }),
    endTransaction: fc.record({ transactionalId, producer, commit: fc.boolean() }),
    abortTransaction: fc.record({ transactionalId }),
    initTransactions: fc.record({ transactionalId, transactionTimeoutMs: int32, known: producer }),
  });
});

test("a broker responds to any request about users", async () => {
  const user = realOrForged(() => "alice", text);
  const key = fc.oneof(fc.uint8Array({ minLength: 32, maxLength: 32 }), fc.uint8Array());
  const credential = fc.record({
    mechanism: realOrForged(() => "SCRAM-SHA-256", text),
    salt: key,
    iterations: realOrForged(() => 4_096, int32),
    storedKey: key,
    serverKey: key,
  });
  const target = () => {
    const handlers = userHandlers(small.cluster.brokerAt(1)?.api as never, listenerName);
    return { node: 1, service: userService, handlers };
  };
  await fuzz(target, {
    setUser: fc.record({ name: user, credentials: fc.array(credential, { maxLength: 2 }) }),
    describeUsers: fc.record({ names: few(user) }),
    deleteUser: fc.record({ name: user }),
  });
});

function clientsOf(node: number): Target<typeof clientService> {
  const process = small.cluster.node(node).process as never;
  const handlers = clientHandlers(
    small.cluster.brokerAt(node)?.api as never,
    listenerName,
    process,
  );
  return { node, service: clientService, handlers };
}

/** Returns the node's replica of the permanent topic's first partition. */
function replicaOn(node = -1): Partition | undefined {
  const isPartition = ({ ref }: Partition) =>
    ref.topicId === idOf(permanentTopic) && ref.partition === 0;
  return [...(small.cluster.brokerAt(node)?.replicas ?? [])].find(isPartition);
}

/** Appends directly to the log, bypassing the validation that would reject most batches. */
function append(partition: Partition | undefined, batch: Uint8Array): void {
  if (partition?.replica.role !== "leader") return;
  const { role: leader } = partition as unknown as { readonly role: LeaderReplica };
  leader.append(batch, [{ position: 0, header: readBatchHeader(batch, 0) }]);
}

function active(): number {
  return small.cluster.active?.nodeId ?? 101;
}

test("a broker with ACLs responds to any ACL request", async () => {
  const superUsers = new Set([caller.principal]);
  const aclSettings = { superUsers, allowsEveryoneIfNoAclFound: false, isAuditOnly: false };
  small = await SmallCluster.started({}, { aclSettings });
  const mostly = (...valid: string[]) =>
    fc.oneof({ arbitrary: fc.constantFrom(...valid), weight: 9 }, { arbitrary: text, weight: 1 });
  const fields = {
    resourceType: mostly("topic", "cluster"),
    resourceName: mostly("a", "ab", "*"),
    patternType: mostly("literal", "prefixed", "match"),
    principal: mostly("User:a", "User:*"),
    host: mostly("*", "::1", "10.0.0.0/8", "::/999"),
    operation: mostly("read", "all"),
    permission: mostly("allow", "deny"),
  };
  const filter = fc.record(fields, { requiredKeys: [] });
  const handlers = aclHandlers(small.cluster.brokerAt(1)?.api as never, listenerName);
  await fuzz(() => ({ node: 1, service: aclService, handlers }), {
    createAcls: fc.record({ acls: few(fc.record(fields)), timeoutMs }),
    describeAcls: fc.record({ filter: fc.option(filter) }),
    checkAcl: filter,
    deleteAcls: fc.record({ filters: few(filter), timeoutMs }),
  });
});
