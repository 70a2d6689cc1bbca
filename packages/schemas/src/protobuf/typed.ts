import {
  type DescField,
  type DescMessage,
  fromBinary,
  type Registry,
  ScalarType,
} from "@bufbuild/protobuf";
import { nestedTypes, reflect, type ReflectMessage } from "@bufbuild/protobuf/reflect";
import { FeatureSet_FieldPresence, isWrapperDesc, type Timestamp } from "@bufbuild/protobuf/wkt";
import { widenFloat } from "../floats.ts";
import { isStackOverflow, SchemaError } from "../format.ts";
import {
  cutToMicros,
  fitLong,
  itemBytes,
  noteProblem,
  type ReadNotes,
  type Shape,
  ShapeBudget,
  type Typed,
  type TypedCodec,
} from "../typed.ts";
import type { CompiledSchema } from "./compile.ts";
import { readIndexPath } from "./index-path.ts";
import { printMessage } from "./json.ts";

interface Scope {
  readonly registry: Registry;
  readonly budget: ShapeBudget;
  readonly parents: readonly DescMessage[];
}

/** Reads Protobuf into typed values. Fields have the names that the schema gives them. */
export function typedProtobuf(schema: CompiledSchema, registry: Registry): TypedCodec {
  const types = Array.from(nestedTypes(schema.file)).filter((type) => type.kind === "message");
  const parts = new Set(
    types.flatMap((type) => type.fields.map(({ message }) => message !== type && message)),
  );
  const readers = new Map(
    types.map((type, index) => {
      const at = { registry, budget: new ShapeBudget(), parents: [] };
      const isExpected = index === 0 || !parts.has(type);
      return [type, { name: type.typeName, isExpected, ...messageReader(type, at) }];
    }),
  );
  return {
    messages: [...readers.values()],
    read(payload, notes) {
      const { message: type, body } = readIndexPath(schema, payload);
      const message = readers.get(type);
      if (message === undefined) throw new SchemaError(`${type.typeName} is not a message`);
      const content = explainFailure(`The payload is not a valid ${type.typeName}`, () =>
        fromBinary(type, body),
      );
      if (hasUnknownFields(content))
        noteProblem(notes, "it has a field that its schema does not declare");
      return { message, value: message.read(reflect(type, content), notes) };
    },
  };
}

function messageReader(type: DescMessage, at: Scope): Typed<ReflectMessage> {
  if (type.typeName === "google.protobuf.Timestamp") {
    return { shape: { kind: "timestamp" }, read: readTimestamp };
  }
  if (isWrapperDesc(type)) return fieldReader(type.fields[0], at);
  const isWellKnown = type.typeName.startsWith("google.protobuf.");
  if (isWellKnown || !at.budget.admits(type, type.fields.length, at.parents)) {
    const isDuration = type.typeName === "google.protobuf.Duration";
    const problem = `A value is not a valid ${type.typeName}`;
    return {
      shape: { kind: "json", fieldKinds: [isDuration ? "symbol" : "json"] },
      read: ({ message }) =>
        explainFailure(problem, () => printMessage(type, message, at.registry)),
    };
  }
  const inner = { ...at, parents: [...at.parents, type] };
  const fields = type.fields.map((field) => ({ field, ...fieldReader(field, inner) }));
  const shapes = fields.map(({ field: { name, number }, shape, read }): [string, Shape] => {
    const readDefault = (notes: ReadNotes) => read(reflect(type), notes);
    // In the JSON mapping, null leaves any field unset.
    return [name, { ...shape, isNullable: true, number, readDefault }];
  });
  return {
    shape: { kind: "record", name: type.typeName, fields: shapes },
    read: (message, notes) => fields.map(({ read }) => read(message, notes)),
  };
}

/** Microseconds cover all years of a Timestamp, and Spark refuses columns of nanoseconds. */
function readTimestamp({ message }: ReflectMessage, notes: ReadNotes): bigint | null {
  const { seconds, nanos } = message as Timestamp;
  return fitLong(seconds * 1_000_000n + cutToMicros(BigInt(nanos), notes), notes);
}

function fieldReader(field: DescField, at: Scope): Typed<ReflectMessage> {
  const { shape, read } = itemReader(field, at);
  if (field.fieldKind === "list" || field.fieldKind === "map") {
    return {
      shape: { kind: field.fieldKind, item: shape },
      read(message, notes) {
        const items =
          field.fieldKind === "list"
            ? Array.from(message.get(field), (item) => read(item, notes))
            : Array.from(message.get(field), ([key, item]) => ({
                key: checkedString(String(key), notes),
                value: read(item, notes),
              }));
        notes.extraBytes += items.length * itemBytes;
        return items;
      },
    };
  }
  const isImplicit = field.presence === FeatureSet_FieldPresence.IMPLICIT;
  return {
    shape,
    read: (message, notes) =>
      isImplicit || message.isSet(field) ? read(message.get(field), notes) : null,
  };
}

function itemReader(field: DescField, at: Scope): Typed<unknown> {
  if (field.message !== undefined) return messageReader(field.message, at) as Typed<unknown>;
  if (field.enum !== undefined) {
    const { value } = field.enum;
    return {
      shape: { kind: "string", fieldKinds: ["symbol"] },
      read: (item) => value[item as number]?.name ?? String(item),
    };
  }
  switch (field.scalar) {
    case ScalarType.BOOL:
      return { shape: { kind: "boolean" }, read: (item) => item };
    case ScalarType.FLOAT:
      return { shape: { kind: "double" }, read: (item) => widenFloat(item as number) };
    case ScalarType.DOUBLE:
      return { shape: { kind: "double" }, read: (item) => item };
    case ScalarType.STRING:
      return {
        shape: { kind: "string" },
        read: (item, notes) => checkedString(item as string, notes),
      };
    case ScalarType.BYTES:
      return { shape: { kind: "bytes" }, read: (item) => Buffer.from(item as Uint8Array) };
    case ScalarType.UINT64:
    case ScalarType.FIXED64:
      return { shape: { kind: "decimal", precision: 38, scale: 0 }, read: (item) => item };
    default:
      return { shape: { kind: "long" }, read: (item) => BigInt(item as number | bigint) };
  }
}

/** In proto2, the decoder replaces invalid bytes with U+FFFD. */
function checkedString(text: string, notes: ReadNotes): string {
  if (text.includes("\ufffd")) noteProblem(notes, "a string may not be UTF-8");
  return text;
}

/** The library throws plain errors for bad data. This turns them into SchemaErrors. */
export function explainFailure<T>(problem: string, convert: () => T): T {
  try {
    return convert();
  } catch (cause) {
    if (!(cause instanceof Error) || isStackOverflow(cause)) throw cause;
    throw new SchemaError(`${problem}: ${cause.message}`, { cause });
  }
}

function hasUnknownFields(value: unknown): boolean {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return false;
  return "$unknown" in value || Object.values(value).some(hasUnknownFields);
}
