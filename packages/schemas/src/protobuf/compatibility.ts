// Decides whether one Protobuf schema can read the data of another. Fields are matched by number,
// so adding, removing and renaming them is compatible. The default rules give the verdicts of
// Confluent's registry, and the strict ones follow
// https://protobuf.dev/programming-guides/proto3/#updating.
import {
  type DescField,
  type DescFile,
  type DescMessage,
  type DescOneof,
  ScalarType,
} from "@bufbuild/protobuf";
import { nestedTypes } from "@bufbuild/protobuf/reflect";
import { FeatureSet_FieldPresence as Presence } from "@bufbuild/protobuf/wkt";
import type { Incompatibility } from "@sordini/model/schemas";
import { scalarName } from "./literals.ts";

interface Pair<T> {
  readonly reader: T;
  readonly writer: T;
}

/** Lists the reasons why `reader` cannot read all data of `writer`. */
export function* compareFiles(
  { reader, writer }: Pair<DescFile>,
  isStrict: boolean,
): Generator<Incompatibility> {
  if (reader.proto.package !== writer.proto.package) {
    yield {
      path: "package",
      message:
        `The package is "${reader.proto.package}" in the reader's schema, ` +
        `but "${writer.proto.package}" in the writer's.`,
    };
    return;
  }
  const readerMessages = new Map(messagesOf(reader).map((type) => [type.typeName, type]));
  /** The messages to compare. The map grows by the imported types of fields. */
  const pairs = new Map<string, Pair<DescMessage>>();
  const add = (pair: Pair<DescMessage>) =>
    pairs.set(`${pair.reader.typeName} ${pair.writer.typeName}`, pair);
  for (const message of messagesOf(writer)) {
    const counterpart = readerMessages.get(message.typeName);
    if (counterpart !== undefined) {
      add({ reader: counterpart, writer: message });
    } else {
      const path = message.typeName;
      yield { path, message: `The message ${path} is missing from the reader's schema.` };
    }
  }
  for (const pair of pairs.values()) {
    const fields = matchFields(pair);
    yield* isStrict ? compareStrictly(pair, fields) : compareDeclarations(pair, fields);
    for (const field of fields) {
      const { message: readType } = field.reader;
      const { message: writtenType } = field.writer;
      if (writtenType === undefined || readType === undefined) continue;
      if (localNameOf(readType) === localNameOf(writtenType))
        add({ reader: readType, writer: writtenType });
    }
  }
}

function messagesOf(file: DescFile): DescMessage[] {
  return Array.from(nestedTypes(file)).filter((type) => type.kind === "message");
}

/** Pairs the fields that have the same number in both messages. */
function matchFields({ reader, writer }: Pair<DescMessage>): Pair<DescField>[] {
  const writerFields = new Map(writer.fields.map((field) => [field.number, field]));
  return reader.fields.flatMap((field) => {
    const written = writerFields.get(field.number);
    return written === undefined ? [] : [{ reader: field, writer: written }];
  });
}

/** Confluent's registry compares a field only if it has not moved into or out of a oneof. */
function* compareDeclarations(
  messages: Pair<DescMessage>,
  fields: readonly Pair<DescField>[],
): Generator<Incompatibility> {
  yield* compareRequired(
    messages,
    fields.filter(({ writer }) => writer.oneof === undefined),
  );
  const unmoved = fields.filter(({ reader, writer }) => reader.oneof?.name === writer.oneof?.name);
  for (const pair of unmoved) {
    const isSameType = encodingOf(pair.reader) === encodingOf(pair.writer);
    const reason = isSameType ? compareLabels(pair) : typeMismatch(pair);
    if (reason !== null) yield problem(pair.reader, reason);
  }
  const kept = new Set(unmoved.map(({ writer }) => writer));
  const fieldsByOneof = Map.groupBy(fields, ({ reader }) => reader.oneof);
  for (const oneof of messages.reader.oneofs) {
    const members = fieldsByOneof.get(oneof) ?? [];
    const moved = members.findLast(({ writer }) => writer.oneof === undefined);
    if (moved !== undefined && members.length > 1) yield movedIntoOneof(moved.reader, oneof);
    const original = messages.writer.oneofs.find(({ name }) => name === oneof.name)?.fields ?? [];
    for (const field of original.filter((member) => !kept.has(member)))
      yield missingFromOneof(field, oneof);
  }
}

/** A numeric field may gain or lose a label, but it may not exchange one for another. */
function compareLabels({ reader, writer }: Pair<DescField>): string | null {
  const isNumber = reader.message === undefined && encodingOf(reader) !== "bytes";
  const [read, written] = [labelOf(reader), labelOf(writer)];
  if (!isNumber || read === null || written === null || read === written) return null;
  return `is ${read} in the reader's schema, but ${written} in the writer's`;
}

function labelOf(field: DescField): string | null {
  if (field.fieldKind === "list") return "repeated";
  if (isRequired(field)) return "required";
  return field.presence === Presence.EXPLICIT ? "optional" : null;
}

function* compareRequired(
  { reader, writer }: Pair<DescMessage>,
  fields: readonly Pair<DescField>[],
): Generator<Incompatibility> {
  const matched = new Set(fields.flatMap((pair) => [pair.reader, pair.writer]));
  const isUnmatchedAndRequired = (field: DescField) => isRequired(field) && !matched.has(field);
  for (const field of reader.fields.filter(isUnmatchedAndRequired)) {
    yield problem(field, "is required in the reader's schema, but missing from the writer's");
  }
  for (const field of writer.fields.filter(isUnmatchedAndRequired)) {
    yield problem(field, "is required in the writer's schema, but missing from the reader's");
  }
}

function* compareStrictly(
  { reader, writer }: Pair<DescMessage>,
  fields: readonly Pair<DescField>[],
): Generator<Incompatibility> {
  yield* compareRequired({ reader, writer }, fields);
  for (const pair of fields) {
    const reason = compareFields(pair);
    if (reason !== null) yield problem(pair.reader, reason);
  }
  const fieldsByOneof = Map.groupBy(fields, (pair) => pair.reader.oneof);
  for (const oneof of reader.oneofs) {
    yield* compareOneof(oneof, { writer, fields: fieldsByOneof.get(oneof) ?? [] });
  }
}

function compareFields({ reader, writer }: Pair<DescField>): string | null {
  // A singular field reads the last of several values, unless they are packed into one.
  const losesPackedValues =
    writer.fieldKind === "list" && writer.packed && reader.fieldKind !== "list";
  const isSameType =
    encodingOf(reader) === encodingOf(writer) &&
    reader.message?.typeName === writer.message?.typeName;
  if (!isSameType || losesPackedValues) return typeMismatch({ reader, writer });
  if (isRequired(reader) && !isRequired(writer)) {
    return "is required in the reader's schema, but the writer may omit it";
  }
  return null;
}

/**
 * A reader keeps only one field of a oneof, so the writer must never set two of them. `fields` are
 * the members of the reader's oneof that the writer also has.
 */
function* compareOneof(
  oneof: DescOneof,
  { writer, fields }: { writer: DescMessage; fields: readonly Pair<DescField>[] },
): Generator<Incompatibility> {
  const original =
    writer.oneofs.find(({ name }) => name === oneof.name) ??
    fields.find((pair) => pair.writer.oneof !== undefined)?.writer.oneof;
  if (original === undefined) {
    for (const { reader } of fields.slice(1)) {
      yield problem(
        reader,
        `shares the oneof ${oneof.name} with ${fields[0]?.reader.name} in the reader's schema, ` +
          `but the writer may set both`,
      );
    }
    return;
  }
  for (const { reader } of fields.filter((pair) => pair.writer.oneof !== original)) {
    yield movedIntoOneof(reader, oneof);
  }
  const kept = new Set(fields.map((pair) => pair.writer));
  for (const field of original.fields.filter((member) => !kept.has(member))) {
    yield missingFromOneof(field, oneof);
  }
}

function movedIntoOneof(field: DescField, oneof: DescOneof): Incompatibility {
  return problem(
    field,
    `is in the oneof ${oneof.name} in the reader's schema, ` +
      `but the writer may set it together with that oneof's other fields`,
  );
}

function missingFromOneof(field: DescField, oneof: DescOneof): Incompatibility {
  return problem(field, `is missing from the oneof ${oneof.name} in the reader's schema`);
}

function typeMismatch({ reader, writer }: Pair<DescField>): string {
  return (
    `has the type ${describeType(reader)} in the reader's schema, ` +
    `which cannot read the writer's ${describeType(writer)}`
  );
}

/** Returns a message's name without its package, which the encoding does not depend on. */
function localNameOf({ name, parent }: DescMessage): string {
  return parent === undefined ? name : `${localNameOf(parent)}.${name}`;
}

/** The scalar types that can read each other's values. */
const wireFamilies: Readonly<Record<ScalarType, string>> = {
  [ScalarType.INT32]: "varint",
  [ScalarType.INT64]: "varint",
  [ScalarType.UINT32]: "varint",
  [ScalarType.UINT64]: "varint",
  [ScalarType.BOOL]: "varint",
  [ScalarType.SINT32]: "zigzag",
  [ScalarType.SINT64]: "zigzag",
  [ScalarType.FIXED32]: "fixed32",
  [ScalarType.SFIXED32]: "fixed32",
  [ScalarType.FIXED64]: "fixed64",
  [ScalarType.SFIXED64]: "fixed64",
  [ScalarType.FLOAT]: "float",
  [ScalarType.DOUBLE]: "double",
  [ScalarType.STRING]: "bytes",
  [ScalarType.BYTES]: "bytes",
};

/** Returns a text that is equal for two fields if they can read each other's values. */
function encodingOf(field: DescField): string {
  const value =
    field.message === undefined
      ? wireFamilies[field.scalar ?? ScalarType.INT32]
      : `${isGroup(field) ? "group" : "message"} ${localNameOf(field.message)}`;
  return field.fieldKind === "map" ? `map ${wireFamilies[field.mapKey]} ${value}` : value;
}

function describeType(field: DescField): string {
  const name = (field.message ?? field.enum)?.typeName ?? scalarName(field.scalar ?? 0);
  if (field.fieldKind === "map") return `map<${scalarName(field.mapKey)}, ${name}>`;
  const label = field.fieldKind === "list" ? "repeated " : "";
  return `${label}${isGroup(field) ? "group " : ""}${name}`;
}

function isGroup(field: DescField): boolean {
  return "delimitedEncoding" in field && field.delimitedEncoding;
}

function isRequired(field: DescField): boolean {
  return field.presence === Presence.LEGACY_REQUIRED;
}

function problem(field: DescField, reason: string): Incompatibility {
  const path = `${field.parent.typeName}.${field.name}`;
  return { path, message: `The field ${path} (number ${field.number}) ${reason}.` };
}
