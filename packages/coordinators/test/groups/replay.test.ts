import { zeroUuid } from "@sordini/wire/data";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type CoordinatorRecord, emptyImage, replay, replayAll } from "../../src/groups/index.ts";

/** The records of one request. An offset of -1 stands for a tombstone. */
const commits = fc
  .record({
    group: fc.constantFrom("a", "b"),
    topic: fc.constantFrom("t", "u"),
    offsets: fc.array(fc.tuple(fc.nat(40), fc.integer({ min: -1, max: 9 })), { maxLength: 12 }),
  })
  .map(({ group, topic, offsets }) =>
    offsets.map(
      ([partition, offset]): CoordinatorRecord => ({
        kind: "offsetCommit",
        key: { group, topic, partition },
        value: offset < 0 ? null : valueOf(offset),
      }),
    ),
  );

function valueOf(offset: number) {
  const times = { commitTimestamp: 1, expireTimestamp: -1, taggedExpireTimestamp: -1 };
  return { offset, leaderEpoch: -1, metadata: "", ...times, topicId: zeroUuid };
}

test("replayAll gives the same image as replaying the records one by one", async () => {
  await fc.assert(
    fc.property(fc.array(commits), (requests) => {
      const records = requests.flat();
      expect(replayAll(emptyImage, records)).toEqual(records.reduce(replay, emptyImage));
    }),
  );
});
