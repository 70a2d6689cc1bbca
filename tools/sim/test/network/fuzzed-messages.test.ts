import type { Timers } from "@sordini/base";
import { controllerHandlers, InputGuard, raftHandlers, replicationHandlers } from "@sordini/peers";
import { topicByName } from "@sordini/metadata";
import {
  controllerService,
  type Handlers,
  type Method,
  raftService,
  replicationService,
  type ServerStream,
} from "@sordini/peers/rpc";
import { plaintextIdentity } from "@sordini/security";
import * as fc from "fast-check";
import { afterEach, beforeAll, describe, expect, inject, test } from "vitest";
import { permanentTopic } from "../../src/workload/topics.ts";
import { SmallCluster } from "../cluster/small-cluster.ts";

// Fuzzes every streaming RPC of the production code with random bytes and with messages that have
// invalid values. The stream may be closed, but the node and the cluster must keep running.

let small: SmallCluster;
beforeAll(async () => {
  small = await SmallCluster.started();
});
afterEach(async () => {
  await small.until(() => small.isr().length === 3 && small.cluster.nodes().length === 6);
});

const lines: string[] = [];
const record = (fact: string) => void lines.push(fact);
const log = { debug: record, info: record, warn: record, error: record };

type Listener = (argument?: unknown) => void;

/** A fake server stream that discards what the handler writes. */
class Wire {
  readonly #method: Method;
  readonly #listeners = new Map<string, Listener[]>();
  readonly stream: ServerStream<Method>;

  constructor(method: Method) {
    this.#method = method;
    const stream = {
      on: (event: string, listener: Listener) => {
        this.#listeners.set(event, [...(this.#listeners.get(event) ?? []), listener]);
      },
      write: (_: unknown, sent?: () => void) => {
        sent?.();
        return true;
      },
      end: () => undefined,
      emit: (event: string, error: Error) => {
        this.fire(event, error);
        return true;
      },
      getPeer: () => "fuzzer",
      identity: plaintextIdentity,
    };
    this.stream = stream as unknown as ServerStream<Method>;
  }

  fire(event: string, argument?: unknown): void {
    for (const listener of this.#listeners.get(event) ?? []) listener(argument);
  }

  /** grpc-js fails a call with an undecodable message before it reaches the handler. */
  receive(bytes: Uint8Array): void {
    let message: unknown;
    try {
      message = this.#method.requestDeserialize(Buffer.from(bytes));
    } catch {
      return;
    }
    this.fire("data", message);
  }
}

async function serve<Service extends Record<string, Method>>(
  target: {
    readonly node: number;
    readonly service: Service;
    readonly handlers: Handlers<Service>;
  },
  name: keyof Service & string,
  messages: readonly Uint8Array[],
): Promise<void> {
  const { node, service, handlers } = target;
  const wire = new Wire(service[name] as Method);
  const guarded = new InputGuard(log, () => small.world.nowMs).guard(service, handlers);
  small.cluster.node(node).process?.run(() => {
    (guarded[name] as (stream: ServerStream<Method>) => void)(wire.stream);
    for (const bytes of messages) wire.receive(bytes);
  });
  await small.pass(5);
  small.cluster.node(node).process?.run(() => wire.fire("cancelled"));
}

/** Returns timers that belong to whichever process runs on the node when they are set. */
const timersOf = (node: number): Pick<Timers, "after"> => ({
  after: (delayMs, callback) =>
    small.cluster.node(node).process?.after(delayMs, callback) ?? { cancel: () => undefined },
});

const number = fc.oneof(
  fc.integer({ min: -2, max: 6 }),
  fc.constantFrom(2 ** 31 - 1, -(2 ** 31), 2 ** 48, Number.MAX_SAFE_INTEGER, -(2 ** 62), 2 ** 63),
);
const small32 = fc.oneof(fc.integer({ min: -2, max: 6 }), fc.constantFrom(2 ** 31 - 1));
const bytes = fc.uint8Array({ maxLength: 90 });
const uuid = fc.constantFrom("AAAAAAAAAAAAAAAAAAAAAA", "", "no uuid", "x".repeat(300));
const topic = () => topicByName(small.cluster.image, permanentTopic)?.topicId ?? "";
const realOrForged = <T>(real: () => T, forged: fc.Arbitrary<T>): fc.Arbitrary<T> =>
  fc.oneof(forged, fc.constant(null).map(real), fc.constant(null).map(real));
const topicId = realOrForged(topic, uuid);
const clusterId = realOrForged(() => small.cluster.clusterId, uuid);
const partitionFields = {
  topicId,
  partition: fc.constantFrom(0, 0, 0, -1, 7),
  leaderEpoch: small32,
};

const recordSets = { numRuns: 20 * inject("runsFactor") };

/** Generates sequences of random bytes and encoded messages. */
function streams(method: Method, message: fc.Arbitrary<unknown>): fc.Arbitrary<Uint8Array[]> {
  const written = message.map((each) => {
    const frame = method.requestSerialize(each as never);
    const whole = new Uint8Array(frame.length);
    frame.copy(whole);
    return whole;
  });
  return fc.array(fc.oneof(bytes, written, written, written), { maxLength: 6 });
}

describe("no stream input crashes a node", () => {
  test("between controllers", async () => {
    const hello = fc.record({
      clusterId,
      fromNodeId: fc.constantFrom(102, 103, 7, -5),
      fromDirectoryId: uuid,
      toNodeId: fc.constantFrom(101, 101, 9),
    });
    const message = fc.record({ hello: fc.option(hello), message: bytes });
    const sent = streams(raftService.deliver, message);
    const handlers = raftHandlers({
      clusterId: small.cluster.clusterId,
      nodeId: 101,
      receive: (from, payload) => small.cluster.controllerAt(101)?.receive(from, payload),
      onPeerFound: () => undefined,
      onPeerLost: ({ nodeId, directoryId }) =>
        small.cluster.controllerAt(101)?.peerLost(nodeId, directoryId),
      timers: timersOf(101),
    });
    const target = { node: 101, service: raftService, handlers };
    await fc.assert(
      fc.property(sent, (messages) => serve(target, "deliver", messages)),
      recordSets,
    );
    const first = { clusterId: small.cluster.clusterId, fromNodeId: 102, toNodeId: 101 };
    const validHello = { ...first, fromDirectoryId: "A".repeat(22) };
    const { requestSerialize } = raftService.deliver;
    const malformed = requestSerialize({ hello: validHello, message: Uint8Array.of(9) });
    await serve(target, "deliver", [Uint8Array.from(malformed)]);
    expect(lines).toContain("Closed a stream because it carried a malformed message");
  });

  test("from brokers to a controller", async () => {
    const endpoint = fc.record({ listener: uuid, host: uuid, port: fc.nat(2 ** 31) });
    const registration = fc.record({
      clusterId,
      brokerId: fc.constantFrom(-5, 0, 1, 7, 2 ** 31 - 1),
      incarnationId: uuid,
      directoryIds: fc.array(uuid, { maxLength: 3 }),
      supportedLevel: fc.nat(3),
      rack: uuid,
      endpoints: fc.array(endpoint, { maxLength: 2 }),
      wasCleanShutdown: fc.boolean(),
      metadataOffset: number,
      previousBrokerEpoch: number,
      recordedBrokerEpoch: number,
    });
    const heartbeat = fc.record({
      metadataOffset: number,
      wantsUnfenced: fc.boolean(),
      wantsShutdown: fc.boolean(),
      offlineDirectoryIds: fc.array(uuid, { maxLength: 2 }),
    });
    const message = fc.oneof(fc.record({ registration }), fc.record({ heartbeat }));
    const sent = streams(controllerService.session, message);
    const node = small.cluster.active?.nodeId ?? 101;
    const handlers = controllerHandlers(small.cluster.controllerAt(node) as never, {
      clusterId: small.cluster.clusterId,
      log,
      timers: timersOf(node),
    });
    const target = { node, service: controllerService, handlers };
    await fc.assert(
      fc.property(sent, (messages) => serve(target, "session", messages)),
      recordSets,
    );
  });

  test("from followers to a leader", async () => {
    const registered = (): string[] => [
      ...(small.cluster.image.brokers.get(2)?.directoryIds ?? []),
    ];
    const epoch = (): number => small.cluster.image.brokers.get(2)?.brokerEpoch ?? 0;
    const hello = fc.record({
      clusterId,
      followerId: fc.constantFrom(2, 2, 3, -5),
      leaderId: fc.constantFrom(1, 1, 9),
      brokerEpoch: realOrForged(epoch, number),
      directoryIds: realOrForged(registered, fc.array(uuid, { maxLength: 2 })),
    });
    const position = fc.record({
      ...partitionFields,
      attachId: fc.nat(2),
      logEndOffset: number,
      durableEndOffset: number,
      lastEpoch: small32,
    });
    const message = fc.record({
      hello: fc.option(hello),
      positions: fc.array(position, { maxLength: 3 }),
      detach: fc.array(fc.record({ topicId, partition: small32 }), { maxLength: 2 }),
      creditBytes: fc.constantFrom(0, 1, 1 << 20, 2 ** 63),
    });
    const sent = streams(replicationService.replicate, message);
    const handlers = replicationHandlers(small.cluster.brokerAt(1) as never, timersOf(1));
    const at = { node: 1, service: replicationService, handlers };
    await fc.assert(
      fc.property(sent, (messages) => serve(at, "replicate", messages)),
      recordSets,
    );
  });
});
