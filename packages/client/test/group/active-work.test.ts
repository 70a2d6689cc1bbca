import { expect, test } from "vitest";
import { AssignedPartition } from "../../src/consumer/assigned-partition.ts";
import { ActiveWork } from "../../src/group/active-work.ts";
import { Ownership } from "../../src/group/ownership.ts";

test("the oldest work is known, in whichever order work ends or starts again", () => {
  let nowMs = 0;
  const active = new ActiveWork({ monotonicMs: () => nowMs++, wallMs: () => 0 }, null);
  const start = { definition: undefined, topicId: "a", offset: 0, endOffset: Infinity };
  const ownership = new Ownership(new AssignedPartition({ topic: "t", partition: 0 }, start), 0);
  const open = (offset: number) => ownership.open({ offset, nextOffset: offset + 1 });
  const [first, second, third] = [open(0), open(1), open(2)];
  for (const work of [first, second, third]) active.begin(work);
  active.end(first);
  active.end(first);
  active.begin(first);
  expect(active.oldest?.work).toBe(second);
  active.stopTimer(second);
  expect(active.oldest?.work).toBe(third);
  active.end(third);
  expect(active.oldest?.sinceMs).toBe(3);
  active.end(first);
  expect(active.oldest).toBeNull();
  expect(active.all.map(({ offset }) => offset)).toEqual([1]);
});
