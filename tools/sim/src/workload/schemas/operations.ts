import type { CompatibilityLevel, SubjectVersion } from "@sordini/model/schemas";
import type { ErrorCode, SchemaRegistry } from "@sordini/client";
import {
  type Content,
  findConflict,
  findVersion,
  levelOf,
  liveVersionsOf,
  type ModelVersion,
  nameOf,
  type RegistryState,
  textOf,
  versionsOf,
} from "../../checkers/schemas/registry-state.ts";

type Condition = (state: RegistryState) => boolean;

/** A call of the SDK, with the states of the registry that each of its outcomes implies. */
export interface Operation<Result = unknown> {
  /** The name under which the summary counts a success. */
  readonly name: string;
  readonly input: unknown;
  call(registry: SchemaRegistry): Promise<Result>;
  returnsIn(state: RegistryState, result: Result): boolean;
  /** Any other error must be retriable. */
  readonly failsIn: Partial<Record<ErrorCode, Condition>>;
}

const whileReadOnly = {
  REGISTRY_OPERATION_NOT_PERMITTED: ({ hasOtherWriter }: RegistryState) => hasOtherWriter,
};

export function register(subject: string, content: Content): Operation<ModelVersion> {
  return {
    name: "schemas registered",
    input: { subject, ...content },
    call: (registry) => registry.register(subject, content),
    returnsIn: (state, result) => isSame(findLive(state, subject, content), result),
    failsIn: {
      ...whileReadOnly,
      INCOMPATIBLE_SCHEMA: (state) => findConflict(state, { subject, ...content }) !== undefined,
      INVALID_SCHEMA: (state) =>
        content.references.some((reference) => findVersion(state, reference)?.deleted !== false),
    },
  };
}

export function lookUp(subject: string, content: Content): Operation<ModelVersion> {
  return {
    name: "schemas looked up",
    input: { subject, ...content },
    call: (registry) => registry.lookUp(subject, content),
    returnsIn: (state, result) => isSame(findLive(state, subject, content), result),
    failsIn: {
      SUBJECT_NOT_FOUND: (state) => liveVersionsOf(state, subject).length === 0,
      SCHEMA_NOT_FOUND: (state) => findLive(state, subject, content) === undefined,
      INVALID_SCHEMA: (state) => content.references.some((it) => !findVersion(state, it)),
    },
  };
}

export function getSchema(id: number): Operation<Content> {
  return {
    name: "schemas read by id",
    input: id,
    call: (registry) => registry.getSchema(id),
    returnsIn: ({ versions }, result) =>
      versions.some((each) => each.id === id && textOf(each) === textOf(result)),
    failsIn: { SCHEMA_NOT_FOUND: ({ versions }) => versions.every((each) => each.id !== id) },
  };
}

export const listSchemas: Operation<readonly ModelVersion[]> = {
  name: "schemas listed",
  input: null,
  call: (registry) => registry.listSchemas({ deleted: true }),
  returnsIn: (state, listed) =>
    listed.length === state.versions.length &&
    listed.every((each) => isSame(findVersion(state, each), each)),
  failsIn: {},
};

export function setLevel(subject: string | null, level: CompatibilityLevel): Operation<void> {
  return {
    name: "compatibility levels set",
    input: { subject, level },
    call: (registry) => registry.setCompatibility(subject, level),
    returnsIn: ({ levels }) => levels.get(subject) === level,
    failsIn: whileReadOnly,
  };
}

export function getLevel(subject: string): Operation<CompatibilityLevel> {
  return {
    name: "compatibility levels read",
    input: subject,
    call: (registry) => registry.getCompatibility(subject, { defaultToGlobal: true }),
    returnsIn: (state, level) => levelOf(state, subject) === level,
    failsIn: {},
  };
}

export function deleteVersion(target: SubjectVersion, permanent: boolean): Operation<number> {
  const isDeleted = (state: RegistryState) => findVersion(state, target)?.deleted;
  return {
    name: permanent ? "schema versions deleted permanently" : "schema versions soft-deleted",
    input: nameOf(target),
    call: (registry) => registry.deleteVersion(target.subject, target.version, { permanent }),
    returnsIn: (state) => (permanent ? isDeleted(state) === undefined : isDeleted(state) !== false),
    failsIn: {
      ...deletionErrors(target.subject),
      SCHEMA_VERSION_NOT_FOUND: (state) => isDeleted(state) === undefined,
      SCHEMA_VERSION_SOFT_DELETED: (state) => isDeleted(state) === true,
      SCHEMA_VERSION_NOT_SOFT_DELETED: (state) => isDeleted(state) === false,
    },
  };
}

export function deleteSubject(subject: string, permanent: boolean): Operation {
  const isLive = (state: RegistryState) => liveVersionsOf(state, subject).length > 0;
  return {
    name: permanent ? "subjects deleted permanently" : "subjects soft-deleted",
    input: subject,
    call: (registry) => registry.deleteSubject(subject, { permanent }),
    returnsIn: (state) => (permanent ? versionsOf(state, subject).length === 0 : !isLive(state)),
    failsIn: {
      ...deletionErrors(subject),
      SUBJECT_SOFT_DELETED: (state) => !isLive(state),
      SUBJECT_NOT_SOFT_DELETED: isLive,
    },
  };
}

export const takeOver: Operation = {
  name: "registry takeovers",
  input: null,
  call: (registry) => registry.takeOver(),
  returnsIn: ({ hasOtherWriter }) => !hasOtherWriter,
  failsIn: {},
};

function deletionErrors(subject: string): Operation["failsIn"] {
  return {
    ...whileReadOnly,
    SUBJECT_NOT_FOUND: (state) => versionsOf(state, subject).length === 0,
    SCHEMA_STILL_REFERENCED: ({ versions }) =>
      versions.some(({ references }) => references.some((each) => each.subject === subject)),
  };
}

function findLive(state: RegistryState, subject: string, content: Content) {
  return liveVersionsOf(state, subject).find((each) => textOf(each) === textOf(content));
}

function isSame(stored: ModelVersion | undefined, returned: ModelVersion): boolean {
  const describe = (it: ModelVersion) => [nameOf(it), it.id, it.deleted, textOf(it)].join();
  return stored !== undefined && describe(stored) === describe(returned);
}
