import { type Failure, failure, quoted, utf8Encode } from "@sordini/base";
import {
  metadataLengthMax,
  type Schema,
  schemaBytesMax,
  schemaTypes,
} from "@sordini/model/schemas";
import { dependenciesMax, int32Max, nameLengthMax } from "./limits.ts";
import { jsonLengthOf } from "./metadata.ts";

/** Returns whether a value can be an id or a version. */
export function isPositiveInt32(value: unknown): value is number {
  return typeof value === "number" && Number.isInteger(value) && value >= 1 && value <= int32Max;
}

/** Returns whether a subject belongs to one of Confluent's contexts, which have their own ids. */
export function isInContext(subject: string): boolean {
  return subject.startsWith(":.");
}

/** Returns an error unless a subject may be created with this name. */
export function checkSubject(subject: string): Failure | null {
  const invalid = (reason: string) =>
    failure("INVALID_SUBJECT", `Invalid subject ${quoted(subject)}: ${reason}`);
  if (subject === "" || subject.length > nameLengthMax) {
    return invalid(`a name must have 1 to ${nameLengthMax} characters`);
  }
  if (/[\p{Cc}\p{Cs}]/u.test(subject)) return invalid("a name must not have control characters");
  if (subject === "__GLOBAL" || subject === "__EMPTY") return invalid("this name is reserved");
  return isInContext(subject) ? invalid("schema contexts are not supported") : null;
}

export function checkVersion(version: number): Failure | null {
  if (isPositiveInt32(version)) return null;
  const message = `Invalid version ${String(version)}: use an integer from 1 to ${int32Max}`;
  return failure("INVALID_SCHEMA_VERSION", message);
}

/** Checks the limits of a schema. Only a `SchemaChecker` can tell whether its text is valid. */
export function checkSchema({ schemaType, schema, references, metadata }: Schema): Failure | null {
  if (!schemaTypes.includes(schemaType)) {
    const message = `Unknown schema type ${quoted(schemaType)}. Use ${schemaTypes.join(", ")}.`;
    return failure("INVALID_SCHEMA", message);
  }
  if (schema.length > schemaBytesMax || utf8Encode(schema).length > schemaBytesMax) {
    const message = `The schema is larger than the limit of ${schemaBytesMax} bytes`;
    return failure("SCHEMA_TOO_LARGE", message);
  }
  if (jsonLengthOf(metadata) > metadataLengthMax) {
    return failure(
      "SCHEMA_TOO_LARGE",
      `The metadata is longer than ${metadataLengthMax} characters`,
    );
  }
  if (references.length > dependenciesMax) {
    const count = references.length;
    const message = `The schema has ${count} references; the limit is ${dependenciesMax}`;
    return failure("INVALID_SCHEMA", message);
  }
  if (references.some(({ name }) => name === "" || name.length > nameLengthMax)) {
    const message = `The name of a reference must have 1 to ${nameLengthMax} characters`;
    return failure("INVALID_SCHEMA", message);
  }
  return null;
}
