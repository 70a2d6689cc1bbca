import type { ReplicaPush, ReceiverEvents } from "../src/ports/replication-stream.ts";
import { errorName, MalformedError } from "@sordini/base";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";

// No push may crash a follower. It refuses the push or attaches again, and catches up once the
// pushes are valid. Values below -1 or above 2^53 cannot occur here, because the gRPC listener
// closes a stream that contains them.

const offset = fc.oneof(fc.integer({ min: -1, max: 12 }), fc.constantFrom(2 ** 31, 2 ** 53 - 1));
const epoch = fc.integer({ min: -1, max: 3 });
/** A producer snapshot with a valid version and arbitrary contents. */
const content = fc
  .uint8Array({ maxLength: 80 })
  .map((bytes) => Uint8Array.of(2, 0, 0, 0, ...bytes));

const restartOffsets = new Set([0, 2, 3, 4, 8, 12]);

const push = (topicId: string): fc.Arbitrary<ReplicaPush> =>
  fc
    .record({
      topicId: fc.constantFrom(topicId, topicId, topicId, "unknown"),
      partition: fc.constantFrom(0, 0, 0, 1),
      leaderEpoch: epoch,
      attachId: fc.nat(9),
      error: fc.constantFrom(0, 0, 0, 1, 6, 56, 74, 75).map(errorName),
      highWatermark: offset,
      logStart: offset,
      baseOffset: offset,
      tombstoneBounds: fc.record({
        removalEnd: fc.nat(12),
        cleaningTarget: fc.nat(12),
        cleanedByAll: fc.nat(12),
      }),
      diverging: fc.option(fc.record({ epoch, end: offset.map((end) => Math.max(end, 0)) }), {
        freq: 4,
      }),
      producers: fc.option(
        fc.record({ end: offset.map((end) => Math.max(end, 0)), epoch, content }),
      ),
      recordSets: fc.array(fc.uint8Array({ maxLength: 80 }), { maxLength: 2 }),
    })
    // A leader may tell a follower to restart beyond its log end, but not inside a batch such as
    // this one at offsets 0 and 1.
    .filter(
      ({ error, logStart }) => error !== "OFFSET_OUT_OF_RANGE" || restartOffsets.has(logStart),
    );

test("a follower survives arbitrary pushes and then catches up", async () => {
  const cluster = new TestCluster();
  const events: ReceiverEvents[] = [];
  const { network } = cluster;
  const peersOf = network.peersOf.bind(network);
  network.peersOf = (node) => {
    const peers = peersOf(node);
    const openReplication: typeof peers.openReplication = (target, hello, handlers) => {
      events.push(handlers);
      return peers.openReplication(target, hello, handlers);
    };
    return { ...peers, openReplication };
  };
  for (const id of [1, 2]) await cluster.startBroker(id);
  const flights = await cluster.topic("flights", { replicas: [1, 2] });
  await cluster.at(1).produce(flights, ["a", "b"]);
  const arbitraryPushes = fc.array(push(flights.topicId), { maxLength: 8 });
  await fc.assert(
    fc.property(arbitraryPushes, async (pushes) => {
      try {
        events.at(-1)?.onPushes(pushes);
      } catch (error) {
        if (!(error instanceof MalformedError)) throw error;
        events.at(-1)?.onClosed("malformed");
      }
      await cluster.time.advance(15);
    }),
    { numRuns: 200 },
  );
  await cluster.time.until(() => cluster.state(flights).isr.length === 2);
  await cluster.at(1).produce(flights, ["c"]);
  // The invalid pushes may have made the follower drop out of the ISR.
  await cluster.time.until(() => cluster.state(flights).isr.length === 2);
  cluster.killAndFence(1);
  await cluster.time.until(() => cluster.state(flights).leader === 2);
  await cluster.time.advance(100);
  // A push may have raised the log start offset, so the first records may be gone.
  const request = [{ ...flights, leaderEpoch: -1, timestampMs: -2 }];
  const [earliest] = await cluster.at(2).listOffsets(request, callFrom("test"));
  const { offset: logStart } = earliest as { offset: number };
  expect(await cluster.at(2).read(flights, logStart)).toEqual(
    ["a", "b", "c"].slice(logStart < 2 ? 0 : logStart),
  );
});
