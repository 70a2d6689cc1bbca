import { startInParallel } from "@sordini/base";
import {
  type CandidateSchema,
  type CompatibilityLevel,
  type CompatibilitySetting,
  contextOf,
  type FoundSchema,
  type ListSchemasRequest,
  type Referrer,
  type RegisteredSchema,
  type RegistryLeaderOperation,
  type RegistryRequest,
  type RegistryResponse,
  type Schema,
  type SchemaDetails,
  type SchemaVersion,
  type SubjectVersion,
  withoutContext,
} from "@sordini/model/schemas";
import { type ErrorCode, SordiniError } from "../errors.ts";
import type { SchemaRegistryOptions } from "../types/schema-registry.ts";
import { type HttpRequest, refusalBehind, requestJson } from "./http.ts";
import { checkSubjectsComplete, fetchPages, type Range } from "./rest-lists.ts";

// Runs the registry's operations through Confluent's REST API. It relies only on the fields that
// old versions and other implementations have too.

type Query = Readonly<Record<string, string | number | boolean | undefined>>;
type Send = <Result>(
  method: "GET" | "POST" | "PUT" | "DELETE",
  /** The segments of the path. Those that are null are left out. */
  path: readonly (string | number | null)[],
  options?: {
    readonly query?: Query;
    readonly body?: object;
    /** Whether a proxy may refuse this request for good. Such a response is then not retried. */
    readonly isOptional?: boolean;
  },
) => Promise<Result>;

/** Repeats the attempts of one HTTP request until its time is up. */
export type Retry = (
  attempt: (limits: Pick<HttpRequest, "timeoutMs" | "signal">) => Promise<unknown>,
  isRetried: (error: SordiniError) => boolean,
) => Promise<unknown>;

type SchemaJson = Partial<SchemaVersion> & { readonly schema: string; readonly maxId?: number };
type VersionJson = SchemaJson & SubjectVersion & { readonly id: number };

/** The most requests that one listing has in flight. */
const requestsInFlightMax = 8;

/** Runs an operation, with each of its requests inside `retry`. */
export function runOverRest<Name extends RegistryLeaderOperation>(
  registry: SchemaRegistryOptions,
  { name, request }: { readonly name: Name; readonly request: RegistryRequest<Name> },
  retry: Retry,
): Promise<RegistryResponse<Name>> {
  const encode = (value: string | number | boolean) =>
    encodeURIComponent(String(value).toWellFormed());
  const send: Send = async (method, segments, { query = {}, body, isOptional } = {}) => {
    // An empty subject would turn the path of a subject's setting into that of the global one.
    if (segments.some((each) => each === "" || each === "." || each === "..")) {
      throw new SordiniError("INVALID_SUBJECT", 'A subject must not be empty, "." or ".."');
    }
    // A URL that names a context leaves no others to choose from.
    if (segments[0] === "contexts" && /\/contexts\/[^/]+\/?$/.test(registry.url))
      return [] as never;
    const route = segments.flatMap((each) => (each === null ? [] : `/${encode(each)}`)).join("");
    const pairs = Object.entries(query).flatMap(([key, value]) =>
      value ? `${key}=${encode(value)}` : [],
    );
    const path = pairs.length === 0 ? route : `${route}?${pairs.join("&")}`;
    return (await retry(
      (limits) => requestJson(registry, { ...limits, method, path, body }),
      (error) => error.retriable && !(isOptional && refusalBehind(error)),
    )) as never;
  };
  return operations[name](request, send);
}

const operations: {
  readonly [Name in RegistryLeaderOperation]: (
    request: RegistryRequest<Name>,
    send: Send,
  ) => Promise<RegistryResponse<Name>>;
} = {
  async describeSchemaRegistry(_, send) {
    await send("GET", ["config"]);
    return { hasOtherWriter: false, readOnlyReason: null };
  },
  async takeOverSchemaRegistry() {
    const message = "A takeover needs a Sordini cluster, and a client without schemaRegistry";
    throw new SordiniError("UNSUPPORTED_VERSION", message);
  },

  async registerSchema({ subject, schema, normalize, ...numbers }, send) {
    const options = { query: { normalize }, body: { ...toBody(schema), ...numbers } };
    const path = ["subjects", subject, "versions"];
    const { version } = await send<{ version?: number }>("POST", path, options);
    if (version) return operations.getSchemaVersion({ subject, version }, send);
    // Most registries respond with only the id.
    return operations.lookUpSchema({ subject, schema, normalize }, send);
  },
  lookUpSchema: async ({ subject, schema, ...query }, send) =>
    toVersion(await send("POST", ["subjects", subject], { query, body: toBody(schema) })),
  async checkSchemaCompatibility(request, send) {
    const { subject, schema, version = null, normalize } = request;
    const checking = send<{ is_compatible: boolean; messages?: string[] }>(
      "POST",
      ["compatibility", "subjects", subject, "versions", version],
      { query: { normalize, verbose: true }, body: toBody(schema) },
    );
    const result = await (version === null ? nullOn("UNSUPPORTED_VERSION", checking) : checking);
    if (result) return { isCompatible: result.is_compatible, messages: result.messages ?? [] };
    // Redpanda requires a version, but applies a transitive level to the earlier versions too.
    const versions = await versionNumbersOf({ subject }, send);
    if (versions.length === 0) return { isCompatible: true, messages: [] };
    return operations.checkSchemaCompatibility({ ...request, version: "latest" }, send);
  },

  getSchema: (request, send) =>
    "id" in request ? getById(request, send) : getByGuid(request, send),
  getSchemaVersion: async ({ subject, version, ...query }, send) =>
    toVersion(await send("GET", ["subjects", subject, "versions", version], { query })),
  async listSubjects({ prefix = "", deleted }, send) {
    const query = { subjectPrefix: prefix, deleted };
    const subjects = await list<string>(["subjects"], query, send);
    await checkSubjectsComplete(subjects, (probe) =>
      send("GET", ["subjects"], { query: { deleted, ...probe } }),
    );
    // Some registries ignore the prefix.
    return subjects.filter((subject) => subject.startsWith(prefix)).sort();
  },
  listSchemaVersions: ({ subject, ...query }, send) =>
    list(["subjects", subject, "versions"], query, send),
  async listSchemas(request, send) {
    const { prefix = "", deleted, latestOnly, offset = 0, limit = Infinity } = request;
    const query = { subjectPrefix: prefix, deleted, latestOnly };
    const fetchPage = (range: Range) =>
      send<VersionJson[]>("GET", ["schemas"], { query: { ...query, ...range } });
    const listed = await nullOn("UNSUPPORTED_VERSION", fetchPages(fetchPage, request));
    if (listed === null) return listBySubject(request, send);
    const hasPrefix = ({ subject }: VersionJson) => subject.startsWith(prefix);
    let versions = listed.filter(hasPrefix);
    // Apicurio applies the limit before the prefix, so a short result may lack some versions.
    if (prefix !== "" && offset === 0 && limit !== Infinity && versions.length < limit) {
      versions = (await fetchPages(fetchPage)).filter(hasPrefix);
    }
    return versions.slice(0, limit).map(toVersion);
  },
  listSchemaUses: ({ id, deleted, context }, send) =>
    list(["schemas", "ids", id, "versions"], { deleted, subject: context }, send),
  async listSchemaReferrers({ subject, version, deleted }, send) {
    const path = ["subjects", subject, "versions", version, "referencedby"];
    const context = contextOf(subject);
    const referrers: Referrer[] = [];
    for (const id of await list<number>(path, { deleted }, send)) {
      const uses = await operations.listSchemaUses({ id, deleted, context }, send);
      referrers.push(...uses.map((use) => ({ ...use, id })));
    }
    return referrers;
  },

  deleteSubject: ({ subject, ...query }, send) => send("DELETE", ["subjects", subject], { query }),
  deleteSchemaVersion: async ({ subject, version, ...query }, send) => ({
    version: await send<number>("DELETE", ["subjects", subject, "versions", version], { query }),
  }),

  getCompatibility: async ({ subject, ...query }, send) =>
    toSetting(await send("GET", ["config", subject], { query })),
  async setCompatibility({ subject, level, options }, send) {
    const body = { compatibility: level, ...options };
    return toSetting(await send("PUT", ["config", subject], { body }));
  },
  clearCompatibility: async ({ subject }, send) =>
    toSetting(await send("DELETE", ["config", subject])),
  getRegistryMode: ({ subject, ...query }, send) => send("GET", ["mode", subject], { query }),
  setRegistryMode: ({ subject, mode, ...query }, send) =>
    send("PUT", ["mode", subject], { query, body: { mode } }),
  clearRegistryMode: ({ subject }, send) => send("DELETE", ["mode", subject]),
};

async function getById(
  { id, subject, fetchMaxId }: SchemaDetails & { readonly id: number },
  send: Send,
): Promise<FoundSchema> {
  const get = (scope: string | undefined, through = send) =>
    through<SchemaJson>("GET", ["schemas", "ids", id], { query: { subject: scope, fetchMaxId } });
  const sendOptional = confirmingRefusals(send, () => unlessRefused(get(undefined)));
  // A registry may refuse the subject, or an id that it lacks, although its context has the id.
  const inSubject = subject ? await unlessRefused(get(subject, sendOptional)) : null;
  if (
    subject &&
    !subject.startsWith(":.") &&
    withoutContext(inSubject?.subject ?? "") !== subject
  ) {
    const candidates = await findCandidates(id, subject, sendOptional);
    const [first] = candidates;
    if (first !== undefined) {
      const { subjects: _, ...schema } = first;
      const maxId = inSubject?.maxId;
      return { ...schema, ...(candidates.length > 1 && { candidates }), ...(maxId && { maxId }) };
    }
  }
  const json = inSubject ?? (await get(contextOf(subject ?? "")));
  const { version, maxId } = json;
  return {
    ...toRegistered({ ...json, id }, contextOf(json.subject ?? subject ?? "")),
    // Confluent's registry names another subject if the requested one lacks the schema.
    ...(version &&
      [json.subject, withoutContext(json.subject ?? "")].includes(subject) && { version }),
    ...(maxId && { maxId }),
  };
}

/**
 * Returns a `Send` for requests that a proxy may not let through. A proxy's page or a 401 can also
 * mean a restart or an expired token, and skipping the request then would select the wrong context.
 * So it is a refusal only if it comes again after `awaitRegistry` has reached the registry.
 */
function confirmingRefusals(send: Send, awaitRegistry: () => Promise<unknown>): Send {
  return async <Result>(...[method, path, options]: Parameters<Send>) => {
    const attempt = () => send<Result>(method, path, { ...options, isOptional: true });
    try {
      return await attempt();
    } catch (error) {
      if (refusalBehind(error) === null) throw error;
    }
    await awaitRegistry();
    return attempt().catch((error: unknown) => {
      throw refusalBehind(error) ?? error;
    });
  };
}

/**
 * Returns the schemas that an id may mean for a subject without a context, or none if the registry
 * has no contexts. As in Confluent's registry, the first context with the id in that subject wins.
 */
async function findCandidates(
  id: number,
  subject: string,
  send: Send,
): Promise<(CandidateSchema & Pick<FoundSchema, "version">)[]> {
  const names = (await unlessRefused(list<string>(["contexts"], {}, send))) ?? [];
  const contexts = new Set(["", ...names.map((name) => contextOf(`:${name}:`))]);
  if (contexts.size === 1) return [];
  // A context counts even if it lists no uses, because the user may only lack the right to them.
  const holders = new Map<string, { subjects: string[]; version?: number }>();
  for (const context of contexts) {
    const listing = operations.listSchemaUses({ id, deleted: true, context }, send);
    const uses = (await unlessRefused(listing)) ?? [];
    const subjects = uses.map((use) => withoutContext(use.subject));
    const own = uses[subjects.lastIndexOf(subject)];
    if (own) holders.clear();
    holders.set(context, { subjects, ...(own && { version: own.version }) });
    if (own) break;
  }
  const candidates = [];
  for (const [context, uses] of holders) {
    const query = { subject: context };
    const json = await unlessRefused(send<SchemaJson>("GET", ["schemas", "ids", id], { query }));
    if (json !== null) candidates.push({ ...toRegistered({ ...json, id }, context), ...uses });
  }
  return candidates;
}

async function getByGuid(
  { guid, subject = "" }: SchemaDetails & { readonly guid: string },
  send: Send,
): Promise<FoundSchema> {
  const path = ["schemas", "guids", guid];
  const listing = send<{ context?: string; id: number }[]>("GET", [...path, "ids"]);
  // A registry without GUIDs has no such schema, so only the record that names one fails.
  const ids = ((await nullOn("UNSUPPORTED_VERSION", listing)) ?? []).map(({ id, context }) => {
    return { id, context: contextOf(`:${context}:`) };
  });
  const found = ids.find(({ context }) => context === contextOf(subject)) ?? ids[0];
  if (found === undefined) {
    throw new SordiniError("SCHEMA_NOT_FOUND", `The registry has no schema with the GUID ${guid}`);
  }
  const json = await send<SchemaJson>("GET", path);
  return toRegistered({ ...json, guid, id: found.id }, found.context);
}

function list<Item>(path: Parameters<Send>[1], query: Query, send: Send): Promise<Item[]> {
  return fetchPages((range) => send<Item[]>("GET", path, { query: { ...query, ...range } }));
}

/** Lists schemas in a registry without `GET /schemas`, such as Redpanda's. */
async function listBySubject(request: ListSchemasRequest, send: Send): Promise<SchemaVersion[]> {
  const { prefix, deleted, latestOnly, offset = 0, limit = Infinity } = request;
  const subjects = await operations.listSubjects({ prefix, deleted }, send);
  const names: Pick<SchemaVersion, "subject" | "version" | "deleted">[] = [];
  for (let at = 0; at < subjects.length && names.length < offset + limit;) {
    const batch = subjects.slice(at, (at += requestsInFlightMax)).map(async (subject) => {
      const all = await versionNumbersOf({ subject, deleted }, send);
      const active = new Set(deleted ? await versionNumbersOf({ subject }, send) : all);
      const wanted = latestOnly ? all.slice(-1) : all;
      return wanted.map((version) => ({ subject, version, deleted: !active.has(version) }));
    });
    for (const name of (await Promise.all(batch)).flat()) names.push(name);
  }
  const versions: SchemaVersion[] = [];
  const wanted = names.slice(offset, offset + limit).entries();
  await Promise.all(
    startInParallel(wanted, requestsInFlightMax, async ([index, name]) => {
      // A version that has been soft-deleted since it was listed must not fail the listing.
      const found = await operations.getSchemaVersion({ ...name, deleted: true }, send);
      versions[index] = { ...found, ...name };
    }),
  );
  return versions;
}

/** Resolves to the numbers in ascending order. A subject that does not exist has none. */
async function versionNumbersOf(request: RegistryRequest<"listSchemaVersions">, send: Send) {
  const numbers = await nullOn("SUBJECT_NOT_FOUND", operations.listSchemaVersions(request, send));
  return numbers?.toSorted((a, b) => a - b) ?? [];
}

/** Resolves to null if the request fails with this code. */
async function nullOn<Result>(code: ErrorCode, request: Promise<Result>): Promise<Result | null> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof SordiniError && error.code === code) return null;
    throw error;
  }
}

/** Resolves to null if the registry, or a proxy before it, refuses the request. */
async function unlessRefused<Result>(request: Promise<Result>): Promise<Result | null> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof SordiniError && !error.retriable) return null;
    throw error;
  }
}

/** Omits the defaults, because an old registry refuses the fields that it does not know. */
function toBody({ schemaType, references, ...others }: Schema): object {
  return {
    ...others,
    ...(schemaType !== "AVRO" && { schemaType }),
    ...(references.length > 0 && { references }),
  };
}

function toRegistered(
  json: SchemaJson & { readonly id: number },
  context: string,
): RegisteredSchema {
  const { id, guid, schemaType, schema, references, metadata } = json;
  return {
    id,
    guid: guid ?? "",
    schemaType: schemaType ?? "AVRO",
    schema,
    references: references ?? [],
    ...(metadata && { metadata }),
    ...(context !== "" && { context }),
  };
}

function toVersion(json: VersionJson): SchemaVersion {
  const { subject, version, deleted } = json;
  return { ...toRegistered(json, contextOf(subject)), subject, version, deleted: deleted ?? false };
}

/** The name of the level's field depends on the request and on the registry. */
function toSetting(json: {
  readonly compatibilityLevel?: CompatibilityLevel;
  readonly compatibility: CompatibilityLevel;
}): CompatibilitySetting {
  const { compatibilityLevel, compatibility, ...options } = json;
  return { ...options, level: compatibilityLevel ?? compatibility };
}
