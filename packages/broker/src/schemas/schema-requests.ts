import { type Failure, failure, isFailure, quoted } from "@sordini/base";
import type {
  CompatibilityRequest,
  CompatibilityResult,
  RegisterRequest,
  RegistryRequest,
  SchemaRequest,
  SchemaVersion,
} from "@sordini/model/schemas";
import {
  basisChanged,
  basisOf,
  checkSchema,
  type Comparison,
  comparisonsWith,
  compatibilityOf,
  findSchema,
  getVersion,
  lookUpSchema,
  mayReadAny,
  type RegistryImage,
  requiredComparisons,
  type StoredVersion,
  toSchemaVersion,
  unsortedVersionsOf,
} from "@sordini/coordinators/schemas";
import { registrationAttemptsMax } from "../limits.ts";
import type { RegistryCall } from "./api.ts";
import { SchemaChecks } from "./schema-checks.ts";
import { type RequestChecker, SharedChecker, type SharedCheckerOptions } from "./shared-checker.ts";
import type { RegistryStore } from "./store.ts";

/** Handles the requests that carry a schema, and therefore need the `SchemaChecker`. */
export class SchemaRequests {
  readonly #store: RegistryStore;
  readonly #checker: SharedChecker;
  readonly #normalizedFingerprints = new WeakMap<StoredVersion, readonly string[]>();

  constructor(store: RegistryStore, options: SharedCheckerOptions) {
    this.#store = store;
    this.#checker = new SharedChecker(options);
  }

  /**
   * Checks the schema against the committed image, and then writes it. The plan refuses the write
   * if the subject has changed in between, and the checks then run again.
   */
  async register(request: RegisterRequest, call: RegistryCall): Promise<SchemaVersion | Failure> {
    for (let attempt = 1; ; attempt++) {
      const result = await this.#withChecks(request, call, (checks, checker) =>
        this.#tryToRegister(request, checks, () => ({ ...call, timeoutMs: checker.remainingMs() })),
      );
      if (result !== basisChanged || attempt === registrationAttemptsMax) return result;
    }
  }

  /** A caller that may not describe the subject can look up the versions that it may read. */
  lookUp(
    request: RegistryRequest<"lookUpSchema">,
    call: RegistryCall,
  ): Promise<SchemaVersion | Failure> {
    return this.#withChecks(request, call, async (checks) => {
      const { image } = checks;
      const checkReadable = (versions: readonly StoredVersion[]) =>
        mayReadAny({ image, mayDescribe: call.mayDescribe }, versions)
          ? null
          : call.checkDescribe(request.subject);
      const denied = call.mayDescribe(request.subject)
        ? null
        : checkReadable(unsortedVersionsOf(image, request));
      const schema = denied ?? (await checks.storedFormOf(request, "find"));
      if (isFailure(schema)) return schema;
      const found = lookUpSchema(image, { ...request, schema });
      if (isFailure(found)) return checkReadable([]) ?? found;
      return checkReadable([found]) ?? toSchemaVersion(found);
    });
  }

  checkCompatibility(
    request: CompatibilityRequest,
    call: RegistryCall,
  ): Promise<CompatibilityResult | Failure> {
    return this.#withChecks(request, call, async (checks) => {
      const schema = await checks.storedFormOf(request, "add");
      if (isFailure(schema)) return schema;
      const comparisons = comparisonsFor(checks.image, { ...request, schema });
      if (isFailure(comparisons)) return comparisons;
      const messages = await checks.findIncompatibilities({ ...request, schema }, comparisons);
      return isFailure(messages) ? messages : { isCompatible: messages.length === 0, messages };
    });
  }

  async #tryToRegister(
    request: RegisterRequest,
    checks: SchemaChecks,
    remainingCall: () => RegistryCall,
  ): Promise<SchemaVersion | Failure> {
    const { image } = checks;
    const { subject, id, version } = request;
    const schema = await checks.storedFormOf(request, "add");
    if (isFailure(schema)) return schema;
    const basis = basisOf(image, { subject, schema });
    if (typeof basis !== "string") return basis;
    const command = { kind: "registerSchema", subject, schema, id, version, basis } as const;
    const reply = this.#store.replyWithoutWriting(image, command);
    if (reply !== null) return reply;
    // The plan accepts an id only in IMPORT mode, which does not check compatibility.
    const comparisons = id === undefined ? requiredComparisons(image, command) : [];
    const messages = await checks.findIncompatibilities(command, comparisons);
    if (isFailure(messages)) return messages;
    if (messages.length === 0) return this.#store.write(command, remainingCall());
    return failure(
      "INCOMPATIBLE_SCHEMA",
      `The schema is incompatible with subject ${quoted(subject)}, whose compatibility level is ` +
        `${compatibilityOf(image, subject)}. ${messages.join("; ")}`,
    );
  }

  async #withChecks<T>(
    { schema }: SchemaRequest,
    call: RegistryCall,
    handle: (checks: SchemaChecks, checker: RequestChecker) => Promise<T>,
  ): Promise<T | Failure> {
    const invalid = checkSchema(schema);
    if (invalid !== null) return invalid;
    return this.#checker.admit(schema, call, async (checker) => {
      const image = await this.#store.read(call.timeoutMs);
      if (isFailure(image)) return image;
      const normalizedFingerprints = this.#normalizedFingerprints;
      const { isStrict } = this.#store;
      const checks = new SchemaChecks({ image, call, checker, isStrict, normalizedFingerprints });
      return handle(checks, checker);
    });
  }
}

/** Every schema is compatible with a subject that has no versions yet. */
function comparisonsFor(
  image: RegistryImage,
  { subject, schema, version }: CompatibilityRequest,
): Comparison[] | Failure {
  if (version === undefined) {
    const isRegistered = findSchema(image, { subject, schema }) !== undefined;
    return isRegistered ? [] : requiredComparisons(image, { subject, schema });
  }
  const found = getVersion(image, { subject, version });
  if (isFailure(found)) return version === "latest" ? [] : found;
  return comparisonsWith(found, compatibilityOf(image, subject));
}
