import type { Image } from "./image.ts";
import type { RecordKind } from "./records.ts";

// A node stops when it reads an unknown record kind, because skipping the record would lose
// metadata. During a rolling upgrade, a new kind must therefore not be written until all nodes can
// read it. The finalized `metadata.version` determines which kinds may be written (KIP-584,
// KIP-778). It can never be lowered, because the log may already contain newer records.

const feature = "metadata.version";

/**
 * The lowest level at which each record kind may be written. Every kind of the first release has
 * level 1. After that release, give a new kind the next unused level. Its planner must check the
 * finalized level and keep the old behaviour below that level.
 */
export const levelOfKind: Readonly<Record<RecordKind, number>> = {
  brokerRegistered: 1,
  brokerChanged: 1,
  brokerModeSet: 1,
  brokerDegraded: 1,
  brokerUnregistered: 1,
  brokerEpochGiven: 1,
  topic: 1,
  partition: 1,
  partitionChanged: 1,
  partitionReassigned: 1,
  topicRemoved: 1,
  configSet: 1,
  aclCreated: 1,
  aclDeleted: 1,
  quotaSet: 1,
  scramCredentialSet: 1,
  scramCredentialRemoved: 1,
  scramCredentialIdGiven: 1,
  balancingSet: 1,
  producerIdsGiven: 1,
  featureLevel: 1,
  objectStoreSet: 1,
  remotePointerSet: 1,
  deletedTopicsSet: 1,
};

/** The highest level that this version of Sordini reads. */
export const newestMetadataVersion = Math.max(...Object.values(levelOfKind));

/** Returns the finalized level, which is 1 until a level has been finalized. */
export function metadataVersionOf({ features }: Image): number {
  return features.get(feature) ?? 1;
}

/** Returns the record that finalizes `level`. */
export function metadataVersionRecord(level: number) {
  return { kind: "featureLevel", v: 1, feature, level } as const;
}

/** Returns why the finalized level does not allow this record kind, or null if it does. */
export function checkRecordLevel(kind: RecordKind, image: Image): string | null {
  const finalized = metadataVersionOf(image);
  if (levelOfKind[kind] <= finalized) return null;
  return (
    `${kind} needs metadata.version ${levelOfKind[kind]}, and the cluster has finalized ` +
    `${finalized}: upgrade every node, then run \`sordini cluster finalize\``
  );
}
