import { type Failure, failure } from "@sordini/base";
import { newestMetadataVersion } from "@sordini/metadata";

/** The feature that versions Sordini's metadata records. No other feature can be changed. */
export const metadataVersionFeature = "sordini.metadata.version";

/** A feature as ApiVersions lists it (KIP-584). */
export interface Feature {
  readonly name: string;
  readonly minVersion: number;
  readonly maxVersion: number;
  readonly finalized: number;
}

/**
 * Kafka's features, each at the one level that Sordini has. Tools translate `metadata.version` into
 * a Kafka release: 25 is 4.0-IV3, the first release in which the consumer protocol of KIP-848 is
 * generally available. `group.version` 1 says that this protocol is enabled.
 */
const fixedLevels: ReadonlyMap<string, number> = new Map([
  ["group.version", 1],
  ["metadata.version", 25],
]);

/** All features, given the cluster's finalized level of `sordini.metadata.version`. */
export function featuresAt(finalized: number): Feature[] {
  const fixed = [...fixedLevels].map(([name, level]) => {
    return { name, minVersion: level, maxVersion: level, finalized: level };
  });
  return [
    ...fixed,
    { name: metadataVersionFeature, minVersion: 1, maxVersion: newestMetadataVersion, finalized },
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
  const fixed = fixedLevels.get(name);
  if (level === (fixed ?? 0)) return null;
  if (fixed === undefined) return invalid("Sordini does not support this feature.");
  return invalid(
    `Sordini supports only version ${fixed}; after an upgrade, update ${metadataVersionFeature}.`,
  );
}
