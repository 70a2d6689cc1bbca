import { expect, test } from "vitest";
import { AssignedPartition } from "../../src/consumer/assigned-partition.ts";
import { Claim } from "../../src/group/claim.ts";

function claimAt({ topicId = "a", offset = 10, endOffset = Infinity } = {}): Claim {
  const start = { definition: undefined, topicId, offset, endOffset };
  return new Claim(new AssignedPartition({ topic: "orders", partition: 0 }, start), offset);
}

/** The claim has committed 10, and has finished 10 to 14 and 16. */
function lostClaim(): Claim {
  const lost = claimAt();
  lost.assigned.noteEpoch(3, 10);
  lost.assigned.position = 17;
  lost.finish(lost.open({ offset: 10, nextOffset: 15 }));
  lost.open({ offset: 15, nextOffset: 16 });
  lost.finish(lost.open({ offset: 16, nextOffset: 17 }));
  return lost;
}

test("a claim continues at the first unfinished record, with the epochs that were read", () => {
  const claim = claimAt();
  claim.keepWorkOf(lostClaim());
  expect(claim.uncommitted?.offset).toBe(15);
  expect(claim.assigned).toMatchObject({ position: 15, leaderEpoch: 3 });
  expect(claim.assigned.epochs.entries).toEqual([{ epoch: 3, start: 10 }]);
});

test.each([
  ["the group's offset was reset", { offset: 4 }],
  ["another member has committed", { offset: 12 }],
  ["the topic was recreated", { topicId: "b" }],
  ["the log has become shorter", { endOffset: 12 }],
])("no work is kept if %s", (_, start) => {
  const claim = claimAt(start);
  claim.keepWorkOf(lostClaim());
  expect(claim.uncommitted).toBeNull();
});

test("an uncommitted seek is not kept", () => {
  const [claim, lost] = [claimAt(), lostClaim()];
  lost.moveTo(100);
  claim.keepWorkOf(lost);
  expect(claim.offset).toBe(10);
});
