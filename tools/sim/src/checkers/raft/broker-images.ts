import { assert, type NodeId, type TopicId } from "@sordini/base";
import type { Broker } from "@sordini/broker";
import type { Image, TopicImage } from "@sordini/metadata";
import { InvariantViolation, type MetadataPush, type NodeView } from "../cluster-view.ts";
import type { CommittedLog } from "./committed-log.ts";

interface Seen {
  readonly incarnation: number;
  image: Image;
  readonly deleted: Set<TopicId>;
}

/**
 * Checks that a broker's metadata never goes back while its process runs (I12): broker epochs and
 * partition epochs only grow, and a deleted topic does not return. This catches a metadata stream
 * that restarts from a stale controller. Also checks that brokers only receive committed entries
 * (I7).
 */
export class BrokerImages {
  readonly #committed: CommittedLog;
  readonly #seen = new Map<NodeId, Seen>();

  constructor(committed: CommittedLog) {
    this.#committed = committed;
  }

  /** Checks that the entries are committed by the time they reach the broker. */
  onPush({ to, entries }: MetadataPush): void {
    for (const { offset, epoch } of entries) {
      const term = this.#committed.termOf(offset);
      if (term === epoch) continue;
      const what = term === undefined ? "is not committed" : `is committed with term ${term}`;
      const text = `broker ${to} received entry ${offset}@${epoch}, which ${what}`;
      throw new InvariantViolation("I7", text);
    }
  }

  check({ nodeId, incarnation, broker }: NodeView): void {
    if (broker === null) return;
    const image = imageOf(broker);
    const seen = this.#seen.get(nodeId);
    if (seen?.incarnation !== incarnation) {
      this.#seen.set(nodeId, { incarnation, image, deleted: new Set() });
      return;
    }
    if (seen.image === image) return;
    const before = seen.image;
    seen.image = image;
    if (image.lastBrokerEpoch < before.lastBrokerEpoch) {
      throw new InvariantViolation("I12", `broker ${nodeId} forgot a broker epoch`);
    }
    for (const topic of before.topics.values()) {
      const after = image.topics.get(topic.topicId);
      if (after === undefined) seen.deleted.add(topic.topicId);
      else if (after !== topic) comparePartitions(nodeId, topic, after);
    }
    for (const topicId of seen.deleted) {
      if (!image.topics.has(topicId)) continue;
      throw new InvariantViolation("I12", `deleted topic ${topicId} is back on broker ${nodeId}`);
    }
  }
}

function comparePartitions(nodeId: NodeId, before: TopicImage, after: TopicImage): void {
  for (const was of before.partitions.values()) {
    const is = after.partitions.get(was.partition);
    if (is === was || (is !== undefined && is.partitionEpoch >= was.partitionEpoch)) continue;
    const name = `${before.name}-${was.partition}`;
    const text = `${name} on broker ${nodeId} went from partition epoch ${was.partitionEpoch}`;
    throw new InvariantViolation("I12", `${text} to ${is?.partitionEpoch ?? "none"}`);
  }
}

/** Returns the image behind a broker's metadata view. */
export function imageOf({ metadata }: Broker): Image {
  assert("image" in metadata, "a broker's metadata view holds an image");
  return metadata.image;
}
