import { hyphenatedUuid } from "@sordini/base";
import { widenFloat } from "../floats.ts";
import {
  type FieldKind,
  fieldKindsOf,
  fitLong,
  itemBytes,
  noteProblem,
  type ReadNotes,
  type ScalarKind,
  type Shape,
  ShapeBudget,
  type Typed,
  type TypedCodec,
} from "../typed.ts";
import { Decoder } from "./decode.ts";
import { encodeDefault } from "./encode.ts";
import {
  decimalSizeMax,
  type DecimalType,
  decimalTypeOf,
  formatDecimal,
  isUuid,
  timeTypeOf,
  unscaledOf,
} from "./logical-types.ts";
import { Input } from "./read-value.ts";
import type { ArrayType, AvroType, Field, MapType, UnionType } from "./types.ts";

class TypedInput extends Input {
  /** The JSON parts of a payload share one limit on their size. */
  decoder: Decoder | undefined;
}

type Reader = Typed<TypedInput>;

interface Scope {
  readonly budget: ShapeBudget;
  readonly parents: readonly AvroType[];
}

/** Reads Avro's binary encoding into typed values. */
export function typedAvro(type: AvroType): TypedCodec {
  const { shape, read } = readerOf(type, { budget: new ShapeBudget(), parents: [] });
  const message = { name: null, isExpected: true, shape };
  return {
    messages: [message],
    read(payload, notes) {
      const input = new TypedInput(payload);
      const value = read(input, notes);
      if (input.remaining > 0) throw input.mismatch(`${input.remaining} bytes are left over`);
      return { message, value };
    },
  };
}

function readerOf(type: AvroType, at: Scope): Reader {
  switch (type.kind) {
    case "null":
      return { shape: { kind: "json", isNullable: true, fieldKinds: [] }, read: () => null };
    case "boolean":
      return scalar("boolean", (input) => input.boolean());
    case "int":
    case "long":
      return integerReader(type);
    case "float":
      return scalar("double", (input) => widenFloat(input.float()));
    case "double":
      return scalar("double", (input) => input.double());
    case "string":
      return scalar("string", (input) => input.string());
    case "bytes":
      return bytesReader(type, (input) => input.bytes());
    case "fixed":
      return bytesReader(type, (input) => input.fixed(type.size));
    case "enum":
      return scalar("string", (input) => input.choose(type.symbols), "symbol");
    case "array":
    case "map":
      return blocksReader(type, at);
    case "union":
      return unionReader(type, at);
    case "record": {
      if (!at.budget.admits(type, type.fields.size, at.parents)) return jsonReader(type);
      const inner = { ...at, parents: [...at.parents, type] };
      const fields = Array.from(type.fields.values(), (field) => fieldReader(field, inner));
      const shapes = fields.map(({ name, shape }): [string, Shape] => [name, shape]);
      return {
        shape: { kind: "record", name: type.name, fields: shapes },
        read: (input, notes) => fields.map(({ read }) => read(input, notes)),
      };
    }
  }
}

function fieldReader(field: Field, at: Scope): Reader & { name: string } {
  const { shape, read } = readerOf(field.type, at);
  const readDefault = (notes: ReadNotes): unknown => {
    const bytes = encodeDefault(field);
    return bytes && read(new TypedInput(bytes), notes);
  };
  return { name: field.name, shape: { ...shape, aliases: field.aliases, readDefault }, read };
}

function scalar(kind: ScalarKind, read: Reader["read"], fieldKind?: FieldKind): Reader {
  return { shape: { kind, ...(fieldKind && { fieldKinds: [fieldKind] }) }, read };
}

const dayMicros = 86_400_000_000n;

function integerReader(type: AvroType): Reader {
  const read = (input: Input) => (type.kind === "int" ? BigInt(input.int()) : input.long());
  if (type.kind === "union" || timeTypeOf(type) === null) return scalar("long", read);
  const name = type.attributes.get("logicalType") as string;
  if (name === "date") return scalar("date", (input) => input.int());
  const factor = name.endsWith("millis") ? 1000n : 1n;
  if (name.startsWith("time-")) {
    return scalar("time", (input, notes) => {
      const micros = read(input) * factor;
      return micros >= 0n && micros < dayMicros
        ? micros
        : noteProblem(notes, "a time is out of range");
    });
  }
  const kind = name.startsWith("local") ? "local_timestamp" : "timestamp";
  if (name.endsWith("nanos")) return scalar(`${kind}_ns`, read);
  return scalar(kind, (input, notes) => fitLong(read(input) * factor, notes));
}

function bytesReader(type: AvroType, read: (input: Input) => Buffer): Reader {
  const fieldKind = type.kind === "fixed" ? "symbol" : "text";
  if (isUuid(type)) return scalar("string", (input) => hyphenatedUuid(read(input)), fieldKind);
  const decimal = decimalTypeOf(type);
  // The copy does not keep the whole fetch response in memory.
  if (decimal === null) return scalar("bytes", (input) => Buffer.from(read(input)), fieldKind);
  return decimalReader(decimal, (input) => {
    const bytes = read(input);
    if (bytes.length > decimalSizeMax) throw input.mismatch("a decimal is too long");
    return bytes;
  });
}

function decimalReader(decimal: DecimalType, read: (input: Input) => Buffer): Reader {
  if (decimal.precision > 38) {
    return scalar("string", (input) => formatDecimal(read(input), decimal), "number");
  }
  const precision = decimal.precision > 18 ? 38 : 18;
  const max = 10n ** BigInt(precision) - 1n;
  const min = -max;
  return {
    shape: { kind: "decimal", precision, scale: decimal.scale },
    read(input, notes) {
      const value = unscaledOf(read(input));
      return value >= min && value <= max
        ? value
        : noteProblem(notes, "a decimal has too many digits");
    },
  };
}

function blocksReader(type: ArrayType | MapType, at: Scope): Reader {
  if (!at.budget.admits(type, 1, at.parents)) return jsonReader(type);
  const isMap = type.kind === "map";
  const inner = { ...at, parents: [...at.parents, type] };
  const { shape, read } = readerOf(isMap ? type.values : type.items, inner);
  return {
    shape: { kind: isMap ? "map" : "list", item: shape },
    read(input, notes) {
      const items: unknown[] = [];
      const keys = isMap ? new Set<string>() : null;
      for (let count = input.number(); count !== 0; count = input.number()) {
        // A negative count is followed by the size of the block, which only helps to skip it.
        if (count < 0) input.number();
        input.countValues(Math.abs(count));
        for (let left = Math.abs(count); left > 0; left--) {
          if (keys === null) {
            items.push(read(input, notes));
            continue;
          }
          const entry = { key: input.string(), value: read(input, notes) };
          // Readers of Parquet refuse a map that repeats a key.
          if (keys.has(entry.key)) noteProblem(notes, "a map repeats a key");
          else items.push(entry);
          keys.add(entry.key);
        }
      }
      notes.extraBytes += items.length * itemBytes;
      return items;
    },
  };
}

/** Only an optional value has a type of its own. */
function unionReader(union: UnionType, at: Scope): Reader {
  const branches = union.branches.filter(({ kind }) => kind !== "null");
  const isNullable = branches.length < union.branches.length;
  const [only, ...others] = branches;
  if (only === undefined || others.length > 0) {
    // With no budget, records and collections are JSON, and take none from the other fields.
    const flat = { ...at, budget: new ShapeBudget(0) };
    const fieldKinds = branches.flatMap((branch) => fieldKindsOf(readerOf(branch, flat).shape));
    return { ...jsonReader(union), shape: { kind: "json", isNullable, fieldKinds } };
  }
  const { shape, read } = readerOf(only, at);
  return {
    shape: { ...shape, isNullable },
    read: (input, notes) => (input.choose(union.branches) === only ? read(input, notes) : null),
  };
}

function jsonReader(type: AvroType): Reader {
  return scalar("json", (input, notes: ReadNotes) => {
    const text = (input.decoder ??= new Decoder(input)).value(type, 0);
    notes.extraBytes += text.length;
    return text === "null" ? null : text;
  });
}
