import type { Broker } from "@sordini/broker";
import { anonymousPrincipal } from "@sordini/base";
import {
  controllerHandlers,
  peerCallHandlers,
  Health,
  InputGuard,
  nodeHandlers,
  quorumHandlers,
} from "@sordini/peers";
import { topicByName } from "@sordini/metadata";
import { type LocatedBatch, readBatchHeader } from "@sordini/records";
import {
  bytesOf,
  controllerService,
  peerCallService,
  type Handlers,
  healthService,
  type Method,
  nodeService,
  quorumService,
  sendable,
  type UnaryHandler,
} from "@sordini/peers/rpc";
import { plaintextIdentity } from "@sordini/security";
import * as fc from "fast-check";
import { afterEach, beforeAll, describe, expect, inject, test } from "vitest";
import { listenerName } from "../../src/cluster/sim-node.ts";
import { permanentTopic } from "../../src/workload/topics.ts";
import { SmallCluster } from "../cluster/small-cluster.ts";
import { baseTimeMs, fuzzedRecords } from "./fuzzed-batches.ts";
import { int32, int64, text } from "./odd-values.ts";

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
  identity: plaintextIdentity,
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
}

/** Sends a request and waits for its outcome. Rejects on an error that would end the node. */
async function invoke<Service extends Record<string, Method>>(
  { node, service, handlers }: Target<Service>,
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

/** 0 selects the default timeout. */
const timeoutMs = fc.constantFrom(0, 0, 0, 1, 2 ** 31, 2 ** 32 - 1);
const realOrForged = <T>(real: () => T, forged: fc.Arbitrary<T>): fc.Arbitrary<T> =>
  fc.oneof(forged, fc.constant(null).map(real), fc.constant(null).map(real));
const name = fc.oneof(text, fc.constantFrom(permanentTopic, permanentTopic, "passing", "passing"));
const idOf = (topic: string) => topicByName(small.cluster.image, topic)?.topicId ?? "";
const topicId = realOrForged(() => idOf(permanentTopic), text);
const few = <T>(item: fc.Arbitrary<T>) => fc.array(item, { maxLength: 3 });
const count = fc.oneof(int32, fc.constantFrom(-1, 1, 2));
const assignment = fc.record({ partition: int32, replicas: few(int32) });

const settings = ["retention.ms", "segment.bytes", "log.retention.ms", "min.insync.replicas"];
const key = fc.oneof(text, fc.constantFrom(...settings));
const value = fc.oneof(text, int64.map(String));
const resourceType = fc.oneof(fc.constantFrom("topic", "topic", "broker", "cluster"), text);
const resource = fc.record({ type: resourceType, name });

const directory = () => small.cluster.controllerAt(101)?.self.directoryId ?? "";
const voter = fc.record({ nodeId: int32, directoryId: realOrForged(directory, text) });

const nothing = fc.constant({});
const byte = fc.integer({ min: 1, max: 255 });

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
): Promise<void> {
  const { service } = target();
  const unary = Object.keys(service).filter((each) => service[each]?.responseStream === false);
  expect(Object.keys(calls).toSorted()).toEqual(unary.toSorted());
  for (const [called, message] of Object.entries(calls)) {
    const { requestSerialize } = service[called] as Method;
    const garbage = fc.uint8Array({ maxLength: 90 });
    const sent = fc.record({ message, flip: fc.option(fc.record({ at: fc.nat(), bits: byte })) });
    const property = fc.property(fc.oneof(garbage, sent, sent, sent, sent), (each) => {
      if (each instanceof Uint8Array) return invoke(target(), called, each);
      const bytes = Uint8Array.from(requestSerialize(each.message as never));
      const at = (each.flip?.at ?? 0) % bytes.length;
      if (each.flip !== null) bytes[at] = (bytes[at] ?? 0) ^ each.flip.bits;
      return invoke(target(), called, bytes);
    });
    await fc.assert(property, { numRuns: 20 * inject("runsFactor") });
  }
}

describe("a node responds to any request", () => {
  test("for an offset by timestamp in a log with malformed batches", async () => {
    const lookup = fc.record({
      partition: fc.constant(0),
      leaderEpoch: fc.constant(-1),
      timestampMs: fc.oneof(
        fc.integer({ min: -4, max: 0 }),
        fc.nat(12).map((ms) => baseTimeMs + ms),
      ),
    });
    const property = fc.property(fuzzedRecords, few(lookup), async (batch, partitions) => {
      await small.until(() => replicaOn(state()?.leader)?.replica.role === "leader");
      const node = state()?.leader ?? -1;
      small.cluster.node(node).process?.run(() => append(replicaOn(node), batch));
      await small.pass(5);
      const topicId = idOf(permanentTopic);
      const lookups = partitions.map((each) => ({ ...each, topicId }));
      const results: unknown[] = [];
      small.cluster.node(node).process?.run(() => {
        const { api } = small.cluster.brokerAt(node) as Broker;
        void api.listOffsets(lookups, call).then((result) => results.push(result));
      });
      await small.until(() => results.length > 0);
    });
    await fc.assert(property, { numRuns: 20 * inject("runsFactor") });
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
        setStoreState: sender,
        commitPointers: fc
          .record({ sender, changes: few(isrChange) })
          .map((each) => ({ ...each.sender, changes: each.changes })),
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

  test("for its table of peer calls", async () => {
    const broker = () => small.cluster.brokerAt(1) as Broker;
    const number = fc.oneof(fc.integer({ min: -1, max: 4 }), fc.integer());
    const cursor = fc.option(fc.record({ startedAtMs: number, sequence: number }));
    const { clusterId } = broker().metadata;
    const topicId = fc.constantFrom("", ...broker().metadata.image.topics.keys());
    const ref = { topicId, partition: number };
    const requests = {
      readExpiringCertificates: fc.constant(null),
      readVersion: fc.constant(null),
      listQuarantine: nothing,
      deleteQuarantined: fc.record({ path: text }),
      readEvents: fc.record({ after: cursor, sinceMs: number, entriesMax: number }),
      readRange: fc.record({
        ...ref,
        from: number,
        to: number,
        epoch: number,
        acceptsUnconfirmed: fc.boolean(),
        cleanedEndMin: number,
      }),
      verifyReplica: fc.record({ ...ref, leaderEpoch: number, ageMsMax: number }),
      readEpochOutcome: fc.record({ ...ref, leaderEpoch: number }),
      readLetterFailures: fc.record({ groupId: text, partitions: fc.array(fc.record(ref)) }),
      readBacklogs: fc.record({
        queries: fc.array(fc.record({ ...ref, offset: number })),
        searchMs: number,
      }),
    };
    const calls = Object.entries(requests).map(([method, request]) =>
      fc.oneof(request, fc.jsonValue()).map((value) => {
        return { clusterId, method, body: Buffer.from(`${JSON.stringify(value)}\n`) };
      }),
    );
    const handlers = () => peerCallHandlers(broker().peerCalls, clusterId);
    await fuzz(() => ({ node: 1, service: peerCallService, handlers: handlers() }), {
      call: fc.oneof(...calls),
    });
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
