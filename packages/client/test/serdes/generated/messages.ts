// Generates Protobuf schemas with every kind of field, and valid values for protobuf-es's `create`.
import { type DescField, type DescMessage, ScalarType } from "@bufbuild/protobuf";
import { doubles, keys, type Random, strings } from "./random.ts";

const integers = ["int", "uint", "sint", "fixed", "sfixed"].flatMap((kind) => [
  `${kind}32`,
  `${kind}64`,
]);
const keyTypes = [...integers, "string", "bool"];
const wrappers = [
  "Double",
  "Float",
  "Int64",
  "UInt64",
  "Int32",
  "UInt32",
  "Bool",
  "String",
  "Bytes",
];
const wellKnown = ["Struct", "Value", "ListValue", "Timestamp"];

/** The messages are `M` and `N`, which may contain each other. */
export function protoText(random: Random): string {
  const syntax = random.pick(['syntax = "proto2"', 'syntax = "proto3"', 'edition = "2023"']);
  const [isProto2, isEdition] = [syntax.includes("proto2"), syntax.includes("edition")];
  const typeOf = () =>
    random.pick([
      random.pick(keyTypes),
      random.pick(keyTypes),
      random.pick(["string", "bytes", "float", "double", "E"]),
      random.pick(["M", "N", "E"]),
      `google.protobuf.${random.pick([random.pick(wellKnown), `${random.pick(wrappers)}Value`])}`,
    ]);
  const optionsOf = (type: string, isList: boolean) => {
    const options = [];
    if (/^\w+64$/.test(type)) options.push("jstype = JS_STRING");
    if (isList && integers.includes(type) && !isEdition) options.push(`packed = ${isProto2}`);
    if (isEdition && /^[MN]$/.test(type)) options.push("features.message_encoding = DELIMITED");
    if (isEdition && !isList && keyTypes.includes(type))
      options.push("features.field_presence = IMPLICIT");
    if (isProto2 && !isList && integers.includes(type)) options.push("default = 7");
    return options.length > 0 && random.below(2) === 0 ? `[${random.pick(options)}]` : "";
  };
  const fieldOf = (index: number) => {
    const type = typeOf();
    const number = random.pick([20, 20, 2_060, 536_870_911]) - 2 * index;
    const end = `field_${index} = ${number}`;
    const isRequired = isProto2 && keyTypes.includes(type) && random.below(4) === 0;
    const label = isEdition ? "" : random.pick([isProto2 ? "optional" : "", "optional"]);
    const single = `${isRequired ? "required" : label} ${type} ${end} ${optionsOf(type, false)};`;
    return random.pick([
      single,
      single,
      isProto2 ? `optional group Group${index} = ${number} { optional ${type} a = 1; }` : single,
      `repeated ${type} ${end} ${optionsOf(type, true)};`,
      `map<${random.pick(keyTypes)}, ${type}> ${end};`,
      `oneof choice_${index} { ${type} ${end}; ${typeOf()} other_${index} = ${number - 1}; }`,
    ]);
  };
  const files = ["wrappers", "timestamp", "struct"];
  const imports = files.map((file) => `import "google/protobuf/${file}.proto";`).join("");
  const messages = ["M", "N"].map(
    (name) => `message ${name} { ${random.list(9, fieldOf).join(" ")} }`,
  );
  return `${syntax}; ${imports} enum E { X = 0; Y = 1; Z = -2; } ${messages.join(" ")}`;
}

export function initOf(random: Random, message: DescMessage, depth = 3): Record<string, unknown> {
  const init: Record<string, unknown> = {};
  for (const field of message.fields) {
    const isRequired = field.proto.label === 2;
    if (!isRequired && (depth <= 0 || random.below(4) === 0)) continue;
    const item = () => itemOf(random, field, depth - 1);
    const { localName, oneof } = field;
    if (oneof !== undefined) init[oneof.localName] = { case: localName, value: item() };
    else if (field.fieldKind === "list") init[localName] = random.list(3, item);
    else if (field.fieldKind !== "map") init[localName] = item();
    else {
      const key = () =>
        field.mapKey === ScalarType.STRING ? random.pick(keys) : scalarOf(random, field.mapKey);
      init[localName] = Object.fromEntries(random.list(3, () => [String(key()), item()]));
    }
  }
  return init;
}

function itemOf(random: Random, field: DescField, depth: number): unknown {
  const { message } = field;
  if (field.enum !== undefined) return random.pick([0, 1, -2, 5]);
  if (message === undefined) return scalarOf(random, field.scalar!);
  if (message.name === "Struct" && field.parent.name !== "Value") return structOf(random, 2);
  const isBare = field.fieldKind === "message" && field.oneof === undefined;
  if (isBare && message.file.name.endsWith("wrappers"))
    return itemOf(random, message.fields[0]!, 0);
  return initOf(random, message, depth);
}

function structOf(random: Random, depth: number): object {
  const value = (): unknown =>
    depth > 0 && random.below(3) === 0
      ? random.pick([structOf(random, depth - 1), [structOf(random, depth - 1), [], null, 0]])
      : random.pick([null, undefined, true, false, random.pick(strings), random.pick(doubles)]);
  return Object.fromEntries(random.list(3, () => [random.pick(keys), value()]));
}

function scalarOf(random: Random, type: ScalarType): unknown {
  const name = ScalarType[type];
  if (name === "STRING") return random.pick(strings);
  if (name === "BOOL") return random.below(2) === 0;
  if (name === "BYTES") return new Uint8Array(random.pick([0, 1, 125, 126, 16_380])).fill(200);
  if (name === "DOUBLE") return random.pick([...doubles, Number.NaN]);
  if (name === "FLOAT") return random.pick([0, -0, 0.1, 1e21, -Infinity]);
  const bits = name.endsWith("64") ? 64 : 32;
  const signed = random.integer(bits);
  const integer = /^(U|FIXED)/.test(name) ? BigInt.asUintN(bits, signed) : signed;
  return bits === 32 ? Number(integer) : random.pick([integer, String(integer)]);
}
