// Builds messages, and refuses the values that protobuf-es would silently drop or change.
import {
  create,
  type DescField,
  type DescMessage,
  type DescOneof,
  fromBinary,
  type Message,
  ScalarType,
  toBinary,
} from "@bufbuild/protobuf";
import { FeatureSet_FieldPresence } from "@bufbuild/protobuf/wkt";
import { isDeeperThan, SchemaError, tooDeepError, valueDepthMax } from "@sordini/schemas/format";
import { plainSpelling, refusesMisspellings } from "@sordini/schemas/spelling";
import { findNonJson, isRecord, refuseChange } from "../json-text.ts";
import { formatValue } from "../options.ts";

type Properties = Readonly<Record<string, unknown>>;

/**
 * Returns a new message with the value's fields, including its unknown ones. Throws if a field, at
 * any depth, would not be read back as it is.
 *
 * protobuf-es takes every object with a `$typeName` for complete, and would write a missing string
 * as "undefined". But such an object may have been modified, or stored under an older schema.
 */
export function toMessage(message: DescMessage, value: unknown, depth = 1): Message {
  if (depth > valueDepthMax) throw tooDeepError();
  checkType(message, value);
  const result: Message & Record<string, unknown> = create(message);
  let isComplete = true;
  for (const field of message.fields) {
    if (value[(field.oneof ?? field).localName] === undefined) isComplete = false;
    else if (field.oneof === undefined && isGiven(field, value)) {
      result[field.localName] = toField(field, value[field.localName], depth);
    }
  }
  if (!isComplete) refuseMisspelled(message, value);
  for (const oneof of message.oneofs) {
    result[oneof.localName] = toOneof(oneof, value[oneof.localName] ?? {}, depth);
  }
  const { $typeName, $unknown } = value as Partial<Message>;
  if ($typeName !== undefined && $unknown !== undefined) {
    result.$unknown = $unknown.filter(({ no }) => !isReplaced(message, no, value));
  }
  return result;
}

function checkType(
  { typeName }: DescMessage,
  value: unknown,
  holder?: DescField,
): asserts value is Properties {
  const actual = isRecord(value) ? ((value as Partial<Message>).$typeName ?? typeName) : null;
  if (actual === typeName) return;
  const start = holder
    ? `The field "${holder.name}" of ${holder.parent.typeName} takes`
    : "Expected";
  if (actual !== null) throw new SchemaError(`${start} a ${typeName}, got a ${actual}`);
  const isTime = typeName === "google.protobuf.Timestamp";
  const hint = isTime ? '. Use timestampFromDate of "@bufbuild/protobuf/wkt".' : "";
  throw new SchemaError(`${start} a ${typeName} object, got ${formatValue(value)}${hint}`);
}

function isGiven({ localName, oneof, presence }: DescField, value: Properties): boolean {
  if (oneof !== undefined) return (value[oneof.localName] as Properties | null)?.case !== undefined;
  if (value[localName] === undefined || value[localName] === null) return false;
  // A decoded proto2 message inherits the defaults of its unset fields, which must stay unset.
  const mayInherit = "$typeName" in value && presence !== FeatureSet_FieldPresence.IMPLICIT;
  return !mayInherit || Object.hasOwn(value, localName);
}

/**
 * A stored message may hold a field as unknown that the schema has gained since. Unknown fields are
 * written last, so its old content would win over the value that the application has set.
 */
function isReplaced(message: DescMessage, number: number, value: Properties): boolean {
  const field = message.fields.find((each) => each.number === number);
  if (field === undefined) return false;
  // A list of a closed enum keeps the numbers that the enum lacks among the unknown fields.
  if (field.fieldKind !== "enum" && field.enum?.open === false) return false;
  return isGiven(field, value);
}

function isMissing(member: DescField | DescOneof, value: Properties): boolean {
  const { localName } = member.kind === "field" ? (member.oneof ?? member) : member;
  return value[localName] === undefined;
}

interface Names {
  /** The properties that a message's object can have. */
  readonly declared: ReadonlySet<string>;
  readonly bySpelling: ReadonlyMap<string, readonly (DescField | DescOneof)[]>;
}

const namesByMessage = new WeakMap<DescMessage, Names>();

function namesOf(message: DescMessage): Names {
  let names = namesByMessage.get(message);
  if (names === undefined) {
    const spellingOf = ({ name }: DescField | DescOneof) => plainSpelling(name);
    names = {
      declared: new Set(message.members.map(({ localName }) => localName)),
      bySpelling: Map.groupBy([...message.fields, ...message.oneofs], spellingOf),
    };
    namesByMessage.set(message, names);
  }
  return names;
}

/** Throws for an undeclared property that has another spelling of a missing field's name. */
function refuseMisspelled(message: DescMessage, value: Properties): void {
  const { declared, bySpelling } = namesOf(message);
  for (const key in value) {
    if (declared.has(key) || value[key] === undefined) continue;
    const member = bySpelling.get(plainSpelling(key))?.find((each) => isMissing(each, value));
    if (member === undefined) continue;
    const { name, localName } = member;
    // A field that has moved into a oneof still has its name, so it must not be left out.
    if (!refusesMisspellings() && key !== name && key !== localName) continue;
    const oneof = member.kind === "field" ? member.oneof : undefined;
    const expected = oneof ? `${oneof.localName}: { case: "${localName}", value }` : localName;
    throw new SchemaError(`The field "${key}" of ${message.typeName} must be set as ${expected}`);
  }
}

function toOneof(oneof: DescOneof, content: unknown, depth: number): Properties {
  if (isRecord(content)) {
    const field = oneof.fields.find(({ localName }) => localName === content.case);
    if (field !== undefined)
      return { case: content.case, value: toItem(field, content.value, depth) };
    if (Object.values(content).every((item) => item === undefined)) return { case: undefined };
  }
  const cases = oneof.fields.map(({ localName }) => `"${localName}"`).join(" | ");
  throw mismatch(oneof, `{ case: ${cases}, value }`, content);
}

function toField(field: DescField, content: unknown, depth: number): unknown {
  if (field.fieldKind === "list") {
    if (!Array.isArray(content)) throw mismatch(field, "an array", content);
    // With callbacks, `valueDepthMax` levels would nearly fill the stack.
    const items = [];
    for (let at = 0; at < content.length; at++) items.push(toItem(field, content[at], depth));
    return items;
  }
  if (field.fieldKind !== "map") return toItem(field, content, depth);
  if (!isRecord(content)) throw mismatch(field, "a plain object", content);
  const entries = Object.entries(content);
  for (const entry of entries) {
    const key = entry[0];
    if (!isMapKey(field.mapKey, key)) throw mismatch(field, `${nameOf(field.mapKey)} keys`, key);
    entry[1] = toItem(field, entry[1], depth);
  }
  return Object.fromEntries(entries);
}

function toItem(field: DescField, item: unknown, depth: number): unknown {
  const { message, parent } = field;
  if (message === undefined) return checkedScalar(field, field.scalar ?? ScalarType.INT32, item);
  // protobuf-es represents a wrapper as its value, and a Struct as JSON.
  const isWrapper = message.file.name === "google/protobuf/wrappers";
  if (isWrapper && field.fieldKind === "message" && field.oneof === undefined) {
    return checkedScalar(field, message.fields[0]?.scalar as ScalarType, item);
  }
  if (
    message.typeName !== "google.protobuf.Struct" ||
    parent.typeName === "google.protobuf.Value"
  ) {
    checkType(message, item, field);
    return toMessage(message, item, depth + 1);
  }
  // Each level of JSON is stored as two messages: a Struct or ListValue, and a Value.
  if (isDeeperThan(item, Math.floor((valueDepthMax - depth) / 2))) throw tooDeepError();
  refuseChange(findNonJson(item, Number.isFinite));
  if (!isRecord(item) || someString(item, (text) => !text.isWellFormed())) {
    throw mismatch(field, "a JSON object without lone surrogates", item);
  }
  return item;
}

function checkedScalar(field: DescField, type: ScalarType, value: unknown): unknown {
  if (isScalar(type, value)) return value;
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
    const value = fromBinary(message, body, { recursionLimit: valueDepthMax });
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
