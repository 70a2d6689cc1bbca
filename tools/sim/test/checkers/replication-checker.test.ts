import { EpochHistory } from "@sordini/base";
import {
  type FollowerProgress,
  followerPosition,
  type Leader,
  positionOf,
  progressOf,
} from "@sordini/replication";
import { describe, expect, test } from "vitest";
import { registered, ReplicationWorld, topicId } from "./replication-world.ts";

const recovered = {
  kind: "brokerDegraded",
  v: 1,
  brokerId: 3,
  brokerEpoch: 3,
  reason: null,
} as const;
const degraded = { ...recovered, reason: "its disk is slow" };

describe("a correct run passes", () => {
  test("with an ISR shrink, a leader change and a truncation", () => {
    const world = new ReplicationWorld();
    const [one, two] = [world.broker(1), world.broker(2)];
    world.decide({ isr: [1, 2] });
    world.assignAll();
    world.produce(5);
    world.push(two);
    world.push(two);
    world.produce(7); // never replicated
    world.decide({ leader: 2, isr: [2] });
    world.assign(two);
    world.produce(3);
    world.assignAll();
    world.replicateAll();
    world.decide({ isr: [1, 2, 3] });
    world.assignAll();
    world.produce(1);
    world.replicateAll();
    expect(one.log.logEnd).toBe(19);
    expect(world.brokers.map(({ replica }) => replica.highWatermark)).toEqual([19, 19, 19]);
  });

  test("when the controllers remove a fenced broker from the ISR without a proposal", () => {
    const world = new ReplicationWorld();
    world.impose(
      { isr: [1, 2] },
      { kind: "brokerChanged", v: 1, brokerId: 3, brokerEpoch: 3, fenced: true },
    );
    world.assignAll();
    expect(world.broker(1).leader.isr).toEqual([1, 2]);
  });

  test("when a degraded broker leaves the ISR and recovers between two observations", () => {
    const world = new ReplicationWorld();
    world.commit(degraded);
    world.impose({ isr: [1, 2] }, recovered);
    world.assignAll();
    expect(world.broker(1).leader.isr).toEqual([1, 2]);
  });

  test("when the controllers change only the recovery epoch", () => {
    const world = new ReplicationWorld();
    expect(() => world.impose({ recoveryEpoch: 0 })).not.toThrow();
  });

  test("when a crash loses unsynced records", () => {
    const world = new ReplicationWorld();
    const two = world.broker(2);
    two.log.append(4, 0);
    world.check(two);
    world.crash(two);
    two.log.truncate(10);
    world.check(two);
    world.decide({ isr: [1, 3] });
    world.assignAll();
    world.replicateAll();
    expect(two.log.logEnd).toBe(10);
  });
});

describe("an acknowledgement that arrives after its disk was lost", () => {
  /** Five records reach node 2, whose acknowledgement is still in flight when it crashes. */
  function begin(world: ReplicationWorld, { isDurable }: { readonly isDurable: boolean }) {
    const two = world.broker(2);
    world.produce(5);
    world.push(world.broker(3));
    two.diskHangs = true;
    world.push(two);
    if (isDurable) two.log.durableEnd = 15;
    world.check(two);
    two.follower.durableEnd = 15;
    const position = positionOf(two.follower);
    const one = world.broker(1);
    const arrive = () => {
      followerPosition(one.leader, { nodeId: 2, position, logStart: 0, now: 0 });
      world.check(one);
    };
    return { two, leader: one.leader, arrive };
  }

  test("still counts, because the leader cannot know and the replica leaves the ISR", () => {
    const world = new ReplicationWorld();
    const { two, leader, arrive } = begin(world, { isDurable: true });
    world.loseDisk(two);
    arrive();
    expect(leader.highWatermark).toBe(15);
  });

  reports("I17", "it covers unsynced bytes", (world) => {
    const { two, arrive } = begin(world, { isDurable: false });
    world.loseDisk(two);
    arrive();
  });

  reports("I17", "it covers unsynced bytes, and the broker has not restarted", (world) => {
    const { two, arrive } = begin(world, { isDurable: false });
    world.crash(two);
    arrive();
  });

  reports("I17", "it counts although the leader knows of the new process (B28)", (world) => {
    const { two, leader } = begin(world, { isDurable: true });
    world.loseDisk(two);
    const progress = progressOf(leader, 2) as FollowerProgress;
    progress.registered = { brokerEpoch: two.brokerEpoch, fenced: false, shuttingDown: false };
    leader.highWatermark = 15;
    world.check(world.broker(1));
  });
});

/** Simulates a bug by hand, and expects the checker to report the invariant. */
function reports(invariant: string, what: string, bug: (world: ReplicationWorld) => void): void {
  test(`${invariant}: ${what}`, () => {
    const world = new ReplicationWorld();
    expect(() => bug(world)).toThrow(expect.objectContaining({ invariant }));
  });
}

describe("high watermarks", () => {
  reports("I15", "a high watermark decreases", (world) => {
    world.broker(1).leader.highWatermark = 8;
    world.check(world.broker(1));
  });

  reports("I15", "a follower's high watermark exceeds that of every leader", (world) => {
    const two = world.broker(2);
    two.log.append(5, 0);
    two.follower.highWatermark = 12;
    world.check(two);
  });

  reports("I15", "a new leader exposes a lower high watermark (B38)", (world) => {
    const two = world.broker(2);
    world.crash(two);
    world.decide({ leader: 2 });
    world.assignAll();
    (two.leader as { epochStart: number }).epochStart = 0;
    two.leader.highWatermark = 4;
    world.check(two);
  });
});

describe("the offsets that clients see", () => {
  const shown = { topicId, partition: 0 };

  test("may include everything that any leader committed", () => {
    const { checker } = new ReplicationWorld();
    checker.onShown({ ...shown, end: 10 });
    checker.onShown({ topicId: "another-of-22-characte", partition: 0, end: 0 });
  });

  reports("I24", "an uncommitted record is exposed", (world) => {
    world.produce(5);
    world.checker.onShown({ ...shown, end: 15 });
  });
});

describe("the quorum", () => {
  reports("I17", "a follower acknowledges unsynced bytes", (world) => {
    const two = world.broker(2);
    world.produce(5);
    world.push(world.broker(3));
    two.diskHangs = true;
    world.push(two);
    two.follower.durableEnd = 15;
    world.report(two);
  });

  reports("I17", "a smaller ISR counts before it is committed (B34)", (world) => {
    const { leader } = world.broker(1);
    world.produce(5);
    leader.highWatermark = 15;
    leader.isr = [1];
    world.check(world.broker(1));
  });

  reports("I17", "a proposed member is not counted (B34)", (world) => {
    world.decide({ isr: [1] });
    world.assignAll();
    const { leader } = world.broker(1);
    const isr = [1, 2].map((nodeId) => ({ nodeId, brokerEpoch: nodeId }));
    leader.proposal = { leaderEpoch: 0, partitionEpoch: 1, isr };
    for (const follower of leader.followers) follower.inMaximalIsr = false;
    world.produce(5);
  });

  reports("I17", "the leader counts its own unsynced records", (world) => {
    world.decide({ isr: [1] });
    world.assignAll();
    const one = world.broker(1);
    one.log.append(5, 0);
    one.leader.logEnd = 15;
    one.leader.highWatermark = 15;
    world.check(one);
  });

  reports("I17", "min.insync.replicas is ignored (B36)", (world) => {
    const one = world.broker(1);
    one.leader.config = { ...one.leader.config, minInSyncReplicas: 2 };
    world.decide({ isr: [1] });
    world.assignAll();
    world.produce(5);
    one.leader.highWatermark = 15;
    world.check(one);
  });
});

describe("candidates", () => {
  reports("I16", "a member of the ISR truncates to its high watermark (B26)", (world) => {
    world.produce(5);
    for (const id of [2, 3]) world.push(world.broker(id));
    world.broker(2).log.truncate(10);
    world.check(world.broker(2));
  });

  reports("I16", "a member comes back without its log (B33)", (world) => {
    const two = world.broker(2);
    world.crash(two);
    world.replaceDisk(two);
    world.check(two);
  });

  reports("I16", "a replica joins after it has lost its records (B33)", (world) => {
    world.decide({ isr: [1, 2] });
    const three = world.broker(3);
    world.propose([1, 2, 3]);
    world.crash(three);
    world.replaceDisk(three);
    world.impose({ isr: [1, 2, 3] });
    world.check(three);
  });

  reports("I16", "a deposed leader commits (I22)", (world) => {
    world.decide({ leader: 2, isr: [2] });
    world.assign(world.broker(2));
    const one = world.broker(1);
    one.log.append(5, 0);
    one.log.durableEnd = 15;
    one.leader.logEnd = 15;
    one.leader.highWatermark = 15;
    one.leader.isr = [1];
    world.check(world.broker(3));
    world.assign(world.broker(3));
    world.check(one);
  });

  reports("I25", "a fenced broker stays in an ISR with other members", (world) => {
    world.commit({ kind: "brokerChanged", v: 1, brokerId: 2, brokerEpoch: 2, fenced: true });
  });
});

describe("the ISR", () => {
  const joined = { fenced: false, shuttingDown: false };

  reports("I18", "a proposed follower lacks committed records", (world) => {
    world.keepOut(3);
    world.decide({ isr: [1, 2] });
    world.assignAll();
    world.produce(5);
    world.push(world.broker(2));
    world.propose([1, 2, 3]);
  });

  reports("I18", "the leader proposes a broker epoch that it does not know", (world) => {
    world.decide({ isr: [1, 2] });
    world.assignAll();
    const [, three] = world.broker(1).leader.followers;
    if (three !== undefined) three.registered = { ...joined, brokerEpoch: 2 };
    world.propose([1, 2, 3]);
  });

  reports("I18", "a broker joins after it has restarted since catching up (B33)", (world) => {
    world.decide({ isr: [1, 2] });
    world.assignAll();
    world.propose([1, 2, 3]);
    world.commit(registered(3, 4));
    world.impose({ isr: [1, 2, 3] });
  });

  reports("I19", "a proposal for an earlier partition epoch is committed", (world) => {
    world.propose([1, 2]);
    world.decide({ isr: [1, 3] });
    world.impose({ isr: [1, 2] });
  });

  reports("I19", "a proposal whose response was lost counts as rejected (B35)", (world) => {
    world.decide({ isr: [1, 2] });
    world.assignAll();
    world.propose([1, 2, 3]);
    const { leader } = world.broker(1);
    leader.proposal = null;
    leader.uncertainMembers = [];
    world.check(world.broker(1));
    world.impose({ isr: [1, 2, 3] });
  });

  reports("I19", "the controllers remove a broker that has already recovered", (world) => {
    world.commit(degraded);
    world.commit(recovered);
    world.impose({ isr: [1, 2] });
  });

  reports("I19", "a change of the recovery epoch also removes a live broker", (world) => {
    world.impose({ isr: [1, 2], recoveryEpoch: 0 });
  });

  reports("I19", "the controllers remove a live broker without a proposal", (world) => {
    world.impose({ isr: [1, 2] });
  });
});

describe("a reopened log", () => {
  reports("I13", "lacks records that were durable", (world) => {
    const two = world.broker(2);
    world.crash(two);
    two.log.truncate(9);
    world.check(two);
  });

  reports("I13", "has records from a different epoch", (world) => {
    const two = world.broker(2);
    world.crash(two);
    two.log.epochs = new EpochHistory([
      { epoch: 0, start: 0 },
      { epoch: 1, start: 9 },
    ]);
    world.check(two);
  });

  reports("I13", "is corrupt without a disk fault", (world) => {
    const two = world.broker(2);
    world.crash(two);
    two.directory.corruption = "the journal lacks group 3";
    world.check(two);
  });

  reports("I13", "is silently shorter after a disk fault", (world) => {
    const two = world.broker(2);
    world.crash(two);
    world.checker.onDiskCorrupted(2, { isLatent: false });
    two.log.truncate(9);
    world.check(two);
  });

  reports("I13", "is in an unknown directory without a disk fault", (world) => {
    const two = world.broker(2);
    world.crash(two);
    two.directory.directoryId = "another disk";
    two.log.truncate(0);
    world.check(two);
  });

  test("may be corrupt after a disk fault, but only at the next start", () => {
    const world = new ReplicationWorld();
    const two = world.broker(2);
    world.crash(two);
    world.checker.onDiskCorrupted(2, { isLatent: false });
    two.directory.corruption = "the journal lacks group 3";
    two.log.online = false;
    world.check(two);
    two.log.online = true;
    two.directory.corruption = null;
    world.check(two);
    world.crash(two);
    two.log.truncate(9);
    expect(() => world.check(two)).toThrow("was durable up to 10, but after the next start");
  });

  test("may be shorter when its process died in a truncation", () => {
    const world = new ReplicationWorld();
    world.decide({ isr: [1, 3] });
    const two = world.broker(2);
    two.isBusy = true;
    world.check(two);
    world.crash(two);
    two.isBusy = false;
    two.log.truncate(5);
    world.check(two);
    expect(two.log.logEnd).toBe(5);
  });
});

describe("logs", () => {
  reports("I20", "a high watermark is adopted before the truncation (B31)", (world) => {
    const one = world.broker(1);
    one.log.append(5, 0);
    one.leader.logEnd = 15;
    world.check(one);
    world.decide({ leader: 2, isr: [2] });
    world.assign(world.broker(2));
    world.produce(3);
    world.assign(one);
    one.follower.highWatermark = 13;
    world.check(one);
  });

  reports("I43", "uncommitted records are deleted", (world) => {
    const two = world.broker(2);
    two.log.append(5, 0);
    two.log.logStart = 12;
    world.check(two);
  });

  reports("I44", "uncommitted records are compacted", (world) => {
    const two = world.broker(2);
    two.log.append(5, 0);
    two.log.cleanedEnd = 12;
    world.check(two);
  });

  reports("I21", "a leader does not record its epoch (B29)", (world) => {
    world.decide({ leader: 2 });
    world.broker(2).forgetsEpochs = true;
    world.assign(world.broker(2));
  });

  reports("I21", "a history is ahead of its log (B32)", (world) => {
    const two = world.broker(2);
    two.log.epochs = new EpochHistory([
      { epoch: 0, start: 0 },
      { epoch: 3, start: 99 },
    ]);
    world.check(two);
  });

  reports("I22", "two brokers lead the same epoch", (world) => {
    const { leader } = world.broker(1);
    world.broker(2).replica = { ...leader, nodeId: 2 } satisfies Leader;
    world.check(world.broker(2));
  });

  reports("I26", "a record is appended to an offline directory (B37)", (world) => {
    const { log } = world.broker(2);
    log.online = false;
    world.check(world.broker(2));
    log.append(1, 0);
    world.check(world.broker(2));
  });
});
