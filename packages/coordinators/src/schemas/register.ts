import { type Failure, failure, isFailure, quoted } from "@sordini/base";
import type { RegisteredSchema, Schema, SchemaVersion } from "@sordini/model/schemas";
import { basisChanged, type Change, type RegisterCommand } from "./commands.ts";
import { basisOf } from "./compatibility.ts";
import { fingerprintOf, isSameSchema } from "./fingerprint.ts";
import {
  findVersion,
  latestVersionOf,
  type RegistryImage,
  versionsIn,
  versionsWith,
} from "./image.ts";
import { int32Max, versionsPerSubjectMax } from "./limits.ts";
import { toSchemaVersion } from "./queries.ts";
import type { RegistryRecord } from "./records.ts";
import { checkNewReferences } from "./references.ts";
import { checkNotReadOnly, modeOf, notPermitted } from "./settings.ts";
import { checkSchema, checkSubject, checkVersion, isPositiveInt32 } from "./validate.ts";

type Identity = Pick<RegisteredSchema, "id" | "guid">;

/** Adds a version. If the subject already has the schema, nothing changes, whatever the mode. */
export function register(
  image: RegistryImage,
  command: RegisterCommand,
): Change<SchemaVersion> | Failure {
  const { subject, schema } = command;
  const existing = versionsWith(image, { subject, schema }).findLast(
    (each) =>
      each.id === (command.id ?? each.id) && each.version === (command.version ?? each.version),
  );
  if (existing !== undefined) return { records: [], reply: toSchemaVersion(existing) };
  const refused =
    checkSubject(subject) ??
    checkSchema(schema) ??
    checkMode(image, command) ??
    checkNewReferences(image, schema);
  if (refused !== null) return refused;
  if (basisOf(image, command) !== command.basis) return basisChanged;
  const identity = chooseId(image, command);
  if (isFailure(identity)) return identity;
  const version = chooseVersion(image, command);
  if (typeof version !== "number") return version;
  const value = { ...schema, ...identity, deleted: false };
  const records: RegistryRecord[] = [{ kind: "schema", subject, version, value }];
  if (identity.id > image.maxId) records.push({ kind: "maxId", value: identity.id });
  return { records, reply: toSchemaVersion({ ...value, subject, version }) };
}

function checkMode(image: RegistryImage, { subject, id }: RegisterCommand): Failure | null {
  const isImporting = modeOf(image, subject) === "IMPORT";
  if (isImporting && id === undefined) {
    return notPermitted(`Subject ${quoted(subject)} is in IMPORT mode, so a schema needs an id`);
  }
  if (!isImporting && id !== undefined) {
    return notPermitted(`Subject ${quoted(subject)} must be in IMPORT mode to accept an id`);
  }
  return checkNotReadOnly(image, subject);
}

function chooseId(image: RegistryImage, { schema, id }: RegisterCommand): Identity | Failure {
  const guid = fingerprintOf(schema);
  const known = versionsIn(image.byFingerprint, guid).filter((use) => isSameSchema(use, schema));
  const same = known.findLast((use) => use.id === (id ?? use.id));
  if (same !== undefined && resolvesTo(image, same.id, schema)) {
    return { id: same.id, guid: same.guid };
  }
  if (id === undefined) {
    if (image.maxId < int32Max) return { id: image.maxId + 1, guid };
    return notPermitted(`No schema ids are left, because the id ${int32Max} has been used`);
  }
  if (!isPositiveInt32(id)) {
    return notPermitted(`Invalid id ${String(id)}: an id is an integer from 1 to ${int32Max}`);
  }
  if (same === undefined && known[0] !== undefined) {
    const message = `Cannot import the schema with id ${id}: it already has id ${known[0].id}`;
    return failure("SCHEMA_ID_MISMATCH", message);
  }
  if (versionsIn(image.byId, id).length === 0) return { id, guid };
  return notPermitted(`Cannot import the schema with id ${id}: another schema has that id`);
}

/** An id may belong to two schemas if another registry has written at the same time as this one. */
function resolvesTo(image: RegistryImage, id: number, schema: Schema): boolean {
  const [first] = versionsIn(image.byId, id);
  return first !== undefined && isSameSchema(first, schema);
}

function chooseVersion(image: RegistryImage, command: RegisterCommand): number | Failure {
  const { subject, id } = command;
  if ((image.bySubject.get(subject)?.size ?? 0) >= versionsPerSubjectMax) {
    return notPermitted(
      `Subject ${quoted(subject)} has reached the limit of ${versionsPerSubjectMax} versions. ` +
        "Delete some of them permanently.",
    );
  }
  const next = (latestVersionOf(image, { subject, deleted: true })?.version ?? 0) + 1;
  const { version = next } = command;
  const invalid = checkVersion(version);
  if (invalid !== null) return invalid;
  if (id === undefined && version !== next) {
    const message = `The next version of subject ${quoted(subject)} is ${next}, not ${version}`;
    return failure("INVALID_SCHEMA", message);
  }
  // An import may resurrect a soft-deleted version, but only with the same id.
  const replaced = findVersion(image, { subject, version });
  if (replaced === undefined || replaced.id === id) return version;
  return notPermitted(`Version ${version} of subject ${quoted(subject)} has another schema`);
}
