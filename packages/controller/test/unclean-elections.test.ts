import type { NodeId } from "@sordini/base";
import { emptyImage, type MetadataRecord, replayAll } from "@sordini/metadata";
import { expect, test } from "vitest";
import { countUncleanElections } from "../src/unclean-elections.ts";

const partition = { v: 1, topicId: "id", partition: 0, leaderEpoch: 0, partitionEpoch: 0 } as const;
const image = replayAll(emptyImage, [
  { kind: "topic", v: 1, topicId: "id", name: "orders", internal: false },
  { ...partition, kind: "partition", replicas: [1, 2, 3], isr: [1, 2], leader: 1 },
]);

function change(leader: NodeId, isr: readonly NodeId[]): MetadataRecord {
  return { ...partition, kind: "partitionChanged", leader, isr };
}

test.each([
  ["a member of the ISR is elected", [change(2, [2])], 0],
  ["the partition goes offline", [change(-1, [1])], 0],
  ["a replica joins the ISR and is then elected", [change(1, [1, 2, 3]), change(3, [3])], 0],
  ["a replica outside the ISR is elected", [change(3, [3])], 1],
  ["a replica leaves the ISR and is then elected", [change(1, [1]), change(2, [2])], 1],
])("unclean elections are counted correctly when %s", (_, records, count) => {
  expect(countUncleanElections(image, records)).toBe(count);
});
