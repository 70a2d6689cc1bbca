import { partitionKey } from "@sordini/base";
import { PersistentMap } from "@sordini/metadata";
import { footprintOf, footprintOfPage } from "../footprint.ts";
import type { CoordinatorRecord, RecordOf } from "../log/records.ts";
import type { ShareGroup, ShareMember, SharePartition } from "./group.ts";

const emptyGroup: ShareGroup = {
  type: "share",
  epoch: 0,
  members: PersistentMap.empty(),
  topics: PersistentMap.empty(),
  partitions: PersistentMap.empty(),
  memberBytes: 0,
  pageBytes: 0,
};

/** Returns the group after a record. After compaction, any record may be the group's first. */
export function replayShareGroup(
  before: ShareGroup | undefined,
  record: Extract<CoordinatorRecord, { readonly kind: `share${string}` }>,
): ShareGroup | undefined {
  const { kind, key, value } = record;
  if (before === undefined && value === null) return undefined;
  const group = before ?? emptyGroup;
  const { members, topics } = group;
  switch (kind) {
    case "shareGroup":
      if (value === null) return undefined;
      return { ...group, epoch: value.epoch };
    case "shareMember": {
      const addedBytes = bytesOf(value ?? undefined) - bytesOf(members.get(key.memberId));
      return {
        ...group,
        members: value === null ? members.delete(key.memberId) : members.set(key.memberId, value),
        memberBytes: group.memberBytes + addedBytes,
      };
    }
    case "shareTopic":
      if (value === null) return { ...group, topics: topics.delete(key.topicId) };
      return { ...group, topics: topics.set(key.topicId, value.initialPartitionCount) };
    case "shareProgress":
    case "sharePage":
      return replayPartition(group, record);
  }
}

/** An assigned partition is a number in the image, in an uncommitted update and in the target. */
function bytesOf(member: ShareMember | undefined): number {
  const count = (member?.assigned ?? []).reduce((sum, each) => sum + each.partitions.length, 0);
  return footprintOf(member) + 3 * 8 * count;
}

function replayPartition(
  group: ShareGroup,
  { kind, key, value }: RecordOf<"shareProgress"> | RecordOf<"sharePage">,
): ShareGroup {
  const id = partitionKey(key);
  const before = group.partitions.get(id);
  const state = kind === "shareProgress" ? value : (before?.state ?? null);
  let pages: SharePartition["pages"] = before?.pages ?? PersistentMap.empty();
  let { pageBytes } = group;
  if (kind === "sharePage") {
    pageBytes += footprintOfPage(value ?? undefined) - footprintOfPage(pages.get(key.index));
    pages = value === null ? pages.delete(key.index) : pages.set(key.index, value);
  }
  const partitions =
    state === null && pages.size === 0
      ? group.partitions.delete(id)
      : group.partitions.set(id, { topicId: key.topicId, partition: key.partition, state, pages });
  return { ...group, partitions, pageBytes };
}
