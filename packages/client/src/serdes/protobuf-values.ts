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
import { plainSpelling, isEncodingStrictly } from "@sordini/schemas/spelling";
import { findNonJson, isRecord, refuseChange } from "./json-text.ts";
import { formatValue } from "../options/options.ts";

type Properties = Readonly<Record<string, unknown>>;

/**
 * Returns a message for `toBinary` with the value's fields, including its unknown ones. Throws if a
 * field, at any depth, would not be read back as it is.
 *
 * protobuf-es takes every object with a `$typeName` for complete, and would write a missing string
 * as "undefined". But such an object may have been modified, or stored under an older schema.
 */
export function toMessage(message: DescMessage, value: unknown): Message {
  checkType(message.typeName, value);
  return converterOf(message)(value, 1);
}

/** Checks a part of a value and returns its copy. `depth` counts the messages around the part. */
type Converter<Input = unknown, Output = unknown> = (input: Input, depth: number) => Output;

/** What a message needs to know of a field. Reading a descriptor for each value would be slow. */
interface Member {
  readonly field: DescField;
  /** The property of the field, or of its oneof. */
  readonly localName: string;
  readonly isInOneof: boolean;
  readonly hasPresence: boolean;
  /** What `toBinary` takes for an unset field. All messages share it, and none changes it. */
  readonly unset: unknown;
  readonly convert: Converter;
}

const converters = new WeakMap<DescMessage, Converter<Properties, Message>>();

function converterOf(message: DescMessage): Converter<Properties, Message> {
  let convert = converters.get(message);
  if (convert === undefined) {
    convert = messageConverter(message);
    converters.set(message, convert);
  }
  return convert;
}

function messageConverter(message: DescMessage): Converter<Properties, Message> {
  const { typeName, oneofs } = message;
  const empty: Properties = { ...create(message) };
  const members = message.fields.map((field): Member => {
    const { localName } = field.oneof ?? field;
    return {
      field,
      localName,
      isInOneof: field.oneof !== undefined,
      hasPresence: field.presence !== FeatureSet_FieldPresence.IMPLICIT,
      unset: Object.hasOwn(empty, localName) ? empty[localName] : undefined,
      convert: fieldConverter(field),
    };
  });
  const choices = oneofs.map((oneof) => ({
    localName: oneof.localName,
    convert: oneofConverter(oneof),
  }));
  return (value, depth) => {
    if (depth > valueDepthMax) throw tooDeepError();
    const result: Message & Record<string, unknown> = { $typeName: typeName };
    let isComplete = true;
    for (let at = 0; at < members.length; at++) {
      const member = members[at] as Member;
      const content = value[member.localName];
      if (content === undefined) isComplete = false;
      if (member.isInOneof) continue;
      const part = isGiven(member, content, value) ? member.convert(content, depth) : member.unset;
      if (part !== undefined) result[member.localName] = part;
    }
    if (!isComplete) refuseMisspelled(message, value);
    for (const { localName, convert } of choices) {
      result[localName] = convert(value[localName] ?? {}, depth);
    }
    const { $typeName, $unknown } = value as Partial<Message>;
    if ($typeName !== undefined && $unknown !== undefined) {
      result.$unknown = $unknown.filter(({ no }) => !isReplaced(members, no, value));
    }
    return result;
  };
}

function checkType(
  typeName: string,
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

/** `content` is the member's property in `value`. */
function isGiven(member: Member, content: unknown, value: Properties): boolean {
  if (content === undefined || content === null) return false;
  if (member.isInOneof) return (content as Properties).case !== undefined;
  // A decoded proto2 message inherits the defaults of its unset fields, which must stay unset.
  const mayInherit = member.hasPresence && "$typeName" in value;
  return !mayInherit || Object.hasOwn(value, member.localName);
}

/**
 * A stored message may hold a field as unknown that the schema has gained since. Unknown fields are
 * written last, so its old content would win over the value that the application has set.
 */
function isReplaced(members: readonly Member[], number: number, value: Properties): boolean {
  const member = members.find((each) => each.field.number === number);
  if (member === undefined) return false;
  const { field, localName } = member;
  // A list of a closed enum keeps the numbers that the enum lacks among the unknown fields.
  if (field.fieldKind !== "enum" && field.enum?.open === false) return false;
  return isGiven(member, value[localName], value);
}

function isMissing(member: DescField | DescOneof, value: Properties): boolean {
  const { localName } = member.kind === "field" ? (member.oneof ?? member) : member;
  return !(localName in value);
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
    if (!isEncodingStrictly() && key !== name && key !== localName) continue;
    const oneof = member.kind === "field" ? member.oneof : undefined;
    const expected = oneof ? `${oneof.localName}: { case: "${localName}", value }` : localName;
    throw new SchemaError(`The field "${key}" of ${message.typeName} must be set as ${expected}`);
  }
}

function oneofConverter(oneof: DescOneof): Converter {
  const byCase = new Map<unknown, Converter>();
  for (const field of oneof.fields.toReversed()) byCase.set(field.localName, itemConverter(field));
  return (content, depth) => {
    if (isRecord(content)) {
      const convert = byCase.get(content.case);
      if (convert) return { case: content.case, value: convert(content.value, depth) };
      if (Object.values(content).every((item) => item === undefined)) return { case: undefined };
    }
    const cases = oneof.fields.map(({ localName }) => `"${localName}"`).join(" | ");
    throw mismatch(oneof, `{ case: ${cases}, value }`, content);
  };
}

function fieldConverter(field: DescField): Converter {
  const convert = itemConverter(field);
  if (field.fieldKind === "list") {
    return (content, depth) => {
      if (!Array.isArray(content)) throw mismatch(field, "an array", content);
      // With callbacks, `valueDepthMax` levels would nearly fill the stack.
      const items = [];
      for (let at = 0; at < content.length; at++) items.push(convert(content[at], depth));
      return items;
    };
  }
  if (field.fieldKind !== "map") return convert;
  const { mapKey } = field;
  return (content, depth) => {
    if (!isRecord(content)) throw mismatch(field, "a plain object", content);
    const entries = { ...content };
    for (const key of Object.keys(entries)) {
      if (!isMapKey(mapKey, key)) throw mismatch(field, `${nameOf(mapKey)} keys`, key);
      // Because the copy has all keys as its own, even `__proto__` is safe to assign.
      entries[key] = convert(entries[key], depth);
    }
    return entries;
  };
}

function itemConverter(field: DescField): Converter {
  const { message, parent } = field;
  if (message === undefined) return scalarConverter(field, field.scalar ?? ScalarType.INT32);
  const { typeName } = message;
  // protobuf-es represents a wrapper as its value, and a Struct as JSON.
  const isWrapper = message.file.name === "google/protobuf/wrappers";
  if (isWrapper && field.fieldKind === "message" && field.oneof === undefined) {
    return scalarConverter(field, message.fields[0]?.scalar as ScalarType);
  }
  if (typeName === "google.protobuf.Struct" && parent.typeName !== "google.protobuf.Value") {
    return (item, depth) => checkedStruct(field, item, depth);
  }
  // The converter is built on first use, because its message may contain this field.
  let convert: Converter<Properties> | undefined;
  return (item, depth) => {
    checkType(typeName, item, field);
    convert ??= converterOf(message);
    return convert(item, depth + 1);
  };
}

function checkedStruct(field: DescField, item: unknown, depth: number): unknown {
  // Each level of JSON is stored as two messages: a Struct or ListValue, and a Value.
  if (isDeeperThan(item, Math.floor((valueDepthMax - depth) / 2))) throw tooDeepError();
  refuseChange(findNonJson(item, Number.isFinite));
  if (!isRecord(item) || someString(item, (text) => !text.isWellFormed())) {
    throw mismatch(field, "a JSON object without lone surrogates", item);
  }
  return item;
}

function scalarConverter(field: DescField, type: ScalarType): Converter {
  return (value) => {
    if (isScalar(type, value)) return value;
    const isString = type === ScalarType.STRING;
    const expected = isString ? "a string without lone surrogates" : `the type ${nameOf(type)}`;
    throw mismatch(field, expected, value);
  };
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
