// Generates schemas of each format, with values for them.
import * as v from "valibot";
import { z } from "zod";
import { doubles, type Generated, keys, names, type Random, strings } from "./random.ts";

const decimals = ["0", "1.50", "-1.28", "1.28", "327.68", "1.505", "1e2", "-99999999999999999.99"];
const bytesOf = (random: Random) => Uint8Array.from(random.list(3, () => random.below(256)));

function avroScalar(random: Random): Generated<unknown> {
  const name = random.typeName();
  const long = () => random.pick([random.integer(64), Number(random.integer(54))]);
  const time = () => new Date(random.pick([0, -86_400_000, 1_700_000_000_123, 8.64e15]));
  const decimal = { logicalType: "decimal", precision: 20, scale: 2 };
  const [schema, value] = random.pick<[unknown, () => unknown]>([
    ["null", () => null],
    ["boolean", () => random.below(2) === 0],
    ["int", () => Number(random.integer(32))],
    ["long", long],
    ["float", () => random.pick(doubles)],
    ["double", () => random.pick(doubles)],
    ["string", () => random.pick(strings)],
    ["bytes", () => bytesOf(random)],
    [{ type: "fixed", name, size: 2 }, () => bytesOf(random)],
    [{ type: "enum", name, symbols: ["A", "a"] }, () => random.pick(["A", "a"])],
    [{ type: "int", logicalType: "date" }, () => random.pick([time, long])()],
    [{ type: "long", logicalType: "timestamp-millis" }, () => random.pick([time, long])()],
    [{ type: "long", logicalType: "timestamp-micros" }, long],
    [{ type: "bytes", ...decimal }, () => random.pick(decimals)],
    [{ type: "fixed", name, size: 1 + random.below(9), ...decimal }, () => random.pick(decimals)],
  ]);
  return { schema, value };
}

export function avroSchema(random: Random, depth = 3): Generated<unknown> {
  const kind = depth === 0 ? "" : random.pick(["", "record", "record", "union", "array", "map"]);
  if (kind === "") return avroScalar(random);
  const inner = () => avroSchema(random, random.below(depth));
  if (kind === "record") return avroRecord(random, inner);
  if (kind === "union") {
    const similar = () => avroRecord(random, () => ({ schema: "int", value: () => 1 }));
    const branches = [inner(), ...random.list(4, () => random.pick([inner, inner, similar])())];
    const nameOf = ({ schema }: Generated<unknown>) =>
      Object(schema).name ?? Object(schema).type ?? schema;
    const plain = branches.filter(({ schema }) => !Array.isArray(schema));
    const unique = [...new Map(plain.map((each) => [nameOf(each), each])).values()];
    if (unique.length === 0) return avroScalar(random);
    return { schema: unique.map(({ schema }) => schema), value: () => random.pick(unique).value() };
  }
  const item = inner();
  if (kind === "map") {
    return { schema: { type: "map", values: item.schema }, value: () => random.map(item) };
  }
  const value = () => random.list(3, () => random.valueOf(item));
  return { schema: { type: "array", items: item.schema }, value };
}

function avroRecord(random: Random, inner: () => Generated<unknown>): Generated<unknown> {
  const name = random.typeName();
  const members = new Map(random.list(4, () => [random.pick(names), inner()] as const));
  const defaults: Record<string, unknown> = { null: null, int: 7, string: "é", double: 0.5 };
  const fields = Array.from(members, ([field, { schema: type }]) => {
    const first = [type].flat()[0];
    return { name: field, type, default: typeof first === "string" ? defaults[first] : undefined };
  });
  const named = () => ({ $typeName: name, ...random.object(members) });
  const value = () => (random.below(4) === 0 ? named() : random.object(members));
  return { schema: { type: "record", name, fields }, value };
}

function protoType(random: Random, message: () => unknown): Generated<string> {
  const long = () => random.pick([BigInt, String, Number])(random.integer(64));
  const [schema, value] = random.pick<[string, () => unknown]>([
    ["string", () => random.pick(strings)],
    ["bool", () => random.below(2) === 0],
    ["bytes", () => bytesOf(random)],
    [random.pick(["int32", "uint32", "sint32", "fixed32"]), () => Number(random.integer(32))],
    [random.pick(["int64", "uint64", "sint64", "sfixed64"]), long],
    [random.pick(["float", "double"]), () => random.pick(doubles)],
    ["E", () => random.below(3)],
    ["M", message],
    ["M", message],
    ["google.protobuf.StringValue", () => random.pick(strings)],
    ["google.protobuf.Timestamp", () => ({ seconds: long(), nanos: random.below(2) })],
    ["google.protobuf.Struct", () => random.map({ schema: null, value: () => [1, { a: null }] })],
  ]);
  return { schema, value };
}

/** The message is `M`, which is the file's first or second. */
export function protoSchema(random: Random): Generated<string> {
  const syntax = random.pick(['syntax = "proto2"', 'syntax = "proto3"', 'edition = "2023"']);
  const labels = syntax.includes("proto2") ? ["optional", "optional", "required"] : [""];
  if (syntax.includes("proto3")) labels.push("optional");
  const members = new Map<string, Generated<unknown>>();
  let depth = 0;
  const value = () => {
    const message = depth++ > 2 ? {} : random.object(members);
    depth--;
    const $unknown = [{ no: 1 + random.below(9), wireType: 0, data: Uint8Array.of(1) }];
    return random.below(6) === 0 ? Object.assign(message, { $typeName: "M", $unknown }) : message;
  };
  const declarations = random.list(5, (index) => {
    const [name, number] = [names[index] as string, 9 - index];
    const item = protoType(random, value);
    const add = (make: () => unknown) => members.set(name, { schema: null, value: make });
    const kind = random.pick(["", "", "", "repeated", "map", "oneof"]);
    if (kind === "") add(item.value);
    if (kind === "repeated") add(() => random.list(3, () => random.valueOf(item)));
    if (kind === "map") add(() => random.map(item));
    if (kind === "oneof") add(() => ({ case: `${name}1`, value: random.valueOf(item) }));
    if (kind === "oneof") return `oneof ${name} { ${item.schema} ${name}1 = ${number}; }`;
    if (kind !== "map") return `${kind || random.pick(labels)} ${item.schema} ${name} = ${number};`;
    return `map<${random.pick(["string", "string", "int64"])}, ${item.schema}> ${name} = ${number};`;
  });
  const files = ["wrappers", "timestamp", "struct"];
  const imports = files.map((file) => `import "google/protobuf/${file}.proto";`).join("");
  const before = `${imports} enum E { X = 0; Y = 1; } ${random.pick(["", "message First {}"])}`;
  return { schema: `${syntax}; ${before} message M { ${declarations.join(" ")} }`, value };
}

/** The same schema in two libraries. */
type Standard = Generated<readonly [z.ZodType, v.GenericSchema]>;

function standardScalar(random: Random): Standard {
  const text = () => random.pick([undefined, random.pick(strings)]);
  const number = () => random.pick([undefined, random.pick(doubles)]);
  const [word, count] = [random.pick(strings), random.pick(doubles)];
  const lengthOf = (each: string) => each.length;
  const length = v.pipe(v.string(), v.transform(lengthOf));
  const [inZod, inValibot, value] = random.pick<[z.ZodType, v.GenericSchema, () => unknown]>([
    [z.string(), v.string(), () => random.pick(strings)],
    [z.number(), v.number(), () => random.pick(doubles)],
    [z.string().min(1).default(word), v.optional(v.string(), word), text],
    [z.number().default(count), v.nullish(v.number(), count), number],
    [z.string().toUpperCase().optional(), v.optional(v.pipe(v.string(), v.toUpperCase())), text],
    [z.string().transform(lengthOf).prefault(word), v.optional(length, word), text],
    [z.string().catch(word), v.fallback(v.string(), word), text],
    [z.coerce.bigint(), v.bigint(), () => random.integer(64)],
    [z.coerce.date().default(new Date(5)), v.unknown(), () => random.pick([new Date(1), 1, null])],
    [z.unknown(), v.unknown(), () => jsonValue(random, 2)],
  ]);
  return { schema: [inZod, inValibot], value };
}

export function standardSchema(random: Random, depth = 3): Standard {
  if (depth === 0) return standardScalar(random);
  const inner = () => standardSchema(random, random.below(depth));
  const [one, other] = [inner(), inner()];
  const [[z1, v1], [z2, v2]] = [one.schema, other.schema];
  const members = new Map(random.list(4, () => [random.pick(keys), inner()] as const));
  const shape = (library: 0 | 1) =>
    Object.fromEntries(Array.from(members, ([name, { schema }]) => [name, schema[library]]));
  const [zObject, vEntries] = [z.object(shape(0)), shape(1) as v.ObjectEntries];
  const object = () => random.object(members);
  const vObject = v.object(vEntries);
  const total = (each: object) => ({ ...each, total: 7 });
  const [inZod, inValibot, value] = random.pick<[z.ZodType, v.GenericSchema, () => unknown]>([
    [zObject, vObject, object],
    [zObject.prefault({}), v.optional(vObject, {}), object],
    [zObject.catchall(z1), v.looseObject(vEntries), object],
    [zObject.strict().nullable(), v.nullable(v.strictObject(vEntries)), object],
    [zObject.transform(total), v.pipe(vObject, v.transform(total)), object],
    [zObject.and(z.object({ extra: z1.optional() })), v.intersect([vObject, vObject]), object],
    [z.array(z1), v.array(v1), () => random.list(3, () => random.valueOf(one))],
    [z.tuple([z1, z2]), v.tuple([v1, v2]), () => [one.value(), ...random.list(1, other.value)]],
    [z.record(z.string(), z1), v.record(v.string(), v1), () => random.map(one)],
    [z.union([z1, z2]), v.union([v1, v2]), () => random.pick([one, other]).value()],
  ]);
  return { schema: [inZod, inValibot], value };
}

export function jsonValue(random: Random, depth: number): unknown {
  const item = { schema: null, value: () => jsonValue(random, depth - 1) };
  const kind = depth === 0 ? 0 : random.below(4);
  if (kind === 1) return random.list(3, () => random.valueOf(item));
  if (kind > 1) return random.map(item);
  const large = 2n ** 60n + BigInt(random.below(3));
  return random.pick([random.pick(strings), random.pick(doubles), large, -large, new Date(1)]);
}

const numberTexts = [
  ...["1", "-0", "1.5e-7", "9007199254740991", "9007199254740992", "9007199254740993", "1e16"],
  ...["-9007199254740993", "9007199254740993.00", "9007199254740993.5", "9.007199254740993E+15"],
  ...["0.12345678901234567890", "100000000000000000000", "true", "false", "null"],
];

/** The text has repeated keys, escapes, white space, and numbers that round to the same one. */
export function jsonText(random: Random, depth: number): string {
  const space = () => random.pick(["", "", " ", "\n"]);
  const item = () => space() + jsonText(random, depth - 1) + space();
  const key = () => random.pick(['"a"', '"\\u0061"', '"\\\\"', JSON.stringify(random.pick(keys))]);
  const kind = depth === 0 ? 0 : random.below(4);
  if (kind === 1) return `[${random.list(3, item).join()}]`;
  if (kind > 1) return `{${random.list(4, () => `${space()}${key()}${space()}:${item()}`).join()}}`;
  if (random.below(30) === 0) return random.pick(["1e400", "-1E999", "9".repeat(400)]);
  return random.below(4) === 0 ? JSON.stringify(random.pick(strings)) : random.pick(numberTexts);
}
