import type { NodeId } from "@sordini/base";
import type { SubjectOptionChanges, SubjectOptions } from "./config.ts";
import type {
  CompatibilityLevel,
  RegisteredSchema,
  RegistryMode,
  Schema,
  SchemaVersion,
  SubjectVersion,
} from "./schema.ts";

/**
 * The request and the response of each operation of the schema registry. `BrokerApi` has a method
 * for each (docs/design/requests.md#registry).
 *
 * A client calls `findSchemaRegistry` on any broker, and sends all other requests to the broker
 * that it names. After NOT_COORDINATOR or COORDINATOR_NOT_AVAILABLE it finds the registry again.
 * Every request is safe to retry, but a repeated deletion reports that its target is deleted.
 */
export interface RegistryOperations {
  /** Names the leader of `_schemas`, or the broker itself while that topic does not exist. */
  findSchemaRegistry: Exchange<NoFields, { readonly nodeId: NodeId }>;
  /** Reports whether the registry is read-only, and why. */
  describeSchemaRegistry: Exchange<NoFields, RegistryDescription>;
  /** Allows writes again after another registry has written to `_schemas`. */
  takeOverSchemaRegistry: Exchange<NoFields, RegistryDescription>;

  /** Adds a version to a subject, or returns the version that already has this schema. */
  registerSchema: Exchange<RegisterRequest, SchemaVersion>;
  /** Returns the subject's version that has this schema. */
  lookUpSchema: Exchange<SchemaRequest & IncludingDeleted, SchemaVersion>;
  /** Checks a schema against a subject without registering it. */
  checkSchemaCompatibility: Exchange<CompatibilityRequest, CompatibilityResult>;

  /** Returns the schema with an id or a guid. */
  getSchema: Exchange<
    ({ readonly id: number } | { readonly guid: string }) & SchemaDetails,
    FoundSchema
  >;
  /** Returns one version of a subject. */
  getSchemaVersion: Exchange<VersionRequest & IncludingDeleted, SchemaVersion>;
  /** Lists the subjects. The names are sorted. */
  listSubjects: Exchange<SubjectFilter, readonly string[]>;
  /** Lists the version numbers of a subject. */
  listSchemaVersions: Exchange<SubjectRequest & IncludingDeleted, readonly number[]>;
  /**
   * Lists the versions of all matching subjects. The versions are sorted by subject and version.
   */
  listSchemas: Exchange<ListSchemasRequest, readonly SchemaVersion[]>;
  /** Lists the versions that have the schema with this id. */
  listSchemaUses: Exchange<UsesRequest, readonly SubjectVersion[]>;
  /** Lists the versions that reference this one. */
  listSchemaReferrers: Exchange<VersionRequest & IncludingDeleted, readonly Referrer[]>;

  /** Deletes all versions of a subject. Responds with the numbers of the deleted versions. */
  deleteSubject: Exchange<SubjectRequest & Deletion, readonly number[]>;
  /**
   * Deletes one version. The version cannot be "latest", because a retry would then delete a second
   * version.
   */
  deleteSchemaVersion: Exchange<SubjectVersion & Deletion, { readonly version: number }>;

  /** Returns the compatibility level of a subject or of the registry. */
  getCompatibility: Exchange<SettingRequest, CompatibilitySetting>;
  /** Sets the compatibility level of a subject or of the registry. */
  setCompatibility: Exchange<Scope & CompatibilityChange, CompatibilitySetting>;
  /** Removes a compatibility level. Responds with the level that applied before. */
  clearCompatibility: Exchange<Scope, CompatibilitySetting>;
  /** Returns the mode of a subject or of the registry. */
  getRegistryMode: Exchange<SettingRequest, ModeSetting>;
  /** Sets the mode of a subject or of the registry. */
  setRegistryMode: Exchange<SetModeRequest, ModeSetting>;
  /** Removes a mode. Responds with the mode that applied before. */
  clearRegistryMode: Exchange<Scope, ModeSetting>;
}

export type RegistryOperationName = keyof RegistryOperations;
/** The operations that only the leader of `_schemas` serves. */
export type RegistryLeaderOperation = Exclude<RegistryOperationName, "findSchemaRegistry">;
export type RegistryRequest<Name extends RegistryOperationName> =
  RegistryOperations[Name]["request"];
export type RegistryResponse<Name extends RegistryOperationName> =
  RegistryOperations[Name]["response"];

export interface Exchange<Request, Response> {
  readonly request: Request;
  readonly response: Response;
}

export type NoFields = Readonly<Record<string, never>>;

export interface RegistryDescription {
  /** True if another registry has written to `_schemas` since the last takeover. */
  readonly hasOtherWriter: boolean;
  /** Says why the registry refuses all changes and what to do, or is null if it accepts them. */
  readonly readOnlyReason: string | null;
}

export interface SchemaDetails {
  readonly subject?: string | undefined;
  readonly fetchMaxId?: boolean | undefined;
}

/** A schema, with the details that the request has asked for. */
export interface FoundSchema extends RegisteredSchema {
  /** The version of the requested subject that has this schema, if there is one. */
  readonly version?: number;
  /** @internal The highest id that the registry has assigned. */
  readonly maxId?: number;
  /**
   * @internal What the id means in each context of another vendor's registry, if several have it
   * and none has it in the requested subject. The result itself is the first of them.
   */
  readonly candidates?: readonly CandidateSchema[];
}

/** @internal */
export interface CandidateSchema extends RegisteredSchema {
  /** The subjects that have the schema, without the prefix of their context. */
  readonly subjects: readonly string[];
}

export interface SubjectRequest {
  readonly subject: string;
}

export interface IncludingDeleted {
  /** If true, the request also finds versions that are soft-deleted. */
  readonly deleted?: boolean | undefined;
}

export interface SchemaRequest extends SubjectRequest {
  readonly schema: Schema;
  /** If true, the schema is normalized first, so that equivalent spellings are equal. */
  readonly normalize?: boolean | undefined;
}

export interface RegisterRequest extends SchemaRequest {
  /** Required in IMPORT mode, and refused in any other. */
  readonly id?: number | undefined;
  /** The default is the next version. Only IMPORT mode accepts another one. */
  readonly version?: number | undefined;
}

export interface CompatibilityRequest extends SchemaRequest {
  /** The version to compare with. Without it, the check is the one that a registration makes. */
  readonly version?: number | "latest" | undefined;
}

export interface CompatibilityResult {
  readonly isCompatible: boolean;
  /** One sentence for each incompatibility. */
  readonly messages: readonly string[];
}

export interface VersionRequest extends SubjectRequest {
  readonly version: number | "latest";
}

export interface SubjectFilter extends IncludingDeleted {
  readonly prefix?: string | undefined;
}

export interface ListSchemasRequest extends SubjectFilter {
  readonly latestOnly?: boolean | undefined;
  /** The number of versions to skip. */
  readonly offset?: number | undefined;
  /** The maximum number of versions. A response that would be too large is refused. */
  readonly limit?: number | undefined;
}

export interface UsesRequest extends IncludingDeleted {
  readonly id: number;
  /** The context of the id. Only another vendor's registry has contexts. */
  readonly context?: string | undefined;
}

export interface Referrer extends SubjectVersion {
  readonly id: number;
}

export interface Deletion {
  /** If true, permanently removes what an earlier request has soft-deleted. */
  readonly permanent?: boolean | undefined;
}

export interface Scope {
  /** Null selects the global setting. */
  readonly subject: string | null;
}

export interface SettingRequest extends Scope {
  /** If true, a subject without a setting of its own has the global one instead of an error. */
  readonly defaultToGlobal?: boolean | undefined;
}

/** The compatibility level and the options that apply to a subject. */
export interface CompatibilitySetting extends SubjectOptions {
  readonly level: CompatibilityLevel;
}

export interface CompatibilityChange {
  /** Without a level, only the options change. Null removes the level. */
  readonly level?: CompatibilityLevel | null | undefined;
  readonly options?: SubjectOptionChanges | undefined;
}

export interface ModeSetting {
  readonly mode: RegistryMode;
}

export interface SetModeRequest extends Scope, ModeSetting {
  /** If true, IMPORT mode may be set although the subject or the registry has schemas. */
  readonly force?: boolean | undefined;
}
