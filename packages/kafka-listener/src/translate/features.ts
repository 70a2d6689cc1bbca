import { type Failure, failure } from "@sordini/base";
import type { ClusterDescription } from "@sordini/broker";
import {
  newestMetadataVersion,
  newestTransactionVersion,
  transactionVersionFeature,
} from "@sordini/metadata";

/** The feature that versions Sordini's metadata records. */
export const metadataVersionFeature = "sordini.metadata.version";

/** A feature as ApiVersions lists it (KIP-584). */
export interface Feature {
  readonly name: string;
  readonly minVersion: number;
  readonly maxVersion: number;
  readonly finalized: number;
}

/**
 * Kafka's features of which Sordini has only one level. Tools translate `metadata.version` into a
 * Kafka release: 25 is 4.0-IV3, the first release in which the consumer protocol of KIP-848 is
 * generally available. `group.version` 1 says that this protocol is enabled. Eligible leader
 * replicas (KIP-966) cannot be turned off.
 */
const fixedLevels: ReadonlyMap<string, number> = new Map([
  ["eligible.leader.replicas.version", 1],
  ["group.version", 1],
  ["metadata.version", 25],
]);

/** Share groups are always enabled. Level 2 includes dead letters. */
const shareFeature: Feature = { name: "share.version", minVersion: 0, maxVersion: 2, finalized: 2 };

/** All features, with the levels that the cluster has finalized. */
export function featuresOf(cluster: ClusterDescription): Feature[] {
  const fixed = [...fixedLevels].map(([name, level]) => {
    return { name, minVersion: level, maxVersion: level, finalized: level };
  });
  return [
    ...fixed,
    shareFeature,
    {
      name: metadataVersionFeature,
      minVersion: 1,
      maxVersion: newestMetadataVersion,
      finalized: cluster.metadataVersion,
    },
    {
      name: transactionVersionFeature,
      minVersion: 0,
      maxVersion: newestTransactionVersion,
      finalized: cluster.transactionVersion,
    },
  ];
}

/**
 * Returns INVALID_UPDATE_VERSION for an update that can never succeed. A fixed feature may be set
 * to its current level. A feature that Sordini lacks may be set to 0, which means disabled.
 */
export function checkFeatureUpdate(name: string, level: number): Failure | null {
  const invalid = (reason: string) =>
    failure(
      "INVALID_UPDATE_VERSION",
      `Invalid update version ${level} for feature ${name}. ${reason}`,
    );
  if (name === metadataVersionFeature) return level >= 1 ? null : invalid("It cannot be disabled.");
  // The controller checks this one, because the allowed levels depend on the current ones.
  if (name === transactionVersionFeature) return null;
  if (name === shareFeature.name) {
    // Setup scripts for Kafka 4.1 enable share groups with level 1, which level 2 includes.
    if (level > 0 && level <= shareFeature.finalized) return null;
    return invalid(`Share groups are always enabled, at version ${shareFeature.finalized}.`);
  }
  const fixed = fixedLevels.get(name);
  if (level === (fixed ?? 0)) return null;
  if (fixed === undefined) return invalid("Sordini does not support this feature.");
  return invalid(
    `Sordini supports only version ${fixed}; after an upgrade, update ${metadataVersionFeature}.`,
  );
}
