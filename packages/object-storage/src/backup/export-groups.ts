import { hexEncode, partitionKey } from "@sordini/base";
import {
  type CoordinatorState,
  offsetsOf,
  progressAt,
  type ShareGroup,
} from "@sordini/coordinators";
import type { Image } from "@sordini/metadata";
import type { GroupBackup, ShareBackup } from "@sordini/model";

/** Returns the positions of a shard's groups, without the offsets of open transactions. */
export function exportGroups(image: CoordinatorState["image"], cluster: Image): GroupBackup[] {
  const consumers = image.offsets.keys().map((groupId) => {
    const offsets = offsetsOf(image, groupId).flatMap(({ topic, partition, committed }) => {
      const { offset, metadata } = committed;
      const topicId = committed.topicId ?? cluster.topicIds.get(topic);
      return topicId === undefined || offset < 0 ? [] : [{ topicId, partition, offset, metadata }];
    });
    return { groupId, offsets, shares: [] };
  });
  const queues = [...image.groups].flatMap(([groupId, group]) =>
    group.type === "share" ? [{ groupId, offsets: [], shares: [...sharesOf(group, cluster)] }] : [],
  );
  return [...consumers, ...queues];
}

function* sharesOf(group: ShareGroup, cluster: Image): Generator<ShareBackup> {
  for (const [topicId, initialCount] of group.topics) {
    const count = cluster.topics.get(topicId)?.partitions.size ?? initialCount;
    for (let partition = 0; partition < count; partition++) {
      const stored = group.partitions.get(partitionKey({ topicId, partition }));
      const state = stored?.state ?? null;
      // A partition that was added later starts at 0, whatever `share.auto.offset.reset` says.
      if (state === null && partition < initialCount) continue;
      const pages = [...(stored?.pages ?? [])]
        .filter(([, { resetId }]) => resetId === state?.resetId)
        .map(([index, { content }]) => ({ index, content: hexEncode(content) }));
      yield { topicId, partition, progress: state?.progress ?? progressAt(0), pages };
    }
  }
}
