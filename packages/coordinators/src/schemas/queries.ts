import { type Failure, failure, isFailure, quoted } from "@sordini/base";
import type {
  FoundSchema,
  IncludingDeleted,
  ListSchemasRequest,
  Referrer,
  RegistryRequest,
  Schema,
  SchemaVersion,
  SubjectFilter,
  SubjectRequest,
  SubjectVersion,
  VersionRequest,
} from "@sordini/model/schemas";
import { contentOf } from "./fingerprint.ts";
import {
  findVersion,
  latestVersionOf,
  referrersOf,
  type RegistryImage,
  type StoredVersion,
  versionsIn,
  versionsOf,
  versionsWith,
} from "./image.ts";
import { listedEntryLength, listedSchemasLengthMax } from "./limits.ts";
import { jsonLengthOf } from "./metadata.ts";
import { checkVersion } from "./validate.ts";
import { mayReadAny, type RegistryView } from "./visibility.ts";

// These are the reads of the registry. A read that takes a view omits what the caller may not see.

type SchemaInSubject = SubjectRequest & IncludingDeleted & { readonly schema: Schema };

/** Returns the subject's versions in ascending order, or SUBJECT_NOT_FOUND if there are none. */
export function getVersions(
  image: RegistryImage,
  request: SubjectRequest & IncludingDeleted,
): readonly StoredVersion[] | Failure {
  const versions = versionsOf(image, request);
  return versions.length > 0 ? versions : subjectNotFound(request);
}

function subjectNotFound({ subject }: SubjectRequest): Failure {
  return failure("SUBJECT_NOT_FOUND", `Subject ${quoted(subject)} not found`);
}

/** Returns one version, or an error that says whether the subject or the version is missing. */
export function getVersion(
  image: RegistryImage,
  request: VersionRequest & IncludingDeleted,
): StoredVersion | Failure {
  const { subject, version, deleted = false } = request;
  if (version !== "latest") {
    const found = checkVersion(version) ?? findVersion(image, { subject, version });
    if (found !== undefined && (isFailure(found) || deleted || !found.deleted)) return found;
  }
  const latest = latestVersionOf(image, request);
  if (latest === undefined) return subjectNotFound(request);
  if (version === "latest") return latest;
  const message = `Version ${version} of subject ${quoted(subject)} not found`;
  return failure("SCHEMA_VERSION_NOT_FOUND", message);
}

/** Returns the subject's latest version that has exactly this schema. */
export function findSchema(
  image: RegistryImage,
  request: SchemaInSubject,
): StoredVersion | undefined {
  return versionsWith(image, request).at(-1);
}

/** Like `findSchema`, but returns SUBJECT_NOT_FOUND or SCHEMA_NOT_FOUND if there is none. */
export function lookUpSchema(
  image: RegistryImage,
  request: SchemaInSubject,
): StoredVersion | Failure {
  if (latestVersionOf(image, request) === undefined) return subjectNotFound(request);
  const message = `Schema not found in subject ${quoted(request.subject)}`;
  return findSchema(image, request) ?? failure("SCHEMA_NOT_FOUND", message);
}

/**
 * Returns a schema by its id or guid. If another registry has given the id to a second schema, the
 * one with the earlier record wins.
 */
export function getSchema(
  view: RegistryView,
  request: RegistryRequest<"getSchema">,
): FoundSchema | Failure {
  const { byId, byGuid } = view.image;
  const uses =
    "id" in request ? versionsIn(byId, request.id) : versionsIn(byGuid, request.guid.toLowerCase());
  const [first] = uses;
  const equal = uses.filter(({ fingerprint }) => fingerprint === first?.fingerprint);
  if (first === undefined || !mayReadAny(view, equal)) {
    const name = "id" in request ? request.id : quoted(request.guid);
    return failure("SCHEMA_NOT_FOUND", `Schema ${name} not found`);
  }
  const inSubject = equal.filter(({ subject }) => subject === request.subject);
  const use = inSubject.sort((a, b) => a.version - b.version).at(-1);
  return {
    id: first.id,
    guid: first.guid,
    ...contentOf(first),
    ...(use !== undefined && view.mayDescribe(use.subject) && { version: use.version }),
    ...(request.fetchMaxId === true && { maxId: view.image.maxId }),
  };
}

export function listSubjects(view: RegistryView, filter: SubjectFilter): string[] | Failure {
  const subjects = findSubjects(view, filter);
  return checkListedSubjects(subjects) ?? subjects;
}

function findSubjects(view: RegistryView, filter: SubjectFilter): string[] {
  const { prefix = "", deleted = false } = filter;
  const subjects: string[] = [];
  for (const [subject, versions] of view.image.bySubject) {
    if (!subject.startsWith(prefix) || !view.mayDescribe(subject)) continue;
    if (deleted || versions.values().some((each) => !each.deleted)) subjects.push(subject);
  }
  return subjects.sort();
}

export function listSchemas(
  view: RegistryView,
  request: ListSchemasRequest,
): SchemaVersion[] | Failure {
  const { deleted, latestOnly = false, offset = 0, limit = Number.POSITIVE_INFINITY } = request;
  if (offset < 0 || limit < 0) {
    return failure("INVALID_REQUEST", "The offset and the limit of a list must not be negative");
  }
  const page = findSubjects(view, request)
    .flatMap((subject) =>
      latestOnly
        ? (latestVersionOf(view.image, { subject, deleted }) ?? [])
        : versionsOf(view.image, { subject, deleted }),
    )
    .slice(offset, offset + limit);
  const length = page.reduce((sum, version) => sum + listedLengthOf(version), 0);
  if (length <= listedSchemasLengthMax) return page.map(toSchemaVersion);
  return failure(
    "INVALID_REQUEST",
    `These ${page.length} schemas have ${length} characters, but a response may have only ` +
      `${listedSchemasLengthMax}. List them in pages, with an offset and a limit.`,
  );
}

/** Estimates the length of a version in a response. Its names can be far longer than its schema. */
function listedLengthOf({ subject, schema, references, metadata }: SchemaVersion): number {
  return references.reduce(
    (sum, reference) => sum + listedEntryLength + reference.name.length + reference.subject.length,
    listedEntryLength + subject.length + schema.length + jsonLengthOf(metadata),
  );
}

export function listUses(
  view: RegistryView,
  { id, deleted = false }: RegistryRequest<"listSchemaUses">,
): SubjectVersion[] | Failure {
  const schema = getSchema(view, { id });
  if (isFailure(schema)) return schema;
  const uses = versionsIn(view.image.byId, id)
    .filter((use) => (deleted || !use.deleted) && view.mayDescribe(use.subject))
    .map(({ subject, version }) => ({ subject, version }));
  return checkListedSubjects(uses.map(({ subject }) => subject)) ?? uses;
}

export function listReferrers(
  view: RegistryView,
  request: VersionRequest & IncludingDeleted,
): Referrer[] | Failure {
  const referenced = getVersion(view.image, { ...request, deleted: request.version !== "latest" });
  if (isFailure(referenced)) return referenced;
  const referrers = referrersOf(view.image, referenced)
    .filter(
      ({ subject, deleted }) => (request.deleted === true || !deleted) && view.mayDescribe(subject),
    )
    .map(({ subject, version, id }) => ({ subject, version, id }));
  return checkListedSubjects(referrers.map(({ subject }) => subject)) ?? referrers;
}

/** Returns an error if the names are too long for one response. */
function checkListedSubjects(subjects: readonly string[]): Failure | null {
  const length = subjects.reduce((sum, subject) => sum + subject.length, 0);
  if (length <= listedSchemasLengthMax) return null;
  return failure(
    "INVALID_REQUEST",
    `The names of these ${subjects.length} subjects have ${length} characters, but a response ` +
      `may have only ${listedSchemasLengthMax}. List the subjects by prefix, or delete some.`,
  );
}

/** Removes the fields that are internal to the image. */
export function toSchemaVersion(stored: SchemaVersion): SchemaVersion {
  const { subject, version, id, guid, deleted } = stored;
  return { subject, version, id, guid, ...contentOf(stored), deleted };
}
