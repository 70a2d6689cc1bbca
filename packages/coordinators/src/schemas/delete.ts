import { type Failure, failure, isFailure, quoted } from "@sordini/base";
import type { RegistryRequest } from "@sordini/model/schemas";
import { type Change, tombstonesOf } from "./commands.ts";
import { contentOf } from "./fingerprint.ts";
import { referrersOf, type RegistryImage, type StoredVersion } from "./image.ts";
import { getVersion, getVersions } from "./queries.ts";
import type { RegistryRecord } from "./records.ts";
import { checkNotReadOnly, settingTombstones } from "./settings.ts";

/** Deletes all versions of a subject, and also its compatibility level and its mode. */
export function deleteSubject(
  image: RegistryImage,
  { subject, permanent = false }: RegistryRequest<"deleteSubject">,
): Change<readonly number[]> | Failure {
  const all = getVersions(image, { subject, deleted: true });
  if (isFailure(all)) return all;
  const live = all.filter(({ deleted }) => !deleted);
  if (permanent && live.length > 0) {
    const message = `Subject ${quoted(subject)} must be soft-deleted before a permanent deletion`;
    return failure("SUBJECT_NOT_SOFT_DELETED", message);
  }
  if (!permanent && live.length === 0) {
    return failure("SUBJECT_SOFT_DELETED", `Subject ${quoted(subject)} is already soft-deleted`);
  }
  const versions = permanent ? all : live;
  const refused = checkNotReadOnly(image, subject) ?? checkUnreferenced(image, versions, permanent);
  if (refused !== null) return refused;
  // The record covers every version, because compaction removes the subject's earlier ones.
  const highest = (all.at(-1) as StoredVersion).version;
  const records: RegistryRecord[] = [
    ...(permanent
      ? removalOf(image, versions)
      : [{ kind: "deleteSubject", subject, value: highest } as const]),
    ...settingTombstones(image, "compatibility", subject),
    ...settingTombstones(image, "mode", subject),
  ];
  return { records, reply: versions.map(({ version }) => version) };
}

/** Soft-deletes a version, or permanently deletes one that is already soft-deleted. */
export function deleteVersion(
  image: RegistryImage,
  { subject, version, permanent = false }: RegistryRequest<"deleteSchemaVersion">,
): Change<{ readonly version: number }> | Failure {
  const stored = getVersion(image, { subject, version, deleted: true });
  if (isFailure(stored)) return stored;
  const name = `Version ${version} of subject ${quoted(subject)}`;
  if (permanent && !stored.deleted) {
    const message = `${name} must be soft-deleted before a permanent deletion`;
    return failure("SCHEMA_VERSION_NOT_SOFT_DELETED", message);
  }
  if (!permanent && stored.deleted) {
    return failure("SCHEMA_VERSION_SOFT_DELETED", `${name} is already soft-deleted`);
  }
  const refused = checkNotReadOnly(image, subject) ?? checkUnreferenced(image, [stored], permanent);
  if (refused !== null) return refused;
  const reply = { version };
  if (permanent) return { records: removalOf(image, [stored]), reply };
  const value = { id: stored.id, guid: stored.guid, ...contentOf(stored), deleted: true };
  return { records: [{ kind: "schema", subject, version, value }], reply };
}

/**
 * A soft-deleted schema can still be read by its id, so it prevents the permanent deletion of what
 * it references. The error names no referrer, because the caller may not be allowed to see it.
 */
function checkUnreferenced(
  image: RegistryImage,
  versions: readonly StoredVersion[],
  permanent: boolean,
): Failure | null {
  const deleting = new Set(versions);
  const isBlocking = (referrer: StoredVersion) =>
    !deleting.has(referrer) && (permanent || !referrer.deleted);
  const referenced = versions.find((version) => referrersOf(image, version).some(isBlocking));
  if (referenced === undefined) return null;
  return failure(
    "SCHEMA_STILL_REFERENCED",
    `Other schemas reference version ${referenced.version} of subject ` +
      `${quoted(referenced.subject)}. Delete them ${permanent ? "permanently " : ""}first.`,
  );
}

/** Returns the tombstones that remove some versions of one subject for good. */
function removalOf(image: RegistryImage, versions: readonly StoredVersion[]): RegistryRecord[] {
  const { subject } = versions[0] as StoredVersion;
  const records = versions.flatMap(({ version }) =>
    tombstonesOf(image, { kind: "schema", subject, version, value: null }),
  );
  if (image.bySubject.get(subject)?.size !== versions.length) return records;
  return [...records, ...tombstonesOf(image, { kind: "deleteSubject", subject, value: null })];
}
