import { type Failure, failure, isFailure } from "@sordini/base";
import type {
  IncludingDeleted,
  ParsedSchema,
  ParseOptions,
  RegisterRequest,
  Schema,
  SchemaChecker,
  SchemaReference,
  SchemaRequest,
  Strictness,
} from "@sordini/model/schemas";
import {
  type Comparison,
  configOf,
  contentOf,
  findVersion,
  fingerprintOf,
  latestVersionOf,
  matchesMetadata,
  mayReadAny,
  mergeMetadata,
  nextMetadata,
  referenceMatcher,
  type RegistryImage,
  resolveSchema,
  type StoredVersion,
  unsortedVersionsOf,
  withNextVersion,
} from "@sordini/coordinators/schemas";
import { incompatibilitiesReportedMax } from "../limits.ts";
import type { RegistryCall } from "./api.ts";

export interface SchemaChecksOptions {
  readonly image: RegistryImage;
  readonly call: RegistryCall;
  readonly checker: SchemaChecker;
  /** `sordini.schema.registry.strict`. */
  readonly isStrict: boolean;
  /** The fingerprints of versions after normalization, which all requests share. */
  readonly normalizedFingerprints: WeakMap<StoredVersion, readonly string[]>;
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

  /**
   * Returns the request's schema as the subject stores it or would store it. Only a schema that is
   * about to be added is validated, so a producer of a stored one never stops working.
   */
  async storedFormOf(request: CheckedRequest, purpose: "add" | "find"): Promise<Schema | Failure> {
    const { image } = this;
    const { subject, id, normalize: isNormalizedByClient = false } = request;
    const config = configOf(image, subject);
    const isNormalized = isNormalizedByClient || config.normalize === true;
    const authorized = this.#authorizeReferences(request.schema.references);
    if (isFailure(authorized)) return authorized;
    const given = { ...request.schema, references: isNormalized ? sorted(authorized) : authorized };
    const own = mergeMetadata(given.metadata);
    // Empty metadata replaces that of the latest version, whereas absent metadata inherits it.
    const inherited = id === undefined ? nextMetadata(image, subject, given.metadata) : own;
    const search = versionSearch(image, request, [own, inherited]);
    const hasSameReferences = referenceMatcher(authorized);
    const findText = (text: string) =>
      search.newest((each) => each.schema === text && hasSameReferences(each));
    // Every producer registers or looks up its schema when it starts, usually with the same text.
    const unchanged = isNormalizedByClient ? undefined : findText(given.schema);
    if (unchanged !== undefined) return contentOf(unchanged);

    const isLenient = purpose === "find" || id !== undefined || config.validateNewSchemas === false;
    const parse = (strictness: Strictness) =>
      this.#parse(given, { strictness, isNormalizedByClient });
    const validated = await parse(this.#strictness(isLenient));
    const mayBeStored =
      isFailure(validated) && !isLenient && search.newest(() => true) !== undefined;
    const parsed = mayBeStored ? await parse("lenient") : validated;
    if (isFailure(parsed)) return parsed;
    const schema = isNormalized ? parsed.normalized : parsed.canonical;
    // To a client that normalizes, the position of a map among nested messages means nothing.
    const wanted = (isNormalizedByClient && parsed.reordered) || parsed.normalized;
    const stored =
      findText(schema) ?? (await this.#findEquivalent({ ...given, schema: wanted }, search));
    if (stored !== null) return isFailure(stored) ? stored : contentOf(stored);
    if (isFailure(validated)) return validated;
    const metadata = id === undefined ? withNextVersion(image, subject, inherited) : own;
    return contentOf({ ...given, schema, metadata });
  }

  /** Stops at the first comparison that fails, and returns its reasons. Empty means compatible. */
  async findIncompatibilities(
    { subject, schema }: SchemaRequest,
    comparisons: readonly Comparison[],
  ): Promise<string[] | Failure> {
    const candidate = resolveSchema(this.image, schema);
    if (isFailure(candidate)) return candidate;
    const strictness = this.#strictness(
      configOf(this.image, subject).compatibilityPolicy === "LENIENT",
    );
    for (const { version, direction } of comparisons) {
      const existing = resolveSchema(this.image, version);
      if (isFailure(existing)) return cannotCompare(version, existing);
      const isBackward = direction === "backward";
      const [reader, writer] = isBackward ? [candidate, existing] : [existing, candidate];
      const found = await this.#options.checker.compare({ reader, writer, strictness });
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
    const authorized = new Map<string, SchemaReference>();
    for (const reference of references) {
      const { name, subject } = reference;
      const key = `${reference.version} ${subject}`;
      const version = checked.get(key) ?? this.#authorizedVersionOf(reference);
      if (typeof version !== "number") return version;
      checked.set(key, version);
      authorized.set(JSON.stringify([name, subject, version]), { name, subject, version });
    }
    return [...authorized.values()];
  }

  /** Also replaces the version -1, which Confluent's clients use for the latest one. */
  #authorizedVersionOf({ subject, version }: SchemaReference): number | Failure {
    const { image, call } = this.#options;
    if (version === -1) {
      return call.checkDescribe(subject) ?? latestVersionOf(image, { subject })?.version ?? version;
    }
    const found = findVersion(image, { subject, version });
    const view = { image, mayDescribe: call.mayDescribe };
    const isReadable = found !== undefined && mayReadAny(view, [found]);
    return isReadable ? version : (call.checkDescribe(subject) ?? version);
  }

  /**
   * Finds the first version that has this normalized text. Clients and other registries reformat
   * schemas: Java's serializer reorders Avro's attributes, and writes referenced types inline.
   */
  async #findEquivalent(
    normalized: Schema,
    search: VersionSearch,
  ): Promise<StoredVersion | Failure | null> {
    const { normalizedFingerprints: fingerprints } = this.#options;
    const { schemaType, references } = normalized;
    const wanted = fingerprintOf({
      schemaType,
      schema: normalized.schema,
      references: sorted(references),
    });
    const hasSameReferences = referenceMatcher(references);
    const mayBeInlined = schemaType === "AVRO" && references.length === 0;
    const versions = search.all((each) => fingerprints.get(each)?.includes(wanted) ?? true);
    for (const version of versions) {
      if (!mayBeInlined && !hasSameReferences(version)) continue;
      if (!fingerprints.has(version)) {
        const parsed = await this.#parse(version, { strictness: "lenient" });
        if (isFailure(parsed) && parsed.error !== "INVALID_SCHEMA") return parsed;
        fingerprints.set(version, isFailure(parsed) ? [] : fingerprintsOf(version, parsed));
      }
      if (fingerprints.get(version)?.includes(wanted)) return version;
    }
    return null;
  }

  #strictness(isLenient: boolean): Strictness {
    if (isLenient) return "lenient";
    return this.#options.isStrict ? "strict" : "default";
  }

  async #parse(schema: Schema, options: ParseOptions): Promise<ParsedSchema | Failure> {
    const resolved = resolveSchema(this.image, schema);
    return isFailure(resolved) ? resolved : this.#options.checker.parse(resolved, options);
  }
}

type VersionTest = (version: StoredVersion) => boolean;

/** Finds those versions of a subject that pass a test, and that a request's schema may equal. */
interface VersionSearch {
  /** Returns them in descending order. */
  all(test: VersionTest): StoredVersion[];
  newest(test: VersionTest): StoredVersion | undefined;
}

/** The test runs first, so that a subject's long history is neither compared in full nor sorted. */
function versionSearch(
  image: RegistryImage,
  request: CheckedRequest,
  metadata: readonly Schema["metadata"][],
): VersionSearch {
  // The registry that is being imported may have given different ids to equivalent texts.
  const isCandidate: VersionTest = (each) =>
    each.schemaType === request.schema.schemaType &&
    each.id === (request.id ?? each.id) &&
    metadata.some((wanted) => matchesMetadata(wanted, each.metadata));
  let versions: readonly StoredVersion[] | undefined;
  const all = (test: VersionTest) =>
    (versions ??= unsortedVersionsOf(image, request))
      .filter((each) => test(each) && isCandidate(each))
      .sort((a, b) => b.version - a.version);
  const latest = latestVersionOf(image, request);
  return {
    all,
    newest: (test) => (latest && test(latest) && isCandidate(latest) ? latest : all(test)[0]),
  };
}

/** Returns the fingerprints of the normalized forms in which a client may send a version. */
function fingerprintsOf({ schemaType, references }: Schema, parsed: ParsedSchema): string[] {
  const texts = new Set([parsed.normalized, parsed.reordered ?? parsed.normalized]);
  const forms = [...texts].map((schema) => ({ schema, references: sorted(references) }));
  if (parsed.inlined !== undefined) forms.push({ schema: parsed.inlined, references: [] });
  return forms.map((form) => fingerprintOf({ schemaType, ...form }));
}

function sorted(references: readonly SchemaReference[]): SchemaReference[] {
  return references.toSorted((a, b) => Number(a.name > b.name) - Number(a.name < b.name));
}

function cannotCompare({ version }: StoredVersion, { error, message }: Failure): Failure {
  return failure(error, `Cannot compare the schema with version ${version}: ${message}`);
}
