import { type Failure, isFailure } from "@sordini/base";
import type { CompatibilityLevel, Schema, SchemaRequest } from "@sordini/model/schemas";
import { latestVersionOf, newestFirst, type RegistryImage, type StoredVersion } from "./image.ts";
import { dependenciesOf } from "./references.ts";
import { configOf, withNextVersion } from "./settings.ts";

/** One check of a new schema against an existing version. */
export interface Comparison {
  readonly version: StoredVersion;
  /** "backward" means that the new schema is the reader, and "forward" that it is the writer. */
  readonly direction: "backward" | "forward";
}

/** Returns the checks that a subject's next version must pass, starting with the latest version. */
export function requiredComparisons(
  image: RegistryImage,
  { subject, schema }: SchemaRequest,
): Comparison[] {
  const { level, compatibilityGroup } = configOf(image, subject);
  const groupOf = ({ metadata }: Schema) =>
    compatibilityGroup && (metadata?.properties ?? {})[compatibilityGroup];
  const versions = newestFirst(image, { subject }).filter(
    (version) => groupOf(version) === groupOf(schema),
  );
  const compared = level.endsWith("_TRANSITIVE") ? versions : versions.take(1);
  return compared.flatMap((version) => comparisonsWith(version, level)).toArray();
}

/** Returns the checks that a level requires against one version: none, one or both directions. */
export function comparisonsWith(version: StoredVersion, level: CompatibilityLevel): Comparison[] {
  if (level === "NONE") return [];
  const comparisons: Comparison[] = [];
  if (!level.startsWith("FORWARD")) comparisons.push({ version, direction: "backward" });
  if (!level.startsWith("BACKWARD")) comparisons.push({ version, direction: "forward" });
  return comparisons;
}

/**
 * Summarizes everything in the image on which the validity, compatibility and metadata of a new
 * schema depend. The checks run on a committed image, outside of the plan. Their result still holds
 * in any image that has the same basis.
 */
export function basisOf(
  image: RegistryImage,
  { subject, schema }: { readonly subject: string; readonly schema: Schema },
): string | Failure {
  const dependencies = dependenciesOf(image, schema);
  if (isFailure(dependencies)) return dependencies;
  const comparisons = requiredComparisons(image, { subject, schema });
  const { level: _, ...options } = configOf(image, subject);
  const inherited = latestVersionOf(image, { subject })?.metadata;
  return [
    JSON.stringify([options, inherited, withNextVersion(image, subject, schema.metadata)]),
    ...dependencies.map(({ version }) => `references ${version.fingerprint}`),
    ...comparisons.map(({ version, direction }) => `${direction} ${version.fingerprint}`),
  ].join();
}
