import type { ReplicaPush, ReceiverEvents } from "../src/replication-stream.ts";
import { errorName, MalformedError } from "@sordini/base";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";

// Whatever a leader pushes, the follower's process lives: it refuses, or attaches anew, and catches
// up once the leader makes sense again. Values below -1 and beyond 2^53 never get here: the stream
// that brings them is closed (grpc-listener/src/peers/replication-stream.ts).

const offset = fc.oneof(fc.integer({ min: -1, max: 12 }), fc.constantFrom(2 ** 31, 2 ** 53 - 1));
const epoch = fc.integer({ min: -1, max: 3 });
/** Of a table of producers, cut or whole, or of nothing. */
const content = fc
  .uint8Array({ maxLength: 80 })
  .map((bytes) => Uint8Array.of(2, 0, 0, 0, ...bytes));

const startsAnew = new Set([0, 2, 3, 4, 8, 12]);

const push = (topicId: string): fc.Arbitrary<ReplicaPush> =>
  fc
    .record({
      ...{ topicId: fc.constantFrom(topicId, topicId, topicId, "nobody's") },
      ...{ partition: fc.constantFrom(0, 0, 0, 1), leaderEpoch: epoch, attachId: fc.nat(9) },
      ...{ error: fc.constantFrom(0, 0, 0, 1, 6, 56, 74, 75).map(errorName) },
      ...{ highWatermark: offset, logStart: offset, baseOffset: offset },
      tombstoneBounds: fc.record({ removalEnd: fc.nat(12), cleaningTarget: fc.nat(12) }),
      diverging: fc.option(fc.record({ epoch, end: offset.map((end) => Math.max(end, 0)) }), {
        freq: 4,
      }),
      producers: fc.option(
        fc.record({ end: offset.map((end) => Math.max(end, 0)), epoch, content }),
      ),
      runs: fc.array(fc.uint8Array({ maxLength: 80 }), { maxLength: 2 }),
    })
    // To start anew far beyond what was ever written is a leader's right; in the middle of a batch
    // (here: 0 and 1) it is not, as long as every log starts with a batch.
    .filter(({ error, logStart }) => error !== "OFFSET_OUT_OF_RANGE" || startsAnew.has(logStart));

test("a follower outlives what its leader pushes, and goes on with it", async () => {
  const cluster = new TestCluster();
  const events: ReceiverEvents[] = [];
  const { network } = cluster;
  const peersOf = network.peersOf.bind(network);
  network.peersOf = (node) => {
    const peers = peersOf(node);
    const openReplication: typeof peers.openReplication = (target, hello, heard) => {
      events.push(heard);
      return peers.openReplication(target, hello, heard);
    };
    return { ...peers, openReplication };
  };
  for (const id of [1, 2]) await cluster.startBroker(id);
  const flights = await cluster.topic("flights", { replicas: [1, 2] });
  await cluster.at(1).produce(flights, ["a", "b"]);
  const wild = fc.array(push(flights.topicId), { maxLength: 8 });
  await fc.assert(
    fc.asyncProperty(wild, async (pushes) => {
      try {
        events.at(-1)?.onPushes(pushes);
      } catch (error) {
        if (!(error instanceof MalformedError)) throw error;
        events.at(-1)?.onClosed("nonsense");
      }
      await cluster.time.advance(15);
    }),
    { numRuns: 200 },
  );
  await cluster.time.until(() => cluster.state(flights).isr.length === 2);
  await cluster.at(1).produce(flights, ["c"]);
  // A follower that was led astray may have left the in-sync set meanwhile.
  await cluster.time.until(() => cluster.state(flights).isr.length === 2);
  cluster.killAndFence(1);
  await cluster.time.until(() => cluster.state(flights).leader === 2);
  await cluster.time.advance(100);
  // A log start that is committed is the leader's to raise: what lies before it may be gone.
  const asked = [{ ...flights, leaderEpoch: -1, timestampMs: -2 }];
  const [earliest] = await cluster.broker(2).listOffsets(asked, callFrom("test"));
  const { offset: logStart } = earliest as { offset: number };
  expect(await cluster.at(2).read(flights, logStart)).toEqual(
    ["a", "b", "c"].slice(logStart < 2 ? 0 : logStart),
  );
});
