import { type Failure, failure } from "@sordini/base";
import type { Image } from "./image.ts";
import type { MetadataRecord, RecordKind } from "./records.ts";

// A node stops when it reads an unknown record kind, because skipping the record would lose
// metadata. During a rolling upgrade, a new kind must therefore not be written until all nodes can
// read it. The finalized `metadata.version` determines which kinds may be written (KIP-584,
// KIP-778). It can never be lowered, because the log may already contain newer records.

const feature = "metadata.version";

/** From this level on, the log may contain ACLs, SCRAM credentials and quotas. */
export const securityLevel = 4;

/** From this level on, partitions can be reassigned and brokers have modes (docs/adr/0049). */
export const reassignmentLevel = 5;

/**
 * From this level on, partitions have eligible leader replicas (KIP-966), elections compare logs,
 * brokers can be marked as degraded, and aborted transactions move to disk.
 */
export const faultToleranceLevel = 6;

/**
 * The lowest level at which each record kind may be written. Give a new kind the next unused level.
 * Its planner must check the finalized level and keep the old behaviour below that level.
 */
export const levelOfKind: Readonly<Record<RecordKind, number>> = {
  brokerRegistered: 1,
  brokerChanged: 1,
  brokerModeSet: reassignmentLevel,
  brokerDegraded: faultToleranceLevel,
  brokerUnregistered: 1,
  brokerEpochGiven: 1,
  topic: 1,
  partition: 1,
  partitionChanged: 1,
  partitionReassigned: reassignmentLevel,
  topicRemoved: 1,
  configSet: 1,
  aclCreated: securityLevel,
  aclDeleted: securityLevel,
  quotaSet: securityLevel,
  scramCredentialSet: securityLevel,
  scramCredentialRemoved: securityLevel,
  scramCredentialIdGiven: securityLevel,
  balancingSet: reassignmentLevel,
  producerIdsGiven: 1,
  featureLevel: 1,
};

/** From this level on, voter sets in the Raft log may carry endpoints (docs/adr/0031). */
export const voterEndpointsLevel = 2;

/** The level required for group configs and an empty cleanup.policy. See `checkConfigLevel`. */
const newerConfigsLevel = 2;

/** From this level on, every broker understands transactions. See `checkTransactionsEnabled`. */
export const transactionsLevel = 3;

/** The highest level that this version of Sordini reads. */
export const newestMetadataVersion = Math.max(
  voterEndpointsLevel,
  newerConfigsLevel,
  transactionsLevel,
  securityLevel,
  faultToleranceLevel,
  ...Object.values(levelOfKind),
);

/** Returns the finalized level, which is 1 until a level has been finalized. */
export function metadataVersionOf({ features }: Image): number {
  return features.get(feature) ?? 1;
}

/** Returns true if partitions have eligible leader replicas, and elections compare logs. */
export function comparesLogs(image: Image): boolean {
  return metadataVersionOf(image) >= faultToleranceLevel;
}

/** Returns the highest level that a node supports. A node that reports none supports level 1. */
export function supportedLevelOf(node: { readonly supportedLevel?: number | undefined }): number {
  return node.supportedLevel || 1;
}

/** Returns the record that finalizes `level`. */
export function metadataVersionRecord(level: number) {
  return { kind: "featureLevel", v: 1, feature, level } as const;
}

/**
 * Returns the reason why a config record may not be written yet, or null if it may. An older node
 * cannot load a snapshot that has a group config. It would also replace an empty cleanup.policy
 * with the default, and so delete records.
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

/** Returns why the finalized level does not allow this record kind, or null if it does. */
export function checkRecordLevel(kind: RecordKind, image: Image): string | null {
  const finalized = metadataVersionOf(image);
  if (levelOfKind[kind] <= finalized) return null;
  return (
    `${kind} needs metadata.version ${levelOfKind[kind]}, and the cluster has finalized ` +
    `${finalized}: upgrade every node, then run \`sordini cluster finalize\``
  );
}

/** Returns UNSUPPORTED_VERSION until the cluster has finalized `reassignmentLevel`. */
export function checkReassignmentLevel(image: Image): Failure | null {
  const finalized = metadataVersionOf(image);
  if (finalized >= reassignmentLevel) return null;
  return failure(
    "UNSUPPORTED_VERSION",
    `Moving replicas or changing a broker's mode needs metadata.version ${reassignmentLevel}, ` +
      `and the cluster has finalized ${finalized}: upgrade every node, then run ` +
      "`sordini cluster finalize`",
  );
}
