import type {
  SenderEvents,
  SenderStream,
  ReplicationHello,
  ReplicaPush,
} from "../src/ports/replication-stream.ts";
import {
  type Failure,
  failure,
  isFailure,
  Prng,
  randomUuid,
  readinessWaitMsMax,
} from "@sordini/base";
import { type BrokerImage, type Image, replay } from "@sordini/metadata";
import { describe, expect, test } from "vitest";
import { ActiveController } from "../src/controller/active-controller.ts";
import type { LeaderReplica } from "../src/replicas/leader-replica.ts";
import { ReplicationThrottle } from "../src/push/replication-throttle.ts";
import { ReplicationSenders } from "../src/push/senders.ts";
import { partitionsPerReaderMax, pendingFollowersMax, pendingUpdatesMax } from "../src/limits.ts";
import { ClusterView } from "../src/controller/cluster-view.ts";
import { PartitionTable } from "../src/replicas/partition-table.ts";
import { VirtualTime } from "./virtual-time.ts";

const rng = new Prng(1);
const [clusterId, directoryId, other, topicId] = Array.from({ length: 4 }, () =>
  randomUuid(rng),
) as [string, string, string, string];
const validHello: ReplicationHello = {
  clusterId,
  followerId: 2,
  brokerEpoch: 5,
  leaderId: 1,
  directoryIds: [directoryId],
};
const attach = {
  positions: [
    {
      topicId,
      partition: 0,
      leaderEpoch: 1,
      attachId: 1,
      logStart: 0,
      logEnd: 0,
      durableEnd: 0,
      lastEpoch: -1,
      cleaning: { cleanedEnd: 0, heldTombstoneEnd: 0, storedCleanedByAll: 0 },
    },
  ],
  detach: [],
  creditBytes: 1 << 20,
};

/** The senders of broker 1, whose metadata has broker 2 registered with the given epoch. */
class World {
  readonly time = new VirtualTime();
  readonly closed: Failure[] = [];
  readonly pushes: ReplicaPush[] = [];
  readonly view = new ClusterView(
    clusterId,
    new ActiveController([{ nodeId: 101, host: "controller", port: 1 }]),
    {
      staticConfigs: new Map(),
    },
  );
  readonly senders = new ReplicationSenders({
    nodeId: 1,
    view: this.view,
    partitions: new PartitionTable(),
    throttle: new ReplicationThrottle({ view: this.view, clock: this.time, timers: this.time }),
    clock: this.time,
    timers: this.time,
    offsetsDelayMs: 20,
  });
  readonly stream: SenderStream = {
    push: (pushes) => this.pushes.push(...pushes) > 0,
    close: (error) => this.closed.push(error),
  };

  constructor(brokerEpoch: number | null) {
    if (brokerEpoch !== null) this.register(brokerEpoch);
  }

  register(brokerEpoch: number): void {
    const before = this.view.image.brokers.get(2) ?? null;
    this.view.image = registered(this.view.image, brokerEpoch);
    const after = this.view.image.brokers.get(2) as BrokerImage;
    this.senders.onBrokers([{ brokerId: 2, before, after }]);
  }

  /** Makes broker 1 the leader, in a newer epoch than the attach request has. */
  lead(partition: number): void {
    const error = failure("FENCED_LEADER_EPOCH", "a later epoch has begun");
    const followers = { logEnd: 0, attach: () => ({ kind: "refused", failure: error }) };
    this.senders.onLeadershipStarted({
      ref: { topicId, partition },
      followers,
    } as unknown as LeaderReplica);
  }

  accept(hello: ReplicationHello): SenderEvents | Failure {
    return this.senders.accept(hello, this.stream);
  }
}

function registered(image: Image, brokerEpoch: number): Image {
  return replay(image, {
    kind: "brokerRegistered",
    v: 1,
    brokerId: 2,
    brokerEpoch,
    directoryIds: [directoryId],
    supportedLevel: 1,
    incarnationId: other,
    endpoints: [],
    rack: null,
    fenced: false,
    inControlledShutdown: false,
  });
}

function sessionOf(accepted: SenderEvents | Failure): SenderEvents {
  if (isFailure<SenderEvents>(accepted)) throw new Error(accepted.message);
  return accepted;
}

describe("a follower's hello is checked against the metadata", () => {
  const refused: [string, Partial<ReplicationHello>, string][] = [
    ["from another cluster", { clusterId: other }, "INCONSISTENT_CLUSTER_ID"],
    ["for another leader", { leaderId: 9 }, "NOT_LEADER_OR_FOLLOWER"],
    ["with a stale broker epoch", { brokerEpoch: 4 }, "STALE_BROKER_EPOCH"],
    ["with other directories", { directoryIds: [other] }, "INELIGIBLE_REPLICA"],
    ["with an extra directory", { directoryIds: [directoryId, other] }, "INELIGIBLE_REPLICA"],
    ["without directories", { directoryIds: [] }, "INELIGIBLE_REPLICA"],
  ];
  test.each(refused)("a hello %s is refused", (_, part, error) => {
    expect(new World(5).accept({ ...validHello, ...part })).toMatchObject({ error });
  });

  test("a registered follower's early attach gets a response once this broker leads", async () => {
    const world = new World(5);
    sessionOf(world.accept(validHello)).onUpdate(attach);
    await world.time.advance(1);
    expect(world.pushes).toEqual([]);
    world.lead(0);
    await world.time.advance(1);
    expect(world.pushes).toMatchObject([{ attachId: 1, error: "FENCED_LEADER_EPOCH" }]);
  });

  test("an early attach gets no response if the follower has detached", async () => {
    const world = new World(5);
    const session = sessionOf(world.accept(validHello));
    session.onUpdate(attach);
    session.onUpdate({ positions: [], detach: [{ topicId, partition: 0 }], creditBytes: 0 });
    world.lead(0);
    await world.time.advance(1);
    expect(world.pushes).toEqual([]);
  });
});

describe("a hello that is ahead of the metadata", () => {
  test.each([4, null])(
    "waits for the registration and buffers its messages (known epoch: %s)",
    async (known) => {
      const world = new World(known);
      sessionOf(world.accept(validHello)).onUpdate(attach);
      await world.time.advance(readinessWaitMsMax / 2);
      expect(world.pushes).toEqual([]);
      world.register(5);
      world.lead(0);
      await world.time.advance(readinessWaitMsMax);
      expect(world.pushes).toMatchObject([{ attachId: 1 }]);
      expect(world.closed).toEqual([]);
    },
  );

  test("is refused if the registration does not match it", () => {
    const world = new World(4);
    sessionOf(world.accept({ ...validHello, directoryIds: [other] }));
    world.register(5);
    expect(world.closed).toMatchObject([{ error: "INELIGIBLE_REPLICA" }]);
  });

  test("times out without closing the stream of the registered follower", async () => {
    const world = new World(4);
    const known = sessionOf(world.accept({ ...validHello, brokerEpoch: 4 }));
    sessionOf(world.accept({ ...validHello, brokerEpoch: 1_000_000 }));
    await world.time.advance(readinessWaitMsMax + 1);
    expect(world.closed).toMatchObject([{ error: "BROKER_ID_NOT_REGISTERED" }]);
    known.onUpdate(attach);
    world.lead(0);
    await world.time.advance(1);
    expect(world.pushes).toMatchObject([{ attachId: 1 }]);
  });

  test("is limited in number, and in the messages that it may send", () => {
    const world = new World(4);
    const first = sessionOf(world.accept(validHello));
    for (let i = 1; i < pendingFollowersMax; i++) sessionOf(world.accept(validHello));
    expect(world.accept(validHello)).toMatchObject({ error: "BROKER_ID_NOT_REGISTERED" });
    for (let i = 0; i <= pendingUpdatesMax; i++) first.onUpdate(attach);
    expect(world.closed).toMatchObject([{ error: "INVALID_REQUEST" }]);
    sessionOf(world.accept(validHello)).onClosed();
    sessionOf(world.accept(validHello));
  });

  test("shares a limit on buffered positions, which is released when streams end", () => {
    const world = new World(4);
    const [position] = attach.positions;
    const large = { ...attach, positions: Array.from({ length: 10_000 }, () => position!) };
    const sessions = Array.from({ length: 40 }, (_, id) =>
      sessionOf(world.accept({ ...validHello, followerId: 100 + id })),
    );
    for (const session of sessions) for (let i = 0; i < 3; i++) session.onUpdate(large);
    const kept = sessions.length - world.closed.length;
    expect(kept * 3 * 10_000).toBeLessThanOrEqual(2 * partitionsPerReaderMax + 10_000);
    expect(world.closed[0]).toMatchObject({ error: "INVALID_REQUEST" });
    world.senders.closeAll(failure("NETWORK_EXCEPTION", "closed by the test"));
    world.closed.length = 0;
    const next = sessionOf(world.accept({ ...validHello, followerId: 100 }));
    for (let i = 0; i < 3; i++) next.onUpdate(large);
    expect(world.closed).toEqual([]);
  });
});
