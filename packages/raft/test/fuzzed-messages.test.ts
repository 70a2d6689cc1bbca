import * as fc from "fast-check";
import type { Entry, EntryBody, LogId, Message, Peer, Snapshot, Voter } from "@sordini/raft";
import { expect, test } from "vitest";
import { Cluster, termOf } from "./cluster.ts";

// No message may make `step` throw. A sender that does not know the receiver's directory id must
// not be able to change its term or its log (docs/design/requests.md#nodes).

const number = fc.oneof(
  fc.nat(6),
  fc.constantFrom(-1, 2 ** 31, 2 ** 48, 2 ** 48 + 1, Number.MAX_SAFE_INTEGER, 1e300),
);
const logId: fc.Arbitrary<LogId> = fc.record({ index: number, term: number });
const directory = fc.constantFrom("a1", "a2", "a3", "b2", "x");
const voter: fc.Arbitrary<Voter> = fc.record({
  nodeId: fc.constantFrom(1, 2, 3, 9),
  directoryId: fc.option(directory),
});
const voters = fc.array(voter, { maxLength: 4 });
const body: fc.Arbitrary<EntryBody> = fc.oneof(
  fc.constant<EntryBody>({ kind: "noop" }),
  fc.constant<EntryBody>({ kind: "records", payload: Uint8Array.of(120) }),
  voters.map((set): EntryBody => ({ kind: "voters", voters: set })),
);
const entry: fc.Arbitrary<Entry> = fc.record({ index: number, term: number, body });
const snapshot: fc.Arbitrary<Snapshot> = fc.record({ index: number, term: number, voters });
const bool = fc.boolean();

function kinds<Kind extends Message["kind"]>(...kind: Kind[]): fc.Arbitrary<Kind> {
  return fc.constantFrom(...kind);
}

const message: fc.Arbitrary<Message> = fc.oneof(
  fc.record({ kind: kinds("preVote"), term: number, last: logId }),
  fc.record({ kind: kinds("vote"), term: number, last: logId, transfer: bool }),
  fc.record({ kind: kinds("preVoteReply", "voteReply"), term: number, granted: bool }),
  fc
    .record({ kind: kinds("append"), term: number, prev: logId, commit: number, round: number })
    .chain((head) =>
      fc
        .oneof(
          fc.array(entry, { maxLength: 3 }),
          fc.array(body, { maxLength: 3 }).map(inOrder(head)),
        )
        .map((entries) => ({ ...head, entries })),
    ),
  fc.record({ kind: kinds("appendAccepted"), term: number, round: number, match: number }),
  fc.record({
    kind: kinds("appendRejected"),
    term: number,
    round: number,
    prevIndex: number,
    hint: logId,
  }),
  fc.record({
    kind: kinds("snapshotChunk"),
    term: number,
    snapshot,
    position: number,
    done: bool,
    bytes: fc.uint8Array({ maxLength: 2 }),
  }),
  fc.record({ kind: kinds("snapshotChunkReply"), term: number, snapshot: logId, position: number }),
  fc.record({ kind: kinds("timeoutNow", "observe"), term: number }),
);

/** Builds consecutive entries, as a real leader would send them. */
function inOrder({ prev, term }: { readonly prev: LogId; readonly term: number }) {
  return (bodies: EntryBody[]): Entry[] =>
    bodies.map((each, i) => ({ index: prev.index + 1 + i, term, body: each }));
}

const peer: fc.Arbitrary<Peer> = fc.record({
  nodeId: fc.constantFrom(1, 2, 3, 9),
  directoryId: directory,
});

function started(): Cluster {
  const cluster = new Cluster({ voters: 3, pinned: true });
  cluster.now = 300;
  cluster.tick(cluster.host(1));
  cluster.stabilize();
  return cluster;
}

test("arbitrary messages with the right directory id never violate an invariant", async () => {
  const arrival = fc.record({ from: peer, to: fc.constantFrom(1, 2, 3), message });
  await fc.assert(
    fc.property(fc.array(arrival, { maxLength: 12 }), (arrivals) => {
      const cluster = started();
      for (const { from, to, message: sent } of arrivals) {
        const address = { nodeId: to, directoryId: `a${to}` };
        cluster.input(cluster.host(to), { kind: "message", from, to: address, message: sent });
        cluster.now += 10;
        cluster.tick(cluster.host(to));
      }
    }),
    { numRuns: 300 },
  );
});

test("an append may have more entries than the engine's argument limit", () => {
  const cluster = started();
  const { last } = cluster.host(2).state?.log ?? { last: { index: 0, term: 0 } };
  const { term } = last;
  const entries = Array.from({ length: 150_000 }, (_, i): Entry => {
    return { index: last.index + 1 + i, term, body: { kind: "noop" } };
  });
  const sent: Message = { kind: "append", term, prev: last, commit: 0, round: 1, entries };
  const [from, to] = [1, 2].map((nodeId) => ({ nodeId, directoryId: `a${nodeId}` })) as [
    Peer,
    Peer,
  ];
  cluster.input(cluster.host(2), { kind: "message", from, to, message: sent });
  expect(cluster.host(2).state?.log.last.index).toBe(last.index + entries.length);
});

test("messages without the right directory id change neither the term nor the log", async () => {
  const unknown = fc.constantFrom(null, "x", "b2");
  const arrival = fc.record({
    from: peer,
    to: fc.constantFrom(1, 2, 3),
    directory: unknown,
    message,
  });
  await fc.assert(
    fc.property(fc.array(arrival, { maxLength: 12 }), (arrivals) => {
      const cluster = started();
      const before = stateOf(cluster);
      for (const { from, to, directory: directoryId, message: sent } of arrivals) {
        const address = { nodeId: to, directoryId };
        cluster.input(cluster.host(to), { kind: "message", from, to: address, message: sent });
      }
      expect(stateOf(cluster)).toEqual(before);
    }),
    { numRuns: 300 },
  );
});

function stateOf(cluster: Cluster): unknown {
  return [...cluster.hosts.values()].map((host) => {
    const { role, log, commit } = host.state ?? {};
    return { term: termOf(host), role: role?.kind, last: log?.last, commit, applied: host.applied };
  });
}
