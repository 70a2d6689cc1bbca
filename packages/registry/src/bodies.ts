import {
  compatibilityLevels,
  type RegistryMode,
  registryModes,
  schemaTypes,
} from "@sordini/model/schemas";
import type { NewSchema, SchemaRegistry } from "@sordini/client";
import * as v from "valibot";
import { RestError, unsupported } from "./errors.ts";
import { type RestRequest, withoutContext } from "./request.ts";

// The bodies of requests. Unknown fields are ignored, because newer clients keep adding some. Each
// message completes a sentence that starts with the name of the field.

const text = v.string("must be a string");
const quotedNumber = v.pipe(text, v.regex(/^-?\d+$/, "must be a number"), v.transform(Number));
const integer = v.pipe(
  v.union([v.number(), quotedNumber], "must be a number"),
  v.integer("must be an integer"),
);
const reference = v.object({ name: text, subject: text, version: integer }, "must be an object");

const flag = v.nullish(v.boolean("must be true or false"));
const strings = v.array(text, "must be an array");
// Java's JSON parser converts a number or a boolean where it expects a string.
const scalar = v.pipe(
  v.union([text, v.number(), v.boolean()], "must be a string"),
  v.transform(String),
);
const metadata = v.nullish(
  v.object(
    {
      tags: v.nullish(v.record(text, strings, "must be an object"), {}),
      properties: v.nullish(v.record(text, scalar, "must be an object"), {}),
      sensitive: v.nullish(strings, []),
    },
    "must be an object",
  ),
);

const schemaBody = v.looseObject({
  schema: v.nullish(v.string("must be a string that holds the text of the schema"), ""),
  metadata,
  schemaType: v.nullish(v.union([v.literal(""), oneOf(schemaTypes)], mustBeOneOf(schemaTypes))),
  references: v.nullish(v.array(reference, "must be an array"), []),
  id: v.nullish(integer, 0),
  version: v.nullish(integer, 0),
});

const options = v.object({
  normalize: flag,
  validateFields: flag,
  validateNewSchemas: flag,
  validateRules: flag,
  compatibilityPolicy: v.nullish(oneOf(["STRICT", "LENIENT"])),
  compatibilityGroup: v.nullish(text),
  defaultMetadata: metadata,
  overrideMetadata: metadata,
});

const configBody = v.looseObject({
  ...options.entries,
  compatibility: v.nullish(oneOf(compatibilityLevels)),
  // This is the field's name in a response, which some tools send back.
  compatibilityLevel: v.nullish(oneOf(compatibilityLevels)),
});

const modeBody = v.object({ mode: oneOf(registryModes) });

const unsupportedInSchema = {
  ruleSet: "rule sets",
  schemaTagsToAdd: "tags",
  schemaTagsToRemove: "tags",
  propagateSchemaTags: "tags",
};

const unsupportedInConfig = {
  alias: "aliases",
  aliasForDeks: "aliases",
  defaultRuleSet: "rule sets",
  overrideRuleSet: "rule sets",
};

export interface SchemaBody {
  readonly schema: NewSchema;
  readonly id: number | undefined;
  readonly version: number | undefined;
  /** The version -1 asks for a new version unless the latest one has the schema. */
  readonly mustBeLatest: boolean;
}

/** Reads the body of a registration, a lookup or a compatibility check. */
export async function readSchema(
  request: RestRequest,
  registry: SchemaRegistry,
): Promise<SchemaBody> {
  const body = await request.body(schemaBody, "INVALID_SCHEMA");
  refuseFields(body, unsupportedInSchema);
  const references = body.references.map((each) => ({
    ...each,
    subject: withoutContext(each.subject),
  }));
  let schema: NewSchema = {
    schemaType: body.schemaType || "AVRO",
    schema: body.schema,
    references,
  };
  if (body.schema === "") {
    if (!body.metadata) throw new RestError("INVALID_SCHEMA", 'The field "schema" is missing');
    // A request with only metadata applies it to the latest schema.
    schema = await registry.getVersion(request.subject, "latest", { signal: request.signal });
  }
  return {
    schema: { ...schema, metadata: body.metadata ?? undefined },
    // Java's client sends 0 or -1 for a number that it leaves to the registry.
    id: body.id > 0 ? body.id : undefined,
    version: body.version > 0 ? body.version : undefined,
    mustBeLatest: body.version === -1 && body.id <= 0,
  };
}

/** Reads the level and the options that a request changes. */
export async function readConfig(request: RestRequest) {
  const body = await request.body(configBody, "INVALID_COMPATIBILITY_LEVEL");
  refuseFields(body, unsupportedInConfig);
  // Only a null in `compatibility` removes the level.
  const level = body.compatibility ?? body.compatibilityLevel ?? body.compatibility;
  return { level, ...v.parse(options, body) };
}

export async function readMode(request: RestRequest): Promise<RegistryMode> {
  return (await request.body(modeBody, "INVALID_REGISTRY_MODE")).mode;
}

/** Matches one of the names, in either case. */
function oneOf<const Names extends readonly string[]>(names: Names) {
  const message = mustBeOneOf(names);
  return v.pipe(v.string(message), v.toUpperCase(), v.picklist(names, message));
}

function mustBeOneOf(names: readonly string[]): string {
  return `must be one of ${names.join(", ")}`;
}

/** Throws if the body uses one of the fields. Ignoring a rule could leave data unprotected. */
function refuseFields(
  body: Readonly<Record<string, unknown>>,
  featuresByField: Readonly<Record<string, string>>,
): void {
  for (const [field, feature] of Object.entries(featuresByField)) {
    if (!isUnused(body[field])) throw unsupported(`${feature}; remove the field "${field}"`);
  }
}

/** Clients send an unused feature as null, or as an object whose own fields are empty. */
function isUnused(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return isEmpty(value);
  return Object.values(value).every(isEmpty);
}

function isEmpty(value: unknown): boolean {
  if (typeof value === "object" && value !== null) return Object.keys(value).length === 0;
  return value === undefined || value === null || value === "" || value === false;
}
