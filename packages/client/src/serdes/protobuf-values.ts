// Finds the values that protobuf-es would silently drop or change.
import {
  type DescField,
  type DescMessage,
  type DescOneof,
  fromBinary,
  type Message,
  ScalarType,
  toBinary,
} from "@bufbuild/protobuf";
import { SchemaError } from "@sordini/schemas/format";
import { findNonJson, isRecord, refuseChange } from "../json-text.ts";
import { formatValue } from "../options.ts";

type Properties = Readonly<Record<string, unknown>>;

/** Throws if a field of the value, or of a nested message, would not be read back as it is. */
export function checkMessage(message: DescMessage, value: unknown): void {
  if (!isRecord(value)) {
    const isTime = message.typeName === "google.protobuf.Timestamp";
    const hint = isTime ? '. Use timestampFromDate of "@bufbuild/protobuf/wkt".' : "";
    throw new SchemaError(
      `Expected a ${message.typeName} object, got ${formatValue(value)}${hint}`,
    );
  }
  const { $typeName = message.typeName } = value as Partial<Message>;
  if ($typeName !== message.typeName) {
    throw new SchemaError(`Expected a ${message.typeName}, got a ${$typeName}`);
  }
  for (const field of message.fields) {
    const content = value[(field.oneof ?? field).localName];
    if (content === undefined) refuseMisnamed(field, value);
    else if (content !== null && field.oneof === undefined) checkField(field, content);
  }
  for (const oneof of message.oneofs) checkOneof(oneof, value[oneof.localName] ?? {});
}

function refuseMisnamed({ name, localName, oneof, parent }: DescField, value: Properties): void {
  const isSet = (key: string) => Object.hasOwn(value, key) && value[key] !== undefined;
  if (!isSet(name) && !isSet(localName)) return;
  const expected = oneof ? `${oneof.localName}: { case: "${localName}", value }` : localName;
  throw new SchemaError(`The field "${name}" of ${parent.typeName} must be set as ${expected}`);
}

function checkOneof(oneof: DescOneof, content: unknown): void {
  if (isRecord(content)) {
    const field = oneof.fields.find(({ localName }) => localName === content.case);
    if (field !== undefined) return checkItem(field, content.value);
    if (Object.values(content).every((item) => item === undefined)) return;
  }
  const cases = oneof.fields.map(({ localName }) => `"${localName}"`).join(" | ");
  throw mismatch(oneof, `{ case: ${cases}, value }`, content);
}

function checkField(field: DescField, content: unknown): void {
  if (field.fieldKind === "list") {
    if (!Array.isArray(content)) throw mismatch(field, "an array", content);
    for (const item of content) checkItem(field, item);
  } else if (field.fieldKind === "map") {
    if (!isRecord(content)) throw mismatch(field, "a plain object", content);
    for (const [key, item] of Object.entries(content)) {
      if (!isMapKey(field.mapKey, key)) throw mismatch(field, `${nameOf(field.mapKey)} keys`, key);
      checkItem(field, item);
    }
  } else {
    checkItem(field, content);
  }
}

function checkItem(field: DescField, item: unknown): void {
  const { message, parent } = field;
  if (message === undefined) return checkScalar(field, field.scalar ?? ScalarType.INT32, item);
  // protobuf-es represents a wrapper as its value, and a Struct as JSON.
  const isWrapper = message.file.name === "google/protobuf/wrappers";
  if (isWrapper && field.fieldKind === "message" && field.oneof === undefined) {
    return checkScalar(field, message.fields[0]?.scalar as ScalarType, item);
  }
  if (
    message.typeName !== "google.protobuf.Struct" ||
    parent.typeName === "google.protobuf.Value"
  ) {
    return checkMessage(message, item);
  }
  refuseChange(findNonJson(item, Number.isFinite));
  if (!isRecord(item) || someString(item, (text) => !text.isWellFormed())) {
    throw mismatch(field, "a JSON object without lone surrogates", item);
  }
}

function checkScalar(field: DescField, type: ScalarType, value: unknown): void {
  if (isScalar(type, value)) return;
  const isString = type === ScalarType.STRING;
  const expected = isString ? "a string without lone surrogates" : `the type ${nameOf(type)}`;
  throw mismatch(field, expected, value);
}

const integerText = /^(0|-?[1-9]\d*)$/;

/** protobuf-es checks the ranges of numbers itself. */
function isScalar(type: ScalarType, value: unknown): boolean {
  switch (type) {
    case ScalarType.STRING:
      return typeof value === "string" && value.isWellFormed();
    case ScalarType.BOOL:
      return typeof value === "boolean";
    case ScalarType.BYTES:
      return value instanceof Uint8Array;
    case ScalarType.INT64:
    case ScalarType.UINT64:
    case ScalarType.SINT64:
    case ScalarType.FIXED64:
    case ScalarType.SFIXED64:
      if (typeof value === "string") return integerText.test(value);
      return typeof value === "bigint" || Number.isSafeInteger(value);
    default:
      return typeof value === "number";
  }
}

function isMapKey(type: ScalarType, key: string): boolean {
  if (type === ScalarType.STRING) return key.isWellFormed();
  return type === ScalarType.BOOL ? key === "true" || key === "false" : integerText.test(key);
}

function nameOf(type: ScalarType): string {
  return ScalarType[type].toLowerCase();
}

function mismatch({ name, parent }: DescField | DescOneof, expected: string, value: unknown) {
  return new SchemaError(
    `The field "${name}" of ${parent.typeName} takes ${expected}, got ${formatValue(value)}`,
  );
}

/** Returns `fromBinary` for a message, except that invalid UTF-8 throws in proto2 too. */
export function exactDecoder(message: DescMessage): (body: Uint8Array) => Message {
  const fields = new Set(message.fields);
  for (const field of fields) for (const nested of field.message?.fields ?? []) fields.add(nested);
  const isValidated = [...fields].every((field) => field.utf8Validation);
  return (body) => {
    const value = fromBinary(message, body);
    if (isValidated || !someString(value, (text) => text.includes("\ufffd"))) return value;
    if (countReplacements(toBinary(message, value)) <= countReplacements(body)) return value;
    throw new SchemaError(`A string in ${message.typeName} is not UTF-8. Declare it as bytes.`);
  };
}

/** Counts the encoded U+FFFD characters, with which a decoder replaces invalid bytes. */
function countReplacements(bytes: Uint8Array): number {
  return Buffer.from(bytes).toString("latin1").split("\xef\xbf\xbd").length - 1;
}

function someString(value: unknown, test: (text: string) => boolean): boolean {
  if (typeof value === "string") return test(value);
  if (Array.isArray(value)) return value.some((item) => someString(item, test));
  if (!isRecord(value)) return false;
  return Object.keys(value).some((key) => test(key) || someString(value[key], test));
}
