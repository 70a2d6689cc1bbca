import type { Image } from "./image.ts";
import type { MetadataRecord, RecordKind } from "./records.ts";

// A node stops at a record kind that it does not know: to pass it over would be to lose it. So a
// cluster that is upgraded node by node must not see a new kind before all its nodes read it. Its
// finalized level of `metadata.version` says which kinds may be written (KIP-584, KIP-778). Levels
// only rise, since records of the newer kinds may be in the log.

const feature = "metadata.version";

/**
 * From which level on a kind may be written. A new kind gets the level after the newest one here;
 * whoever plans it asks for the finalized level, and does as before while that is lower.
 */
export const levelOfKind: Readonly<Record<RecordKind, number>> = {
  brokerRegistered: 1,
  brokerChanged: 1,
  brokerUnregistered: 1,
  brokerEpochGiven: 1,
  topic: 1,
  partition: 1,
  partitionChanged: 1,
  topicRemoved: 1,
  configSet: 1,
  producerIdsGiven: 1,
  featureLevel: 1,
};

/** From this level on, voter sets in the Raft log may carry endpoints (docs/adr/0031). */
export const voterEndpointsLevel = 2;

/** The level of the `configSet` records that older nodes would skip or misread. */
const newerConfigsLevel = 2;

/** The highest level that this version of Sordini reads. */
export const newestMetadataVersion = Math.max(
  voterEndpointsLevel,
  newerConfigsLevel,
  ...Object.values(levelOfKind),
);

/** The finalized level; 1 where none was, as in every log that 0.1 wrote. */
export function metadataVersionOf({ features }: Image): number {
  return features.get(feature) ?? 1;
}

/** What a node reads that does not say so: 0.1 did not. */
export function supportedLevelOf(node: { readonly supportedLevel?: number | undefined }): number {
  return node.supportedLevel || 1;
}

/** The record that finalizes `level`. */
export function metadataVersionRecord(level: number) {
  return { kind: "featureLevel", v: 1, feature, level } as const;
}

/**
 * Says why a setting may not be written yet, or returns null. An older node cannot load a snapshot
 * with a group config, and it would delete records by default under an empty cleanup.policy.
 */
export function checkConfigLevel(record: MetadataRecord, image: Image): string | null {
  if (record.kind !== "configSet") return null;
  const { resource, key, value } = record;
  const isNewer = resource.type === "group" || (key.endsWith("cleanup.policy") && value === "");
  const finalized = metadataVersionOf(image);
  if (!isNewer || finalized >= newerConfigsLevel) return null;
  return (
    `${key}=${value} needs metadata.version ${newerConfigsLevel}, and the cluster has finalized ` +
    `${finalized}: upgrade every node, then run \`sordini cluster finalize\``
  );
}

/** Why a record of that kind may not be written yet, or null. */
export function checkRecordLevel(kind: RecordKind, image: Image): string | null {
  const finalized = metadataVersionOf(image);
  if (levelOfKind[kind] <= finalized) return null;
  return (
    `${kind} needs metadata.version ${levelOfKind[kind]}, and the cluster has finalized ` +
    `${finalized}: once every node is upgraded, \`sordini cluster finalize\``
  );
}
