import { quoted } from "@sordini/base";
import {
  type CompatibilityLevel,
  metadataLengthMax,
  type RegistryMode,
  type RegistryLeaderOperation,
  type RegistryRequest,
  type SchemaType,
} from "@sordini/model/schemas";
import {
  latestSchemaVersion,
  type ReceivedRequestOf,
  type schemaRegistryService,
} from "@sordini/rpc";
import { invalidRequest } from "./refuse.ts";

type Message = ReceivedRequestOf<typeof schemaRegistryService.execute>;

/**
 * Picks the fields of each operation's request from the message that they all share. The broker
 * validates them after it has checked the caller's permissions, including types, levels and modes.
 */
const readers: { [Name in RegistryLeaderOperation]: (message: Message) => RegistryRequest<Name> } =
  {
    describeSchemaRegistry: () => ({}),
    takeOverSchemaRegistry: () => ({}),

    registerSchema: (message) => ({
      ...schemaOf(message),
      id: message.id || undefined,
      version: message.version || undefined,
    }),
    lookUpSchema: (message) => ({ ...schemaOf(message), deleted: message.deleted }),
    checkSchemaCompatibility: (message) => ({
      ...schemaOf(message),
      version: versionOf(message).version || undefined,
    }),

    getSchema: ({ id, guid }) => (guid === "" ? { id } : { guid }),
    getSchemaVersion: (message) => ({ ...versionOf(message), deleted: message.deleted }),
    listSubjects: ({ prefix, deleted }) => ({ prefix, deleted }),
    listSchemaVersions: ({ subject, deleted }) => ({ subject, deleted }),
    listSchemas: ({ prefix, deleted, latestOnly, offset, limit }) => ({
      prefix,
      deleted,
      latestOnly,
      offset,
      limit: limit || undefined,
    }),
    listSchemaUses: ({ id, deleted }) => ({ id, deleted }),
    listSchemaReferrers: versionOf,

    deleteSubject: ({ subject, permanent }) => ({ subject, permanent }),
    deleteSchemaVersion: ({ subject, version, permanent }) => ({ subject, version, permanent }),

    getCompatibility: settingOf,
    setCompatibility: (message) => ({
      ...scopeOf(message),
      level: (message.level || undefined) as CompatibilityLevel | undefined,
      options: parseObject(message.optionsJson, "options"),
    }),
    clearCompatibility: scopeOf,
    getRegistryMode: settingOf,
    setRegistryMode: (message) => ({
      ...scopeOf(message),
      mode: message.mode as RegistryMode,
      force: message.force,
    }),
    clearRegistryMode: scopeOf,
  };

/** Returns the broker's operation and its request. Throws if the message has an unknown name. */
export function toRegistryCall(message: Message): {
  name: RegistryLeaderOperation;
  request: object;
} {
  if (!Object.hasOwn(readers, message.operation)) {
    throw invalidRequest(`The schema registry has no operation ${quoted(message.operation)}`);
  }
  const name = message.operation as RegistryLeaderOperation;
  return { name, request: readers[name](message) };
}

function schemaOf(message: Message) {
  const schema = {
    schemaType: message.schemaType as SchemaType,
    schema: message.schema,
    references: message.references.map(({ name, subject, version }) => ({
      name,
      subject,
      version,
    })),
    metadata: parseObject(message.metadataJson, "metadata"),
  };
  return { subject: message.subject, schema, normalize: message.normalize };
}

function versionOf({ subject, version }: Message): { subject: string; version: number | "latest" } {
  return { subject, version: version === latestSchemaVersion ? "latest" : version };
}

function settingOf(message: Message) {
  return { ...scopeOf(message), defaultToGlobal: message.defaultToGlobal };
}

function scopeOf({ subject, isGlobal }: Message) {
  return { subject: isGlobal ? null : subject };
}

/** The registry ignores malformed fields, so only the size and the depth are checked here. */
function parseObject(json: string, name: string): object | undefined {
  if (json === "") return undefined;
  try {
    const value: unknown = json.length > metadataLengthMax ? null : JSON.parse(json);
    if (typeof value === "object" && value !== null && hasDepthAtMost(value, 4)) return value;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  throw invalidRequest(
    `The ${name} must be a JSON object of at most ${metadataLengthMax} characters and 4 levels`,
  );
}

function hasDepthAtMost(value: unknown, depth: number): boolean {
  if (typeof value !== "object" || value === null) return true;
  return depth > 0 && Object.values(value).every((item) => hasDepthAtMost(item, depth - 1));
}
