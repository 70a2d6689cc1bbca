import type { Offset } from "@sordini/base";
import type { RegistryMode, Schema, SchemaVersion, SubjectVersion } from "@sordini/model/schemas";
import { PersistentMap } from "@sordini/metadata";
import { fingerprintOf, isSameSchema } from "./fingerprint.ts";
import { entryOverheadBytes } from "./limits.ts";
import { jsonBytesOf } from "./metadata.ts";
import type { ConfigValue, RegistryRecord } from "./records.ts";

/** The state that `_schemas` describes. It is immutable, and successive images share structure. */
export interface RegistryImage extends Indexes {
  /** It has the same keys as `bySubject`. */
  readonly summaries: PersistentMap<string, SubjectSummary>;
  /** The settings, by `scopeKey`. */
  readonly compatibility: PersistentMap<string, ConfigValue>;
  readonly mode: PersistentMap<string, RegistryMode>;
  /** The highest id that any schema has ever had. */
  readonly maxId: number;
  /** The estimated memory of all versions. */
  readonly versionBytes: number;
  /** The estimated memory of the options in `compatibility`. */
  readonly optionBytes: number;
  /**
   * True if another registry wrote the latest record. This registry then refuses all changes until
   * an operator takes the topic over. Only the latest record counts, so compaction cannot bring
   * back an earlier conflict.
   */
  readonly hasOtherWriter: boolean;
  /** The other spellings under which each key has a value. See `RegistryRecord.spelling`. */
  readonly spellings: PersistentMap<string, readonly string[]>;
  /** The records of other writers' open transactions, by producer id. */
  readonly uncommitted: PersistentMap<number, readonly LoggedRecord[]>;
}

/** What a registration needs to know about all versions of a subject, even soft-deleted ones. */
interface SubjectSummary {
  readonly lastVersion: number;
  readonly versionBytes: number;
}

interface VersionFilter {
  readonly subject: string;
  /** Whether to include soft-deleted versions. */
  readonly deleted?: boolean | undefined;
}

export interface LoggedRecord {
  readonly offset: Offset;
  readonly record: RegistryRecord;
}

export interface StoredVersion extends SchemaVersion {
  readonly fingerprint: string;
  /** The offset of the version's latest record. */
  readonly offset: Offset;
}

/** The keys under which each index lists a version. */
const indexKeys = {
  bySubject: ({ subject }: StoredVersion) => [subject],
  byId: ({ id }: StoredVersion) => [String(id)],
  byGuid: ({ guid }: StoredVersion) => [guid],
  byFingerprint: ({ fingerprint }: StoredVersion) => [fingerprint],
  byReference: ({ references }: StoredVersion) => references.map(versionKey),
};

type IndexName = keyof typeof indexKeys;
/** Maps a key to its versions, which are keyed by `versionKey`. A key never has zero versions. */
type Index = PersistentMap<string, PersistentMap<string, StoredVersion>>;
type Indexes = Readonly<Record<IndexName, Index>>;

export const emptyImage: RegistryImage = {
  bySubject: PersistentMap.empty(),
  byId: PersistentMap.empty(),
  byGuid: PersistentMap.empty(),
  byFingerprint: PersistentMap.empty(),
  byReference: PersistentMap.empty(),
  summaries: PersistentMap.empty(),
  compatibility: PersistentMap.empty(),
  mode: PersistentMap.empty(),
  maxId: 0,
  versionBytes: 0,
  optionBytes: 0,
  hasOtherWriter: false,
  spellings: PersistentMap.empty(),
  uncommitted: PersistentMap.empty(),
};

export function versionKey({ subject, version }: SubjectVersion): string {
  return `${version} ${subject}`;
}

/** Returns the key of a subject's setting, or of the global one for null. */
export function scopeKey(subject: string | null): string {
  return subject === null ? "global" : `subject ${subject}`;
}

/** Returns a version, even if it is soft-deleted. */
export function findVersion(image: RegistryImage, name: SubjectVersion): StoredVersion | undefined {
  return image.bySubject.get(name.subject)?.get(versionKey(name));
}

/** Returns a subject's versions in ascending order, by default without the soft-deleted ones. */
export function versionsOf(image: RegistryImage, filter: VersionFilter): StoredVersion[] {
  return unsortedVersionsOf(image, filter).sort((a, b) => a.version - b.version);
}

export function unsortedVersionsOf(
  image: RegistryImage,
  { subject, deleted }: VersionFilter,
): StoredVersion[] {
  const all = image.bySubject.get(subject)?.values() ?? [];
  return all.filter((each) => deleted === true || !each.deleted);
}

/** Yields a subject's versions in descending order. It sorts them only once it reaches a gap. */
export function* newestFirst(
  image: RegistryImage,
  filter: VersionFilter,
): Generator<StoredVersion> {
  const { subject, deleted } = filter;
  let version = image.summaries.get(subject)?.lastVersion ?? 0;
  for (; version > 0; version--) {
    const found = findVersion(image, { subject, version });
    if (found === undefined) break;
    if (deleted === true || !found.deleted) yield found;
  }
  if (version === 0) return;
  const earlier = unsortedVersionsOf(image, filter).filter((each) => each.version < version);
  yield* earlier.sort((a, b) => b.version - a.version);
}

export function latestVersionOf(
  image: RegistryImage,
  filter: VersionFilter,
): StoredVersion | undefined {
  return newestFirst(image, filter).find(() => true);
}

/** Returns the subject's versions that have exactly this schema, in ascending order. */
export function versionsWith(
  image: RegistryImage,
  { subject, deleted, schema }: VersionFilter & { readonly schema: Schema },
): StoredVersion[] {
  const inSubject = image.bySubject.get(subject);
  const equal = inSubject && image.byFingerprint.get(fingerprintOf(schema));
  if (inSubject === undefined || equal === undefined) return [];
  // Thousands of subjects can share one schema.
  return (equal.size < inSubject.size ? equal : inSubject)
    .values()
    .filter((each) => each.subject === subject && (deleted === true || !each.deleted))
    .filter((each) => isSameSchema(each, schema))
    .sort((a, b) => a.version - b.version);
}

/** Returns the versions under one key of an index, including deleted ones, in log order. */
export function versionsIn(index: Index, key: string | number): StoredVersion[] {
  return (index.get(String(key))?.values() ?? []).toSorted((a, b) => a.offset - b.offset);
}

/** Returns the versions that reference this one, including deleted ones. */
export function referrersOf(image: RegistryImage, name: SubjectVersion): StoredVersion[] {
  return versionsIn(image.byReference, versionKey(name));
}

/** Adds a version to every index, and replaces the one that had its subject and number. */
export function withVersion(before: RegistryImage, version: StoredVersion): RegistryImage {
  const image = withoutVersion(before, version);
  const indexes = indexesWith(image, version);
  const bytes = bytesOf(version);
  const { lastVersion = 0, versionBytes = 0 } = image.summaries.get(version.subject) ?? {};
  const summaries = image.summaries.set(version.subject, {
    lastVersion: Math.max(lastVersion, version.version),
    versionBytes: versionBytes + bytes,
  });
  return { ...image, ...indexes, summaries, versionBytes: image.versionBytes + bytes };
}

/** Soft-deletes a version of the image. Its index keys and its size stay the same. */
export function withSoftDeleted(image: RegistryImage, version: StoredVersion): RegistryImage {
  return { ...image, ...indexesWith(image, { ...version, deleted: true }) };
}

export function withoutVersion(image: RegistryImage, name: SubjectVersion): RegistryImage {
  const version = findVersion(image, name);
  if (version === undefined) return image;
  const key = versionKey(version);
  const indexes = updateIndexes(image, version, (entries) => entries.delete(key));
  const { subject } = version;
  const bytes = bytesOf(version);
  const last = newestFirst(image, { subject, deleted: true }).find((each) => each !== version);
  const { versionBytes } = image.summaries.get(subject) as SubjectSummary;
  const summaries =
    last === undefined
      ? image.summaries.delete(subject)
      : image.summaries.set(subject, {
          lastVersion: last.version,
          versionBytes: versionBytes - bytes,
        });
  return { ...image, ...indexes, summaries, versionBytes: image.versionBytes - bytes };
}

function indexesWith(image: RegistryImage, version: StoredVersion): Indexes {
  // All indexes share this string, which is as long as the subject.
  const key = versionKey(version);
  return updateIndexes(image, version, (entries) => entries.set(key, version));
}

function updateIndexes(
  image: RegistryImage,
  version: StoredVersion,
  update: (entries: PersistentMap<string, StoredVersion>) => PersistentMap<string, StoredVersion>,
): Indexes {
  const names = Object.keys(indexKeys) as IndexName[];
  const updated = names.map((name) => {
    let index = image[name];
    for (const key of indexKeys[name](version)) {
      const entries = update(index.get(key) ?? PersistentMap.empty());
      index = entries.size === 0 ? index.delete(key) : index.set(key, entries);
    }
    return [name, index];
  });
  return Object.fromEntries(updated) as Indexes;
}

/** Returns what one subject adds to `imageBytes`. */
export function subjectBytes(image: RegistryImage, subject: string): number {
  const settings = [image.compatibility, image.mode].filter((each) => each.has(scopeKey(subject)));
  const optionBytes = optionBytesOf(image.compatibility.get(scopeKey(subject)));
  const settingBytes = optionBytes + settings.length * entryOverheadBytes;
  return (image.summaries.get(subject)?.versionBytes ?? 0) + settingBytes;
}

/** Returns the estimated memory of the image. */
export function imageBytes({
  versionBytes,
  optionBytes,
  compatibility,
  mode,
}: RegistryImage): number {
  return versionBytes + optionBytes + (compatibility.size + mode.size) * entryOverheadBytes;
}

/**
 * A string takes up to two bytes for each character. A version and each of its references are also
 * index entries, whose keys repeat their subjects.
 */
function bytesOf({ subject, schema, references, metadata }: SchemaVersion): number {
  const length = references.reduce(
    (sum, reference) => sum + reference.name.length + 2 * reference.subject.length,
    schema.length + 2 * subject.length,
  );
  return 2 * length + jsonBytesOf(metadata) + (1 + references.length) * entryOverheadBytes;
}

/** Returns the memory of a setting that `entryOverheadBytes` does not cover. */
export function optionBytesOf(config: ConfigValue | null | undefined): number {
  const { defaultMetadata, overrideMetadata, compatibilityGroup = "" } = config ?? {};
  return (
    jsonBytesOf(defaultMetadata) + jsonBytesOf(overrideMetadata) + 2 * compatibilityGroup.length
  );
}
