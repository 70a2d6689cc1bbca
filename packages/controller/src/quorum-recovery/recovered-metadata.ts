import { MalformedError, type NodeId, type TopicId } from "@sordini/base";
import {
  decodeBatch,
  emptyImage,
  type Image,
  imageToRecords,
  isInternalTopic,
  type MetadataRecord,
  NewerRecordError,
  replayAll,
} from "@sordini/metadata";
import { recoveryEpochGap, recoveryProducerIdGap } from "../limits.ts";
import type { Remains } from "./salvaged-state.ts";

/** The metadata in what remains of a controller, and what of it no node can read. */
export interface ReadMetadata {
  readonly image: Image;
  /** One sentence each. */
  readonly dropped: readonly string[];
}

/**
 * Throws NewerRecordError for what a later version wrote: it must not be given up. Throws
 * MalformedError for a snapshot that is no batch: all that it holds would be.
 */
export function readMetadata({ snapshotPayload, entries }: Remains): ReadMetadata {
  const dropped: string[] = [];
  let image = emptyImage;
  if (snapshotPayload !== null) {
    const { records, unreadable } = decodeBatch(snapshotPayload);
    dropped.push(...unreadable.map((what) => `the snapshot: ${what}`));
    image = replayAll(image, records);
  }
  for (const { index, body } of entries) {
    if (body.kind !== "records") continue;
    try {
      const { records, unreadable } = decodeBatch(body.payload);
      dropped.push(...unreadable.map((what) => `entry ${index}: ${what}`));
      image = replayAll(image, records);
    } catch (error) {
      if (!(error instanceof MalformedError) || error instanceof NewerRecordError) throw error;
      dropped.push(`entry ${index}: ${error.message}`);
    }
  }
  return { image, dropped };
}

/** A topic that lies in log directories, though no metadata name it. */
export interface FoundTopic {
  readonly topicId: TopicId;
  readonly name: string;
  readonly partitions: readonly FoundPartition[];
}

export interface FoundPartition {
  readonly partition: number;
  /** Brokers that have a log of it. */
  readonly replicas: readonly NodeId[];
  /** The one of them whose log goes furthest: the others follow it. */
  readonly best: NodeId;
  /** The leader epoch of the newest batch in it. */
  readonly leaderEpoch: number;
}

/**
 * The records that a recovered quorum begins with. What was decided behind the last entry that is
 * left is not known, so that everything that must never be given twice goes on behind a gap: broker
 * epochs, producer ids, and the epochs of partitions, which also fences whoever still leads by
 * metadata that are lost.
 */
export function recoveredRecords(
  image: Image,
  found: { readonly brokerEpoch: number; readonly topics: readonly FoundTopic[] },
): readonly MetadataRecord[] {
  const lastBrokerEpoch = Math.max(image.lastBrokerEpoch, found.brokerEpoch) + recoveryEpochGap;
  const nextProducerId = image.nextProducerId + recoveryProducerIdGap;
  return [
    ...imageToRecords(image).map(withEpochGap),
    ...found.topics.flatMap((topic) => topicRecords(topic, lastBrokerEpoch)),
    { kind: "brokerEpochGiven", v: 1, lastBrokerEpoch },
    { kind: "producerIdsGiven", v: 1, nextProducerId },
  ];
}

function withEpochGap(record: MetadataRecord): MetadataRecord {
  if (record.kind !== "partition") return record;
  const { leaderEpoch, partitionEpoch } = record;
  return {
    ...record,
    leaderEpoch: leaderEpoch + recoveryEpochGap,
    partitionEpoch: partitionEpoch + recoveryEpochGap,
  };
}

/**
 * Nobody leads until the broker with the longest log is back. A log may have begun later epochs
 * than its last batch tells, a whole gap later for each earlier recovery, and would take a smaller
 * one for the past. Broker epochs have gone through all those gaps too: `gap` is the last one.
 */
function topicRecords({ topicId, name, partitions }: FoundTopic, gap: number): MetadataRecord[] {
  return [
    { kind: "topic", v: 1, topicId, name, internal: isInternalTopic(name) },
    ...partitions.map(
      ({ partition, replicas, best, leaderEpoch }): MetadataRecord => ({
        kind: "partition",
        v: 1,
        topicId,
        partition,
        replicas,
        isr: [best],
        leader: -1,
        leaderEpoch: leaderEpoch + gap,
        partitionEpoch: gap,
      }),
    ),
  ];
}
