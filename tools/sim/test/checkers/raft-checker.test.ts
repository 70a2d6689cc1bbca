import type { Entry, Follower, Leader } from "@sordini/raft";
import { describe, expect, test } from "vitest";
import { RaftWorld } from "./raft-world.ts";

function noop(index: number, term: number): Entry {
  return { index, term, body: { kind: "noop" } };
}

describe("a correct run passes", () => {
  test("with elections, entries, a crash and a truncation", () => {
    const world = RaftWorld.withLeader(5);
    const [one, two] = [world.host(1), world.host(2)];
    world.settle();
    world.propose(1, "lost with its leader");
    world.settle([1]);
    world.crash(1);
    world.campaign(2);
    world.propose(2, "kept");
    world.settle();
    world.start(one);
    world.nowMs += 100;
    world.input(two, { kind: "tick" });
    world.settle();
    expect(one.core.commit).toBe(two.core.commit);
    expect(one.core.commit).toBe(8);
    expect(one.core.log.last).toEqual(two.core.log.last);
  });

  test("when an isolated leader is deposed", () => {
    const world = RaftWorld.withLeader(2);
    world.propose(1, "only here");
    world.settle([1]);
    world.nowMs += 10_000;
    world.input(world.host(1), { kind: "tick" });
    world.settle([1]);
    world.campaign(3);
    world.propose(3, "instead");
    world.settle();
    expect(world.host(1).core.log.last).toEqual(world.host(3).core.log.last);
  });
});

/** Simulates a bug by hand, and expects the checker to report the invariant. */
function reports(invariant: string, what: string, bug: (world: RaftWorld) => void): void {
  test(`${invariant}: ${what}`, () => {
    const world = RaftWorld.withLeader(4);
    expect(() => bug(world)).toThrow(expect.objectContaining({ invariant }));
  });
}

describe("elections", () => {
  reports("I1", "one term has two leaders", (world) => {
    const two = world.host(2);
    two.core.role = world.host(1).core.role;
    world.check(two);
  });

  reports("I1", "a voter votes twice in one term", (world) => {
    const vote = { kind: "voteReply", term: 50, granted: true } as const;
    const from = world.host(3).self;
    world.host(3).durable.hardState = { term: 50, vote: world.host(1).self };
    world.send({ from, to: world.host(1).self, message: vote });
    world.host(3).durable.hardState = { term: 50, vote: world.host(2).self };
    world.send({ from, to: world.host(2).self, message: vote });
  });

  reports("I1", "a vote is sent before it is synced (B5)", (world) => {
    world.host(3).durable.hardState = { term: 50, vote: null };
    const message = { kind: "voteReply", term: 50, granted: true } as const;
    world.send({ from: world.host(3).self, to: world.host(1).self, message });
  });

  reports("I2", "a term is sent before it is synced", (world) => {
    const message = { kind: "voteReply", term: 50, granted: false } as const;
    world.send({ from: world.host(3).self, to: world.host(1).self, message });
  });

  reports("I2", "a restart brings an old term back (B11)", (world) => {
    world.crash(3);
    world.host(3).durable = { hardState: { term: 0, vote: null }, entries: [] };
    world.start(world.host(3));
  });

  reports("I14", "a non-voter is elected", (world) => {
    const one = world.host(1);
    world.crash(1);
    world.start(one);
    const { index, term } = one.core.log.last;
    // Neither of the last two voter sets contains it, so it knows that its removal is committed.
    const [two, three] = [world.host(2).self, world.host(3).self];
    const entries = [[two, three], [two]].map(
      (voters, i): Entry => ({ index: index + 1 + i, term, body: { kind: "voters", voters } }),
    );
    one.core.log.append(entries);
    one.entries.list.push(...entries);
    one.core.disk.setHardState({ term: term + 1, vote: one.self });
    one.core.role = { kind: "leader" } as Leader;
    world.check(one);
  });
});

describe("logs", () => {
  reports("I3", "one entry has two different contents", (world) => {
    const { index, term } = world.host(1).core.log.last;
    for (const [i, host] of world.hosts.entries()) {
      const payload = new TextEncoder().encode(i === 2 ? "[] " : "[]");
      const entry: Entry = { index: index + 1, term, body: { kind: "records", payload } };
      host.core.log.append([entry]);
      host.entries.list.push(entry);
      world.check(host);
    }
  });

  reports("I3", "one entry has two different predecessors", (world) => {
    const { index, term } = world.host(1).core.log.last;
    for (const host of [world.host(1), world.host(2)]) {
      const gap = host === world.host(2) ? 1 : 0;
      const entries = [noop(index + 1, term + gap), noop(index + 2, term + 2)];
      host.core.log.append(entries);
      host.entries.list.push(...entries);
      world.check(host);
    }
  });

  reports("I5", "a committed entry is truncated (B8)", (world) => {
    const two = world.host(2);
    two.core.log.truncateFrom(3);
    two.entries.list.length = 2;
    world.check(two);
  });
});

describe("commits", () => {
  reports("I6", "the leader commits without a quorum", (world) => {
    world.propose(1, "not replicated");
    const one = world.host(1);
    one.core.commit = one.core.log.last.index;
    world.check(one);
  });

  reports("I6", "the leader counts its own unsynced entry", (world) => {
    const one = world.host(1);
    one.diskHangs = true;
    world.propose(1, "synced on node 2 only");
    world.settle([1, 3]);
    const two = world.host(2);
    const entry = one.entries.list.at(-1) as Entry;
    two.durable.entries.push(entry);
    one.core.commit = entry.index;
    world.check(one);
  });

  reports("I6", "a commit index goes back", (world) => {
    world.host(2).core.commit--;
    world.check(world.host(2));
  });

  reports("I4", "a leader lacks a committed entry", (world) => {
    world.propose(1, "on 1 and 2 only");
    world.settle([3]);
    const three = world.host(3);
    three.core.disk.setHardState({ term: 50, vote: three.self });
    three.core.role = { kind: "leader" } as Leader;
    world.check(three);
  });

  reports("I13", "a voter restarts without an entry that it acknowledged", (world) => {
    world.crash(3);
    world.host(3).durable.entries.length = 2;
    world.start(world.host(3));
  });

  reports("I7", "a follower commits a different entry", (world) => {
    const two = world.host(2);
    const { index, term } = two.core.log.last;
    const entry = noop(index + 1, term + 1);
    two.core.log.append([entry]);
    two.entries.list.push(entry);
    world.propose(1, "committed");
    world.settle([2]);
    two.core.commit = index + 1;
    world.check(two);
  });

  reports("I8", "unsynced entries are acknowledged (B6)", (world) => {
    const [one, two] = [world.host(1), world.host(2)];
    const { index: last, term } = one.core.log.last;
    const message = { kind: "appendAccepted", term, round: 0, match: last + 1 } as const;
    world.send({ from: two.self, to: one.self, message });
  });

  reports("I8", "a divergent tail is acknowledged (B7)", (world) => {
    const [one, two] = [world.host(1), world.host(2)];
    const { index: match, term } = one.core.log.last;
    two.durable.entries[match - 1] = noop(match, 0);
    const message = { kind: "appendAccepted", term, round: 0, match } as const;
    world.send({ from: two.self, to: one.self, message });
  });

  reports("I9", "a snapshot covers an uncommitted entry", (world) => {
    world.propose(1, "not committed");
    const one = world.host(1);
    const { index } = one.core.log.last;
    one.core.log.compactTo(index);
    one.entries.base = index;
    one.entries.list = [];
    world.check(one);
  });

  reports("I9", "a log is deleted beyond its snapshot (B20)", (world) => {
    const two = world.host(2);
    two.entries.base = 2;
    two.entries.list.splice(0, 2);
    world.check(two);
  });
});

describe("voter sets", () => {
  function change(world: RaftWorld, nodeIds: readonly number[]): void {
    const one = world.host(1);
    const { index, term } = one.core.log.last;
    const voters = nodeIds.map((nodeId) => ({ nodeId, directoryId: `d${nodeId}` }));
    const entry: Entry = { index: index + 1, term, body: { kind: "voters", voters } };
    one.core.log.append([entry]);
    one.entries.list.push(entry);
    world.check(one);
  }

  reports("I10", "two members change in one step (B2)", (world) => change(world, [1]));

  reports("I10", "a second change starts before the first is committed", (world) => {
    change(world, [1, 2]);
    change(world, [1, 2, 3]);
  });

  reports("I10", "a truncated voter set stays effective (B13)", (world) => {
    const one = world.host(1);
    const { index } = one.core.log.last;
    change(world, [1, 2]);
    one.entries.list.length = index;
    world.check(one);
  });

  reports("I10", "a new leader changes the voters before it commits", (world) => {
    (world.host(1).core.role as Leader).ready = false;
    change(world, [1, 2]);
  });

  reports("I6", "an entry is committed by a majority of the old voters", (world) => {
    change(world, [1, 2]);
    world.nowMs += 1;
    world.check(world.host(1));
    const one = world.host(1);
    const entry = one.entries.list.at(-1) as Entry;
    one.durable.entries.push(entry);
    world.host(3).durable.entries.push(entry);
    one.core.commit = entry.index;
    world.check(one);
  });
});

describe("leadership and state", () => {
  reports("B23", "a leader proposes a record that cannot be decoded", (world) => {
    const resource = { type: "planet" as "topic", name: "Mars" };
    world.proposeRecord(1, { kind: "configSet", v: 1, resource, key: "k", value: null });
  });

  reports("I11", "a leader without a quorum does not resign (B19)", (world) => {
    for (let i = 0; i < 100; i++) {
      world.nowMs += 50;
      world.check(world.host(1));
    }
  });

  test("I11: the time during which a leader is paused does not count", () => {
    const world = RaftWorld.withLeader();
    world.nowMs += 3_600_000;
    world.check(world.host(1));
  });

  reports("I11", "a follower that hears its leader campaigns (B18)", (world) => {
    const two = world.host(2);
    world.nowMs += 60;
    world.input(world.host(1), { kind: "tick" });
    world.settle();
    (two.core.role as Follower).electionAt = world.nowMs;
    world.input(two, { kind: "tick" });
  });

  test("I11: a follower may campaign after a timeout or a broken connection", () => {
    const world = RaftWorld.withLeader();
    world.nowMs += 10_000;
    world.input(world.host(2), { kind: "tick" });
    const three = world.host(3);
    world.input(three, { kind: "peerLost", nodeId: 1 });
    world.input(three, { kind: "tick" });
    world.nowMs += 500;
    world.input(three, { kind: "tick" });
    expect(three.core.role.kind).toBe("prospective");
  });

  reports("I7", "a broker receives an uncommitted entry", (world) => {
    const one = world.host(1);
    world.propose(1, "not committed");
    const { index: offset, term: epoch } = one.core.log.last;
    const records = Uint8Array.of();
    const committed = { offset: offset - 1, epoch, records };
    world.checker.onMetadataPush({ to: 7, entries: [committed] });
    world.checker.onMetadataPush({ to: 7, entries: [{ offset, epoch, records }] });
  });

  reports("I7", "two images differ after the same entries", (world) => {
    const host = world.host(2);
    host.image = { ...host.image, nextProducerId: 7 };
    world.crash(2);
    world.start(host);
    host.applied = world.host(1).applied;
    world.check(host);
  });
});
