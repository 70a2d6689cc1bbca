// Converts between the JSON of Confluent's REST API and the registry's types.
import {
  type CompatibilityLevel,
  type CompatibilitySetting,
  contextOf,
  type RegisteredSchema,
  type Schema,
  type SchemaVersion,
  type SubjectVersion,
} from "@sordini/model/schemas";

export type SchemaJson = Partial<SchemaVersion> & {
  readonly schema: string;
  readonly maxId?: number;
};
export type VersionJson = SchemaJson & SubjectVersion & { readonly id: number };

/** Omits the defaults, because an old registry refuses the fields that it does not know. */
export function toBody({ schemaType, references, ...others }: Schema): object {
  return {
    ...others,
    ...(schemaType !== "AVRO" && { schemaType }),
    ...(references.length > 0 && { references }),
  };
}

export function toRegistered(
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

export function toVersion(json: VersionJson): SchemaVersion {
  const { subject, version, deleted } = json;
  return { ...toRegistered(json, contextOf(subject)), subject, version, deleted: deleted ?? false };
}

/** The name of the level's field depends on the request and on the registry. */
export function toSetting(json: {
  readonly compatibilityLevel?: CompatibilityLevel;
  readonly compatibility: CompatibilityLevel;
}): CompatibilitySetting {
  const { compatibilityLevel, compatibility, ...options } = json;
  return { ...options, level: compatibilityLevel ?? compatibility };
}
