import { type Failure, failure, isFailure } from "@sordini/base";
import type {
  IncludingDeleted,
  ParsedSchema,
  RegisterRequest,
  Schema,
  SchemaChecker,
  SchemaReference,
  SchemaRequest,
} from "@sordini/base/schemas";
import {
  type Comparison,
  findSchema,
  findVersion,
  fingerprintOf,
  mayReadAny,
  type RegistryImage,
  resolveSchema,
  similarVersions,
  type StoredVersion,
  versionsOf,
} from "@sordini/coordinators/schemas";
import { incompatibilitiesReportedMax } from "../limits.ts";
import type { RegistryCall } from "./api.ts";

export interface SchemaChecksOptions {
  readonly image: RegistryImage;
  readonly call: RegistryCall;
  readonly checker: SchemaChecker;
  /** The fingerprints of versions after normalization, which all requests share. */
  readonly normalizedFingerprints: WeakMap<StoredVersion, string>;
}

/** Only a registration in IMPORT mode has an id. */
type CheckedRequest = SchemaRequest & IncludingDeleted & Pick<RegisterRequest, "id">;

/** The asynchronous checks of one request, against one committed image. */
export class SchemaChecks {
  readonly #options: SchemaChecksOptions;

  constructor(options: SchemaChecksOptions) {
    this.#options = options;
  }

  get image(): RegistryImage {
    return this.#options.image;
  }

  /** Validates the request's schema, and returns it as the subject stores it or would store it. */
  async storedFormOf(request: CheckedRequest): Promise<Schema | Failure> {
    const { schemaType, schema: text } = request.schema;
    const references = this.#authorizeReferences(request.schema.references);
    if (isFailure(references)) return references;
    const withText = (schema: string): Schema => ({ schemaType, schema, references });
    const isStored = (schema: Schema) =>
      findSchema(this.image, { ...request, schema }) !== undefined;
    // Every producer registers or looks up its schema when it starts, usually with the same text.
    if (request.normalize !== true && isStored(withText(text))) return withText(text);
    const parsed = await this.#parse(withText(text));
    if (isFailure(parsed)) return parsed;
    const normalized = withText(parsed.normalized);
    const schema = request.normalize === true ? normalized : withText(parsed.canonical);
    if (isStored(schema)) return schema;
    const equivalent = await this.#findEquivalentVersion({ ...request, schema: normalized });
    if (equivalent === null) return schema;
    return isFailure(equivalent) ? equivalent : withText(equivalent.schema);
  }

  /** Stops at the first comparison that fails, and returns its reasons. Empty means compatible. */
  async findIncompatibilities(
    schema: Schema,
    comparisons: readonly Comparison[],
  ): Promise<string[] | Failure> {
    const candidate = resolveSchema(this.image, schema);
    if (isFailure(candidate)) return candidate;
    for (const { version, direction } of comparisons) {
      const existing = resolveSchema(this.image, version);
      if (isFailure(existing)) return cannotCompare(version, existing);
      const isBackward = direction === "backward";
      const [reader, writer] = isBackward ? [candidate, existing] : [existing, candidate];
      const found = await this.#options.checker.compare({ reader, writer });
      if (isFailure(found)) return cannotCompare(version, found);
      if (found.length === 0) continue;
      const problem = isBackward
        ? `The new schema cannot read data of version ${version.version}`
        : `Version ${version.version} cannot read data of the new schema`;
      const reported = found.slice(0, incompatibilitiesReportedMax);
      return reported.map(({ message }) => `${problem}: ${message}`);
    }
    return [];
  }

  /** The caller must be able to read what it references, because a reference grants access. */
  #authorizeReferences(references: readonly SchemaReference[]): SchemaReference[] | Failure {
    // One check may visit thousands of versions, and hundreds of references may need the same one.
    const checked = new Map<string, number | Failure>();
    const authorized: SchemaReference[] = [];
    for (const reference of references) {
      const { name, subject } = reference;
      const key = `${reference.version} ${subject}`;
      const version = checked.get(key) ?? this.#authorizedVersionOf(reference);
      if (typeof version !== "number") return version;
      checked.set(key, version);
      authorized.push({ name, subject, version });
    }
    return authorized;
  }

  /** Also replaces the version -1, which Confluent's clients use for the latest one. */
  #authorizedVersionOf({ subject, version }: SchemaReference): number | Failure {
    const { image, call } = this.#options;
    if (version === -1) {
      return (
        call.checkDescribe(subject) ?? versionsOf(image, { subject }).at(-1)?.version ?? version
      );
    }
    const found = findVersion(image, { subject, version });
    const view = { image, mayDescribe: call.mayDescribe };
    const isReadable = found !== undefined && mayReadAny(view, [found]);
    return isReadable ? version : (call.checkDescribe(subject) ?? version);
  }

  /**
   * Finds the subject's latest version whose normalized text is that of the request. Clients and
   * other registries reformat schemas: Java's serializer, for example, reorders Avro's attributes.
   */
  async #findEquivalentVersion(request: CheckedRequest): Promise<StoredVersion | Failure | null> {
    const { normalizedFingerprints: fingerprints } = this.#options;
    const wanted = fingerprintOf(request.schema);
    for (const version of similarVersions(this.image, request)) {
      // The registry that is being imported may have given different ids to equivalent texts.
      if (request.id !== undefined && request.id !== version.id) continue;
      if (!fingerprints.has(version)) {
        const parsed = await this.#parse(version);
        if (isFailure(parsed) && parsed.error !== "INVALID_SCHEMA") return parsed;
        const schema = isFailure(parsed) ? version.schema : parsed.normalized;
        fingerprints.set(version, fingerprintOf({ ...version, schema }));
      }
      if (fingerprints.get(version) === wanted) return version;
    }
    return null;
  }

  async #parse(schema: Schema): Promise<ParsedSchema | Failure> {
    const resolved = resolveSchema(this.image, schema);
    return isFailure(resolved) ? resolved : this.#options.checker.parse(resolved);
  }
}

function cannotCompare({ version }: StoredVersion, { error, message }: Failure): Failure {
  return failure(error, `Cannot compare the schema with version ${version}: ${message}`);
}
