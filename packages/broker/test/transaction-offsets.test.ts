import { assert, type Failure, failure, isFailure } from "@sordini/base";
import type { TransactionRef } from "@sordini/model";
import {
  type ConfigResource,
  type PartitionRef,
  topicByName,
  type TopicImage,
} from "@sordini/metadata";
import { afterEach, expect, test, vi } from "vitest";
import type { Groups } from "../src/groups/groups.ts";
import { coordinatorPartitionOf, type MarkerRequest, offsetsTopic } from "../src/index.ts";
import { LeaderReplica } from "../src/replicas/leader-replica.ts";
import { Verifier } from "../src/transactions/verifier.ts";
import { callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";
import { commitOf, GroupClient } from "./group-member.ts";

// The brokers are real, but most tests play the transaction coordinator, so that they can choose
// when each verdict and each marker arrives.

afterEach(() => void vi.restoreAllMocks());

const groupId = "readers";
const producerId = 7;
const offsetsResource = { type: "topic", name: offsetsTopic } as const;

class Scenario {
  readonly verify = vi.spyOn(Verifier.prototype, "verify").mockResolvedValue(null);
  readonly cluster: TestCluster;
  readonly client: GroupClient;

  constructor(cluster: TestCluster) {
    this.cluster = cluster;
    this.client = new GroupClient(cluster, groupId);
  }

  static async start(): Promise<Scenario> {
    const scenario = new Scenario(await TestCluster.start([1, 2, 3]));
    await scenario.cluster.topic("flights", { replicas: [1, 2, 3] });
    await scenario.run(scenario.client.commit("flights", 1));
    return scenario;
  }

  /** The group's partition of `__consumer_offsets`. */
  get partition(): PartitionRef {
    const topic = topicByName(this.cluster.controller.image, offsetsTopic) as TopicImage;
    return {
      topicId: topic.topicId,
      partition: coordinatorPartitionOf(groupId, topic.partitions.size),
    };
  }

  get leader(): number {
    return this.cluster.state(this.partition).leader;
  }

  configure(resource: ConfigResource, configs: Readonly<Record<string, string>>): void {
    const changes = Object.entries(configs).map(([key, value]) => ({ resource, key, value }));
    this.cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  }

  /** Advances virtual time until the promise settles. */
  async run<T>(promise: Promise<T>): Promise<T> {
    let isSettled = false;
    void promise.finally(() => (isSettled = true));
    await this.cluster.time.until(() => isSettled, 60_000);
    return promise;
  }

  /** Commits an offset in the producer's transaction, and returns the name of the error. */
  async commit(offset: number, fields: Partial<TransactionRef> = {}, client = this.client) {
    const reply = await client.at(this.leader, {
      ...commitOf(groupId, { memberId: "", generation: -1 }),
      offsets: [{ topic: "flights", partition: 0, offset, leaderEpoch: -1, metadata: "" }],
      transaction: {
        transactionalId: "worker",
        producerId,
        producerEpoch: 0,
        version: 2,
        ...fields,
      },
    });
    return (isFailure(reply) ? reply : reply.offsets[0]?.failure)?.error ?? "NONE";
  }

  /** Writes a marker, by default the commit of epoch 0, and returns the name of the error. */
  async mark(fields: Partial<MarkerRequest> = {}, broker = this.leader) {
    const marker = {
      producerId,
      producerEpoch: 1,
      result: "commit",
      coordinatorEpoch: 3,
      version: 2,
    } as const;
    const groups = this.cluster.broker(broker).groups as Groups;
    const failed = await groups.writeMarker(
      { ...marker, partition: this.partition, ...fields },
      500,
    );
    return failed?.error ?? "NONE";
  }

  /** Fetches the stable offset, or the name of the error. */
  async stable() {
    const request = { groupId, partitions: null, member: null, requireStable: true };
    const { groups } = this.cluster.broker(this.leader);
    const [fetched = []] = await groups.fetchOffsets([request], callFrom("reader"));
    if (isFailure<typeof fetched>(fetched)) return fetched.error;
    return fetched[0]?.failure?.error ?? fetched[0]?.committed?.offset;
  }

  /** Delays the next verdict until the returned function is called. */
  holdVerdict(): () => void {
    const { promise, resolve } = Promise.withResolvers<Failure | null>();
    this.verify.mockReturnValueOnce(promise);
    return () => resolve(null);
  }
}

test("I37, B52: offsets are pending until their marker is acknowledged", async () => {
  const s = await Scenario.start();
  expect(await s.run(s.commit(5))).toBe("NONE");
  const request = { transactionalId: "worker", producerId, version: 2, partition: s.partition };
  expect(s.verify.mock.calls).toMatchObject([[request, 500]]);
  expect(await s.run(s.client.committed("flights"))).toBe(1);
  expect(await s.run(s.stable())).toBe("UNSTABLE_OFFSET_COMMIT");
  expect(await s.run(s.mark().then(() => s.client.committedAt(s.leader, "flights")))).toBe(5);

  await s.run(s.commit(9, { producerEpoch: 1 }));
  expect(await s.run(s.mark({ producerEpoch: 2, result: "abort" }))).toBe("NONE");
  expect(await s.run(s.stable())).toBe(5);
});

test("a stable fetch waits for a marker that follows shortly", async () => {
  const s = await Scenario.start();
  await s.run(s.commit(5));
  const fetched = s.stable();
  await s.cluster.time.advance(30);
  await s.run(s.mark());
  expect(await s.run(fetched)).toBe(5);
});

test("I36: a new coordinator loads the pending offsets and applies their marker", async () => {
  const s = await Scenario.start();
  await s.run(s.commit(5));
  s.cluster.killAndFence(s.leader);
  expect(await s.run(s.client.committed("flights"))).toBe(1);
  expect(await s.run(s.stable())).toBe("UNSTABLE_OFFSET_COMMIT");
  const follower = s.cluster.state(s.partition).isr.find((id) => id !== s.leader);
  expect(await s.run(s.mark({}, follower))).toBe("NOT_COORDINATOR");
  expect(await s.run(s.mark())).toBe("NONE");
  expect(await s.run(s.stable())).toBe(5);
});

test("offsets that the transaction coordinator refuses are not stored", async () => {
  const s = await Scenario.start();
  s.verify.mockResolvedValueOnce(failure("TRANSACTION_ABORTABLE", "The partition was not added"));
  expect(await s.run(s.commit(5, { version: 1 }))).toBe("TRANSACTION_ABORTABLE");
  expect(await s.run(s.stable())).toBe(1);
});

test.each([
  { version: 1, markerEpoch: 0, error: "TRANSACTION_ABORTABLE" },
  { version: 2, markerEpoch: 1, error: "INVALID_PRODUCER_EPOCH" },
] as const)(
  "B49: a version $version marker during the verification refuses the offsets",
  async ({ version, markerEpoch, error }) => {
    const s = await Scenario.start();
    const release = s.holdVerdict();
    const committing = s.commit(5, { version });
    await s.cluster.time.until(() => s.verify.mock.calls.length > 0);
    await s.run(s.mark({ version, producerEpoch: markerEpoch, result: "abort" }));
    release();
    expect(await s.run(committing)).toBe(error);
    expect(await s.run(s.stable())).toBe(1);
  },
);

test("I34: a delayed copy of version 1 offsets does not join the next transaction", async () => {
  const s = await Scenario.start();
  const abandoned = new GroupClient(s.cluster, groupId, "abandoned");
  const commit = (offset: number, client = s.client) =>
    s.run(s.commit(offset, { version: 1 }, client));
  const mark = () => s.run(s.mark({ version: 1, producerEpoch: 0 }));
  expect(await commit(5)).toBe("NONE");
  await mark();
  expect(await commit(9)).toBe("NONE");
  expect(await commit(5, abandoned)).toBe("COORDINATOR_LOAD_IN_PROGRESS");
  await mark();
  expect(await s.run(s.stable())).toBe(9);
  expect(await commit(12)).toBe("NONE");
  // A live producer that returns to an old connection confirms its offsets by repeating them.
  expect(await commit(13, abandoned)).toBe("COORDINATOR_LOAD_IN_PROGRESS");
  expect(await commit(13, abandoned)).toBe("NONE");
});

test("the marker of the previous transaction does not refuse version 2 offsets", async () => {
  const s = await Scenario.start();
  await s.run(s.commit(5));
  const release = s.holdVerdict();
  const committing = s.commit(9, { producerEpoch: 1 });
  await s.run(s.mark());
  release();
  expect(await s.run(committing)).toBe("NONE");
  expect(await s.run(s.client.committed("flights"))).toBe(5);
});

test("a transaction does not adopt earlier offsets whose marker was lost", async () => {
  const s = await Scenario.start();
  await s.run(s.commit(5));
  expect(await s.run(s.commit(9, { producerEpoch: 1 }))).toBe("TRANSACTION_ABORTABLE");
  await s.run(s.mark({ producerEpoch: 2, result: "abort" }));
  expect(await s.run(s.stable())).toBe(1);
});

test("I34, I37: a late marker and a deposed coordinator's marker end no transaction", async () => {
  const s = await Scenario.start();
  await s.run(s.commit(5));
  expect([await s.run(s.mark()), await s.run(s.mark())]).toEqual(["NONE", "NONE"]);
  await s.run(s.commit(9, { producerEpoch: 1 }));
  expect(await s.run(s.mark())).toBe("INVALID_PRODUCER_EPOCH");
  const deposed = s.mark({ producerEpoch: 2, coordinatorEpoch: 2 });
  expect(await s.run(deposed)).toBe("TRANSACTION_COORDINATOR_FENCED");
  expect(await s.run(s.client.committed("flights"))).toBe(5);
});

test("a marker that cannot be appended leaves the offsets pending for its retry", async () => {
  const s = await Scenario.start();
  await s.run(s.commit(5));
  s.configure(offsetsResource, { "min.insync.replicas": "2" });
  const followers = s.cluster.state(s.partition).replicas.filter((id) => id !== s.leader);
  for (const id of followers) s.cluster.killAndFence(id);
  await s.cluster.time.advance(50);
  expect(await s.run(s.mark())).toBe("COORDINATOR_NOT_AVAILABLE");
  for (const id of followers) await s.cluster.startBroker(id);
  await s.cluster.time.until(() => s.cluster.state(s.partition).isr.length === 3, 60_000);
  expect(await s.run(s.stable())).toBe("UNSTABLE_OFFSET_COMMIT");
  expect(await s.run(s.mark())).toBe("NONE");
  expect(await s.run(s.stable())).toBe(5);
});

test("the cleaner keeps a marker until a slow coordinator has loaded it", async () => {
  const s = await Scenario.start();
  s.configure({ type: "cluster", name: "" }, { "log.cleaner.backoff.ms": "100" });
  s.configure(offsetsResource, { "segment.ms": "1", "min.compaction.lag.ms": "3600000" });
  await s.run(s.commit(5));
  await s.run(s.mark());
  await s.run(s.commit(9, { producerEpoch: 1 }));
  await s.run(s.mark({ producerEpoch: 2, result: "abort" }));
  await s.cluster.time.advance(5);
  await s.run(s.mark({ producerId: 8 })); // This rolls the segment.

  // The next coordinator stalls between the first transaction's offsets and its marker.
  const markerOffset = 2;
  const stall = Promise.withResolvers<void>();
  const read = Reflect.get(LeaderReplica.prototype, "read");
  const reads = vi.spyOn(LeaderReplica.prototype, "read");
  reads.mockImplementation(async function (this: LeaderReplica, request) {
    if (request.offset >= markerOffset) await stall.promise;
    const end = request.offset < markerOffset ? markerOffset : request.end;
    return read.call(this, { ...request, end });
  });
  const previous = s.leader;
  s.cluster.killAndFence(previous);
  await s.cluster.startBroker(previous);
  await s.cluster.time.until(() =>
    reads.mock.calls.some(([{ offset }]) => offset === markerOffset),
  );
  s.configure(offsetsResource, {
    "min.compaction.lag.ms": "0",
    "min.cleanable.dirty.ratio": "0.01",
    "delete.retention.ms": "200",
  });
  await s.cluster.time.advance(3_000);
  const replicas = [...s.cluster.broker(s.leader).replicas];
  const replica = replicas.find(({ name }) => name === `${offsetsTopic}-${s.partition.partition}`);
  expect(replica?.log?.cleanedEnd).toBeGreaterThan(markerOffset);
  stall.resolve();
  expect(await s.run(s.stable())).toBe(5);
});

test.each([1, 2] as const)(
  "I31: version %i offsets follow the real coordinator's decision",
  async (version) => {
    const s = await Scenario.start();
    s.verify.mockRestore();
    await s.cluster.time.advance(20);
    const call = callFrom("worker", 5_000);
    const transactionalId = "worker";
    const nodeId = await s.run(
      s.cluster.broker(1).transactions.coordinatorOf(transactionalId, call),
    );
    const { transactions } = s.cluster.broker(nodeId as number);
    await s.cluster.time.advance(100);
    const init = { transactionalId, transactionTimeoutMs: 60_000, known: null, hasSession: false };
    let producer = await s.run(transactions.init(init, call));
    for (const [offset, result] of [
      [5, "commit"],
      [9, "abort"],
    ] as const) {
      assert(!isFailure(producer), JSON.stringify(producer));
      const transaction = { transactionalId, ...producer, version };
      if (version === 1) await s.run(transactions.addOffsets({ ...transaction, groupId }, call));
      expect(await s.run(s.commit(offset, transaction))).toBe("NONE");
      producer = await s.run(transactions.end({ ...transaction, result }, call));
      expect(await s.run(s.stable())).toBe(5);
    }
  },
);
