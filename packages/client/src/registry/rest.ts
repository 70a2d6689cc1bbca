import type {
  CompatibilityLevel,
  CompatibilitySetting,
  Referrer,
  RegisteredSchema,
  RegistryLeaderOperation,
  RegistryRequest,
  RegistryResponse,
  Schema,
  SchemaVersion,
  SubjectVersion,
} from "@sordini/model/schemas";
import { SordiniError } from "../errors.ts";
import type { SchemaRegistryOptions } from "../types/schema-registry.ts";
import { type HttpRequest, requestJson } from "./http.ts";

// Runs the registry's operations through Confluent's REST API. It relies only on the fields that
// old versions and other implementations have too.

type Query = Readonly<Record<string, string | number | boolean | undefined>>;
type Send = <Result>(
  method: "GET" | "POST" | "PUT" | "DELETE",
  /** The segments of the path. Those that are null are left out. */
  path: readonly (string | number | null)[],
  options?: { readonly query?: Query; readonly body?: object },
) => Promise<Result>;

type SchemaJson = Partial<SchemaVersion> & { readonly schema: string; readonly maxId?: number };
type VersionJson = SchemaJson & SubjectVersion & { readonly id: number };

/** Makes one attempt to run an operation. */
export function runOverRest<Name extends RegistryLeaderOperation>(
  registry: SchemaRegistryOptions,
  { name, request }: { readonly name: Name; readonly request: RegistryRequest<Name> },
  limits: Pick<HttpRequest, "timeoutMs" | "signal">,
): Promise<RegistryResponse<Name>> {
  const encode = (value: string | number | boolean) =>
    encodeURIComponent(String(value).toWellFormed());
  const send: Send = async (method, segments, { query = {}, body } = {}) => {
    // An empty subject would turn the path of a subject's setting into that of the global one.
    if (segments.some((each) => each === "" || each === "." || each === "..")) {
      throw new SordiniError("INVALID_SUBJECT", 'A subject must not be empty, "." or ".."');
    }
    const route = segments.flatMap((each) => (each === null ? [] : `/${encode(each)}`)).join("");
    const pairs = Object.entries(query).flatMap(([key, value]) =>
      value ? `${key}=${encode(value)}` : [],
    );
    const path = pairs.length === 0 ? route : `${route}?${pairs.join("&")}`;
    return (await requestJson(registry, { ...limits, method, path, body })) as never;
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
  async checkSchemaCompatibility({ subject, schema, version = null, normalize }, send) {
    const result = await send<{ is_compatible: boolean; messages?: string[] }>(
      "POST",
      ["compatibility", "subjects", subject, "versions", version],
      { query: { normalize, verbose: true }, body: toBody(schema) },
    );
    return { isCompatible: result.is_compatible, messages: result.messages ?? [] };
  },

  async getSchema({ subject, fetchMaxId, ...key }, send) {
    const id = "id" in key ? key.id : await idOfGuid(key.guid, send);
    const query = { subject, fetchMaxId };
    const json = await send<SchemaJson>("GET", ["schemas", "ids", id], { query });
    const { version, maxId } = json;
    return {
      ...toRegistered({ ...json, ...key, id }),
      // Confluent's registry names another subject if the requested one lacks the schema.
      ...(version && json.subject === subject && { version }),
      ...(maxId && { maxId }),
    };
  },
  getSchemaVersion: async ({ subject, version, ...query }, send) =>
    toVersion(await send("GET", ["subjects", subject, "versions", version], { query })),
  async listSubjects({ prefix = "", deleted }, send) {
    const query = { subjectPrefix: prefix, deleted };
    const subjects = await send<string[]>("GET", ["subjects"], { query });
    // Some registries ignore the prefix.
    return subjects.filter((subject) => subject.startsWith(prefix)).sort();
  },
  listSchemaVersions: ({ subject, ...query }, send) =>
    send("GET", ["subjects", subject, "versions"], { query }),
  async listSchemas({ prefix = "", ...others }, send) {
    const query = { subjectPrefix: prefix, ...others };
    const versions = await send<VersionJson[]>("GET", ["schemas"], { query });
    return versions.filter(({ subject }) => subject.startsWith(prefix)).map(toVersion);
  },
  listSchemaUses: ({ id, ...query }, send) =>
    send("GET", ["schemas", "ids", id, "versions"], { query }),
  async listSchemaReferrers({ subject, version, deleted }, send) {
    const path = ["subjects", subject, "versions", version, "referencedby"];
    const referrers: Referrer[] = [];
    for (const id of await send<number[]>("GET", path, { query: { deleted } })) {
      const uses = await operations.listSchemaUses({ id, deleted }, send);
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

/** A registry without GUIDs has no such schema, so only the record that names one fails. */
async function idOfGuid(guid: string, send: Send): Promise<number> {
  try {
    const [found] = await send<{ id: number }[]>("GET", ["schemas", "guids", guid, "ids"]);
    if (found !== undefined) return found.id;
  } catch (error) {
    if (!(error instanceof SordiniError) || error.code !== "UNSUPPORTED_VERSION") throw error;
  }
  throw new SordiniError("SCHEMA_NOT_FOUND", `The registry has no schema with the GUID ${guid}`);
}

/** Omits the defaults, because an old registry refuses the fields that it does not know. */
function toBody({ schemaType, references, ...others }: Schema): object {
  return {
    ...others,
    ...(schemaType !== "AVRO" && { schemaType }),
    ...(references.length > 0 && { references }),
  };
}

function toRegistered(json: SchemaJson & { readonly id: number }): RegisteredSchema {
  const { id, guid, schemaType, schema, references, metadata } = json;
  return {
    id,
    guid: guid ?? "",
    schemaType: schemaType ?? "AVRO",
    schema,
    references: references ?? [],
    ...(metadata && { metadata }),
  };
}

function toVersion(json: VersionJson): SchemaVersion {
  const { subject, version, deleted } = json;
  return { ...toRegistered(json), subject, version, deleted: deleted ?? false };
}

/** The name of the level's field depends on the request and on the registry. */
function toSetting(json: {
  readonly compatibilityLevel?: CompatibilityLevel;
  readonly compatibility: CompatibilityLevel;
}): CompatibilitySetting {
  const { compatibilityLevel, compatibility, ...options } = json;
  return { ...options, level: compatibilityLevel ?? compatibility };
}
