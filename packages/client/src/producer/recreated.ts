import type { RecordView } from "@sordini/records";
import type { TopicInfo } from "../cluster/topic-cache.ts";
import { faultOf } from "../runtime/guard.ts";
import type { Batch } from "./batch.ts";
import type { Owner } from "./owner.ts";
import { type Part, rerouteBatch, type Target } from "./regroup.ts";
import type { Sender } from "./sender.ts";
import type { TopicWriter } from "./topic-writer.ts";

/**
 * Moves all unacknowledged records, in order, to a topic that was recreated under the same name.
 * This includes records in flight. If requests identify the topic by id, an earlier attempt can
 * only have reached the deleted topic. Before Produce v13 it may have reached the new one, so a
 * batch that has been sent keeps its partition and its sequence number.
 *
 * If the partition count is unchanged, the batches stay in their queues. Otherwise each record is
 * partitioned again. Records with the same key come from one queue and so keep their order.
 */
export function moveToRecreated(
  writer: TopicWriter,
  info: TopicInfo,
  sender: Pick<Sender, "drop" | "list">,
): void {
  const before = [...writer.queues];
  const count = info.partitions.length;
  for (const queue of before) {
    queue.requeueInFlight();
    queue.restart();
  }
  if (count === before.length) {
    writer.update(info);
  } else {
    const batches = before.flatMap((queue, partition) =>
      queue.takeBatches(partition < count ? "unnumbered" : "all"),
    );
    for (const queue of before) sender.drop(queue);
    writer.replace(info);
    for (const batch of batches) {
      for (const part of partsOf(batch, writer)) {
        writer.queues[part.batch.topicPartition.partition]?.adopt(part);
      }
    }
  }
  for (const queue of writer.queues) if (!queue.isEmpty) sender.list(queue);
}

function partsOf(batch: Batch, writer: TopicWriter): readonly Part[] {
  const targetOf = (record: RecordView, isPinned: boolean, owner: Owner): Target => {
    const { topic, partition } = batch.topicPartition;
    const { partitioner } = owner.settings;
    try {
      return {
        topic,
        partition: writer.partitionOf(record.key, { partition, isPinned }, partitioner),
      };
    } catch (error) {
      return faultOf(error); // The partition no longer exists, or the custom partitioner threw.
    }
  };
  try {
    const parts = rerouteBatch(batch, targetOf);
    if (parts.length === 0) writer.release(batch);
    return parts;
  } catch (cause) {
    writer.release(batch);
    batch.settle({ error: faultOf(cause), offset: -1 });
    return [];
  }
}
