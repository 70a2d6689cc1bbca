import { MalformedError, type NodeId, type TopicId } from "@sordini/base";
import {
  decodeRecords,
  emptyImage,
  type Image,
  imageToRecords,
  isInternalTopic,
  type MetadataRecord,
  NewerRecordError,
  recoveryEpochGap,
  replayAll,
} from "@sordini/metadata";
import { recoveryProducerIdGap } from "../limits.ts";
import type { SalvagedState } from "./salvaged-state.ts";

/** The metadata salvaged from a controller's directory. */
export interface ReadMetadata {
  readonly image: Image;
  /** A description of each entry that was dropped because it could not be decoded. */
  readonly dropped: readonly string[];
}

/**
 * Replays the salvaged snapshot and entries, and drops entries that cannot be decoded. Throws
 * NewerRecordError for records from a newer release and MalformedError for an undecodable snapshot,
 * because dropping either would lose valid metadata.
 */
export function readMetadata({ snapshotPayload, entries }: SalvagedState): ReadMetadata {
  const dropped: string[] = [];
  let image = emptyImage;
  if (snapshotPayload !== null) image = replayAll(image, decodeRecords(snapshotPayload));
  for (const { index, body } of entries) {
    if (body.kind !== "records") continue;
    try {
      image = replayAll(image, decodeRecords(body.payload));
    } catch (error) {
      if (!(error instanceof MalformedError) || error instanceof NewerRecordError) throw error;
      dropped.push(`entry ${index}: ${error.message}`);
    }
  }
  return { image, dropped };
}

/** A topic that exists in the brokers' log directories but not in the metadata. */
export interface FoundTopic {
  readonly topicId: TopicId;
  readonly name: string;
  readonly partitions: readonly FoundPartition[];
}

export interface FoundPartition {
  readonly partition: number;
  /** The brokers that have a log for this partition. */
  readonly replicas: readonly NodeId[];
  /** The replica with the longest log, which becomes the leader. */
  readonly best: NodeId;
  /** The leader epoch of the last batch in that log. */
  readonly leaderEpoch: number;
}

/**
 * Returns the initial records of a recovered quorum. The old quorum may have committed more than
 * was salvaged, so broker epochs, producer ids and partition epochs all jump ahead to stay unique.
 * This also fences any broker that still leads on the basis of the lost metadata.
 */
export function recoveredRecords(
  image: Image,
  found: { readonly brokerEpoch: number; readonly topics: readonly FoundTopic[] },
): readonly MetadataRecord[] {
  const lastBrokerEpoch = Math.max(image.lastBrokerEpoch, found.brokerEpoch) + recoveryEpochGap;
  // The salvaged metadata may predate earlier recoveries. Each one added `recoveryEpochGap` to the
  // broker epochs, so those epochs bound the number of recoveries.
  const recoveriesMax = Math.floor(lastBrokerEpoch / recoveryEpochGap);
  const recoveriesSalvaged = Math.floor(image.lastBrokerEpoch / recoveryEpochGap);
  const epochGap = (recoveriesMax - recoveriesSalvaged) * recoveryEpochGap;
  const nextProducerId = Math.max(
    image.nextProducerId + recoveryProducerIdGap,
    recoveriesMax * recoveryProducerIdGap,
  );
  return [
    ...imageToRecords(image).map((record) => withEpochGap(record, epochGap)),
    ...found.topics.flatMap((topic) => topicRecords(topic, lastBrokerEpoch)),
    { kind: "brokerEpochGiven", v: 1, lastBrokerEpoch },
    { kind: "producerIdsGiven", v: 1, nextProducerId },
  ];
}

/** The epochs in `removals` stay as they are, which shows that they predate the recovery. */
function withEpochGap(record: MetadataRecord, gap: number): MetadataRecord {
  if (record.kind !== "partition") return record;
  const { leaderEpoch, partitionEpoch } = record;
  return {
    ...record,
    leaderEpoch: leaderEpoch + gap,
    partitionEpoch: partitionEpoch + gap,
  };
}

/**
 * Returns the records for a rebuilt topic. Its partitions have no leader until the broker with the
 * longest log returns. A log's epoch history may be ahead of its last batch, by `recoveryEpochGap`
 * for each earlier recovery, and the broker would reject a lower epoch as stale. The last broker
 * epoch includes all those jumps, so the caller passes it as `gap`.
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
