import type {
  CompatibilityLevel,
  CompatibilityResult,
  CompatibilitySetting,
  FoundSchema,
  Referrer,
  RegistryDescription,
  RegistryMode,
  SchemaMetadata,
  SchemaReference,
  SchemaType,
  SchemaVersion,
  SubjectOptionChanges,
  SubjectVersion,
} from "@sordini/model/schemas";
import type { Secret, TlsOptions } from "./security.ts";
import type { TopicDefinition } from "./topic.ts";

/** A schema registry with Confluent's REST API. */
export interface SchemaRegistryOptions {
  /** For example `https://registry:8081`. It may have a path. */
  readonly url: string;
  /**
   * Basic or bearer authentication. A function is called for each request. With a token, Confluent
   * Cloud also needs the ids of the registry (`lsrc-…`) and of the identity pool (`pool-…`).
   */
  readonly auth?:
    | { readonly username: string; readonly password: Secret }
    | {
        readonly token: Secret;
        readonly logicalCluster?: string | undefined;
        readonly identityPoolId?: string | undefined;
      }
    | undefined;
  /** The certificates for an `https` URL. The client's own `tls` applies only to brokers. */
  readonly tls?: TlsOptions | undefined;
}

/**
 * The cluster's schema registry. It uses the client's connections and credentials, and holds the
 * same data that the brokers serve through Confluent's REST API.
 *
 * A subject is a named list of versions. The schemas of a topic belong to the subjects
 * `<topic>-key` and `<topic>-value`, which require the same permissions as the topic.
 *
 * Every method retries through failovers for up to `requestTimeoutMs`, and rejects like an `Admin`
 * call. An unknown subject, version or schema rejects with `SUBJECT_NOT_FOUND`,
 * `SCHEMA_VERSION_NOT_FOUND` or `SCHEMA_NOT_FOUND`, and a change that the mode forbids with
 * `REGISTRY_OPERATION_NOT_PERMITTED`.
 *
 * @example const { id } = await client.schemaRegistry().register("orders-value", { schema });
 */
export interface SchemaRegistry {
  /**
   * Adds a version to a subject, or returns the version that already has this schema. Rejects with
   * `INVALID_SCHEMA`, `SCHEMA_TOO_LARGE` or `INCOMPATIBLE_SCHEMA`, and with `INVALID_SUBJECT` if a
   * new subject's name ends in `*` or has outer spaces.
   */
  register(subject: string, schema: NewSchema, options?: RegisterOptions): Promise<SchemaVersion>;
  /** Returns the subject's version that has this schema, or rejects with `SCHEMA_NOT_FOUND`. */
  lookUp(subject: string, schema: NewSchema, options?: LookUpOptions): Promise<SchemaVersion>;
  /**
   * Checks whether the registry would accept the key and value schemas of typed topics from a
   * producer, given the serdes' options and references. It registers nothing, and needs only
   * Describe on the subjects. Each topic of an array sees the schemas of those before it.
   *
   * @example const { isCompatible, warnings } = await registry.checkCompatibility(orders);
   */
  checkCompatibility(
    topics: TopicDefinition | readonly TopicDefinition[],
    options?: RegistryCallOptions,
  ): Promise<TopicCompatibility>;
  /** Checks a schema against the subject's compatibility level without registering it. */
  checkCompatibility(
    subject: string,
    schema: NewSchema,
    options?: CompatibilityOptions,
  ): Promise<CompatibilityResult>;

  /** Returns the schema with this id or guid, even if its versions are soft-deleted. */
  getSchema(
    id: number | { readonly guid: string },
    options?: GetSchemaOptions,
  ): Promise<FoundSchema>;
  /** Returns one version of a subject, by default the latest. */
  getVersion(
    subject: string,
    version?: number | "latest",
    options?: RegistryReadOptions,
  ): Promise<SchemaVersion>;
  /** Returns the sorted names of the subjects that the caller may describe. */
  listSubjects(options?: ListSubjectsOptions): Promise<readonly string[]>;
  /** Returns the version numbers of a subject, in ascending order. */
  listVersions(subject: string, options?: RegistryReadOptions): Promise<readonly number[]>;
  /** Returns the versions of all subjects that the caller may describe, by subject and version. */
  listSchemas(options?: ListSchemasOptions): Promise<readonly SchemaVersion[]>;
  /** Returns the versions that have the schema with this id. */
  listUses(id: number, options?: ListUsesOptions): Promise<readonly SubjectVersion[]>;
  /** Returns the versions that reference this one. */
  listReferrers(
    subject: string,
    version: number | "latest",
    options?: RegistryReadOptions,
  ): Promise<readonly Referrer[]>;

  /**
   * Deletes all versions of a subject, and returns their numbers. Rejects with
   * `SCHEMA_STILL_REFERENCED`, `SUBJECT_SOFT_DELETED` or, if permanent, `SUBJECT_NOT_SOFT_DELETED`.
   */
  deleteSubject(subject: string, options?: DeleteSchemaOptions): Promise<readonly number[]>;
  /**
   * Deletes one version, and returns its number. Rejects with `SCHEMA_STILL_REFERENCED`,
   * `SCHEMA_VERSION_SOFT_DELETED` or, if permanent, `SCHEMA_VERSION_NOT_SOFT_DELETED`.
   */
  deleteVersion(
    subject: string,
    version: number | "latest",
    options?: DeleteSchemaOptions,
  ): Promise<number>;

  /**
   * Returns a subject's compatibility level, or the global one. Can reject with
   * `SUBJECT_COMPATIBILITY_NOT_SET`.
   */
  getCompatibility(
    subject?: string | null,
    options?: RegistrySettingOptions,
  ): Promise<CompatibilityLevel>;
  /** Sets a subject's compatibility level, or the global level if `subject` is null. */
  setCompatibility(
    subject: string | null,
    level: CompatibilityLevel,
    options?: RegistryCallOptions,
  ): Promise<void>;
  /** Like `getCompatibility`, but also returns the options, such as `normalize`. */
  getConfig(
    subject?: string | null,
    options?: RegistrySettingOptions,
  ): Promise<CompatibilitySetting>;
  /** Changes the level and the options that `changes` names. Null removes a value. */
  updateConfig(
    subject: string | null,
    changes: SubjectOptionChanges & { readonly level?: CompatibilityLevel | null | undefined },
    options?: RegistryCallOptions,
  ): Promise<void>;
  /**
   * Removes a subject's level and options, or the global ones for null. Returns the level that
   * applied before the call's last attempt.
   */
  clearCompatibility(
    subject: string | null,
    options?: RegistryCallOptions,
  ): Promise<CompatibilityLevel>;

  /** Returns a subject's mode, or the global one. Can reject with `SUBJECT_MODE_NOT_SET`. */
  getMode(subject?: string | null, options?: RegistrySettingOptions): Promise<RegistryMode>;
  /** Sets a subject's mode, or the global mode if `subject` is null. */
  setMode(subject: string | null, mode: RegistryMode, options?: SetModeOptions): Promise<void>;
  /** Like `clearCompatibility`, for the mode. */
  clearMode(subject: string | null, options?: RegistryCallOptions): Promise<RegistryMode>;

  /** Reports whether the registry is read-only, such as when another one writes its topic. */
  describe(options?: RegistryCallOptions): Promise<RegistryDescription>;
  /** Allows changes again after another registry has written to `_schemas`. Stop that one first. */
  takeOver(options?: RegistryCallOptions): Promise<RegistryDescription>;
}

/** A schema to register, look up or check. */
export interface NewSchema {
  /** Default: "AVRO". */
  readonly schemaType?: SchemaType | undefined;
  /** The text of the schema, of at most 1 MiB. */
  readonly schema: string;
  /** The registered versions that the text refers to. Default: none. */
  readonly references?: readonly SchemaReference[] | undefined;
  /** Properties such as the owner. Default: the metadata of the subject's latest version. */
  readonly metadata?: SchemaMetadata | undefined;
}

/** The option that every call to the schema registry has. */
export interface RegistryCallOptions {
  /** Aborting it makes the call reject with `signal.reason`. A change may still take effect. */
  readonly signal?: AbortSignal | undefined;
}

/** Options for the calls that read versions. */
export interface RegistryReadOptions extends RegistryCallOptions {
  /** Whether to include soft-deleted versions. Default: false. */
  readonly deleted?: boolean | undefined;
}

/** Options for `getSchema`. */
export interface GetSchemaOptions extends RegistryCallOptions {
  /**
   * If this subject has the schema, the result has its `version`. In a registry with contexts, the
   * subject also selects the context of the id.
   */
  readonly subject?: string | undefined;
  /** @internal Whether the result has `maxId`. Default: false. */
  readonly fetchMaxId?: boolean | undefined;
}

/** Options for `listUses`. */
export interface ListUsesOptions extends RegistryReadOptions {
  /** The `context` of the schema, in a registry that has contexts. Default: the default context. */
  readonly context?: string | undefined;
}

/** Options for `register`. */
export interface RegisterOptions extends RegistryCallOptions {
  /** Whether to normalize the schema, so that equivalent spellings are equal. Default: false. */
  readonly normalize?: boolean | undefined;
  /** The schema's id. IMPORT mode requires it, and the other modes refuse it. */
  readonly id?: number | undefined;
  /** The version's number, for IMPORT mode. Default: the next one. */
  readonly version?: number | undefined;
  /**
   * Accepts every name of a subject that Confluent's registry does, as the REST API must.
   * @internal
   */
  readonly isAnyName?: boolean | undefined;
}

/** Options for `lookUp`. */
export interface LookUpOptions extends RegistryReadOptions {
  /** Whether to normalize the schema first. Default: false. */
  readonly normalize?: boolean | undefined;
}

/** The result of `checkCompatibility` for typed topics. */
export interface TopicCompatibility extends CompatibilityResult {
  /**
   * One for each new schema that is accepted, but that consumers with the subject's latest version
   * can fail to read, such as one with a new enum value. Deploy those consumers first.
   */
  readonly warnings: readonly string[];
}

/** Options for `checkCompatibility`. */
export interface CompatibilityOptions extends RegistryCallOptions {
  /** The version to compare with. Default: the versions that `register` would compare with. */
  readonly version?: number | "latest" | undefined;
  /** Whether to normalize the schema first. Default: false. */
  readonly normalize?: boolean | undefined;
}

/** Options for `listSubjects`. */
export interface ListSubjectsOptions extends RegistryReadOptions {
  /** Selects the subjects whose names start with this text. */
  readonly prefix?: string | undefined;
}

/** Options for `listSchemas`. */
export interface ListSchemasOptions extends ListSubjectsOptions {
  /** Whether to return only the latest version of each subject. Default: false. */
  readonly latestOnly?: boolean | undefined;
  /** The number of versions to skip. Default: 0. */
  readonly offset?: number | undefined;
  /** The most versions to return. Default: all, unless the response would be too large. */
  readonly limit?: number | undefined;
}

/** Options for `deleteSubject` and `deleteVersion`. */
export interface DeleteSchemaOptions extends RegistryCallOptions {
  /**
   * By default a deletion is soft, and consumers can still read the schema by its id. If this is
   * true, the call removes what an earlier call has soft-deleted.
   */
  readonly permanent?: boolean | undefined;
}

/** Options for `getCompatibility` and `getMode`. */
export interface RegistrySettingOptions extends RegistryCallOptions {
  /**
   * Whether a subject without a setting of its own has the global one. Otherwise the call rejects
   * with `SUBJECT_COMPATIBILITY_NOT_SET` or `SUBJECT_MODE_NOT_SET`. Default: false.
   */
  readonly defaultToGlobal?: boolean | undefined;
}

/** Options for `setMode`. */
export interface SetModeOptions extends RegistryCallOptions {
  /** Whether to enter IMPORT mode although schemas exist. Default: false. */
  readonly force?: boolean | undefined;
}
