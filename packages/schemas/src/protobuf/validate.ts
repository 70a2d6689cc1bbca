// The rules of the Protobuf language that go beyond its grammar.
import { isFieldSet } from "@bufbuild/protobuf";
import {
  type DescriptorProto,
  type EnumDescriptorProto,
  type FieldDescriptorProto,
  FieldDescriptorProtoSchema,
  type FileDescriptorProto,
  FieldDescriptorProto_Label as Label,
  FieldDescriptorProto_Type as Type,
} from "@bufbuild/protobuf/wkt";
import { SchemaError } from "../format.ts";
import { fieldNumberMax, scalarName } from "./literals.ts";
import { type Definition, definitionsOf, isType, type SymbolTable } from "./symbols.ts";

interface Context {
  readonly file: FileDescriptorProto;
  readonly symbols: SymbolTable;
}

/** A range of numbers, including both ends, and what uses it, such as "the field id". */
interface NumberUse {
  readonly first: number;
  readonly last: number;
  readonly usedBy: string;
}

const fieldProperties = FieldDescriptorProtoSchema.field;

/** Checks the few rules that Confluent's registry also enforces. */
export function validateTypes(file: FileDescriptorProto, symbols: SymbolTable): void {
  const typeNames = new Set<string>();
  throwFirstProblem(file, (definition) => {
    if (definition.kind === "field") return checkMap(definition.proto, symbols);
    if (!isType(definition)) return null;
    if (typeNames.has(definition.name)) return "is defined twice. Rename one of them";
    typeNames.add(definition.name);
    return null;
  });
}

/** Checks the fields, numbers and names of a linked file. It does not depend on options. */
export function validateStructure(file: FileDescriptorProto, symbols: SymbolTable): void {
  const context = { file, symbols };
  const [duplicate] = symbols.duplicates;
  if (duplicate !== undefined) {
    throw new SchemaError(`The name ${duplicate} is defined twice. Rename one of them.`);
  }
  throwFirstProblem(file, (definition) => {
    if (definition.name.includes("-")) return "has a hyphen in its name";
    switch (definition.kind) {
      case "message":
        return checkMessage(definition.proto, context);
      case "field":
        return checkField(definition.proto, context);
      case "extension":
        return checkField(definition.proto, context) ?? checkExtension(definition.proto, context);
      default:
        return null;
    }
  });
}

/** Checks the rules that depend on options, such as `allow_alias` and `packed`. */
export function validateOptions(file: FileDescriptorProto): void {
  throwFirstProblem(file, (definition) => {
    if (definition.kind === "enum") return checkEnum(definition.proto, file);
    return definition.kind === "field" ? checkPacked(definition.proto) : null;
  });
}

/** `check` returns the end of a sentence about the definition, or null if it is valid. */
function throwFirstProblem(
  file: FileDescriptorProto,
  check: (definition: Definition) => string | null,
): void {
  for (const definition of definitionsOf(file)) {
    const problem = check(definition);
    if (problem === null) continue;
    throw new SchemaError(`The ${definition.kind} ${definition.name} ${problem}.`);
  }
}

function checkMessage(message: DescriptorProto, { file }: Context): string | null {
  if (file.syntax === "proto3" && message.extensionRange.length > 0) {
    return "has an extension range, which proto3 does not allow";
  }
  const ranges = [
    ...message.reservedRange.map((range) => ({ ...range, usedBy: "a reserved range" })),
    ...message.extensionRange.map((range) => ({ ...range, usedBy: "an extension range" })),
  ].map(({ start, end, usedBy }) => ({ first: start, last: end - 1, usedBy }));
  if (ranges.some(({ first, last }) => first < 1 || last > fieldNumberMax)) {
    return `has a range that is not between 1 and ${fieldNumberMax}`;
  }
  return (
    checkNumbers([...ranges, ...numberUses(message.field, "field")]) ??
    checkReservedNames(message.field, message.reservedName) ??
    checkOneofs(message) ??
    (file.syntax === "" ? null : checkJsonNames(message))
  );
}

function checkOneofs(message: DescriptorProto): string | null {
  const members = message.field.filter((field) => isFieldSet(field, fieldProperties.oneofIndex));
  const used = new Set(members.map((field) => field.oneofIndex));
  const empty = message.oneofDecl.find((_, index) => !used.has(index));
  return empty === undefined ? null : `has the oneof ${empty.name}, which needs at least one field`;
}

function checkJsonNames(message: DescriptorProto): string | null {
  const namesByJsonName = new Map<string, string>();
  for (const { name, jsonName } of message.field) {
    const other = namesByJsonName.get(jsonName);
    if (other !== undefined) return `uses the JSON name "${jsonName}" for ${other} and ${name}`;
    namesByJsonName.set(jsonName, name);
  }
  return null;
}

function checkField(field: FieldDescriptorProto, context: Context): string | null {
  if (field.number < 1 || field.number > fieldNumberMax) {
    return `has the number ${field.number}, but numbers must be between 1 and ${fieldNumberMax}`;
  }
  if (field.number >= 19_000 && field.number <= 19_999) {
    return `has the number ${field.number}, but Protobuf reserves 19000 to 19999 for itself`;
  }
  return isFieldSet(field, fieldProperties.defaultValue) ? checkDefault(field, context) : null;
}

function checkDefault(field: FieldDescriptorProto, { file, symbols }: Context): string | null {
  if (file.syntax === "proto3") return "has a default value, which proto3 does not allow";
  const type = symbols.get(field.typeName);
  if (field.label === Label.REPEATED || type?.kind === "message") {
    return "has a default value, which repeated fields and messages cannot have";
  }
  const text = field.defaultValue;
  const isValid =
    type?.kind === "enum"
      ? type.proto.value.some(({ name }) => name === text)
      : isScalarValue(text, scalarName(field.type));
  return isValid ? null : `has the default value ${text}, which is not a value of its type`;
}

function isScalarValue(text: string, type: string): boolean {
  if (type === "bool") return text === "true" || text === "false";
  const bits = /32|64/.exec(type)?.[0];
  if (bits === undefined) return true;
  if (!/^-?\d{1,20}$/.test(text)) return false;
  const value = BigInt(text);
  const isUnsigned = /^(uint|fixed)/.test(type);
  return value === BigInt[isUnsigned ? "asUintN" : "asIntN"](Number(bits), value);
}

const invalidKeyTypes = [Type.FLOAT, Type.DOUBLE, Type.BYTES, Type.MESSAGE, Type.GROUP, Type.ENUM];

function checkMap(field: FieldDescriptorProto, symbols: SymbolTable): string | null {
  const entry = symbols.get(field.typeName);
  if (entry?.kind !== "message" || entry.proto.options?.mapEntry !== true) return null;
  const [key] = entry.proto.field;
  const shape = entry.proto.field.map(({ label, name, number }) => [Label[label], name, number]);
  const isWellFormed =
    field.label === Label.REPEATED && shape.join() === "OPTIONAL,key,1,OPTIONAL,value,2";
  if (!isWellFormed || key === undefined) {
    return `uses the map entry ${entry.name} directly. Declare it as map<key, value>`;
  }
  return invalidKeyTypes.includes(key.type)
    ? "is a map, so its keys must be integers, booleans or strings"
    : null;
}

function checkExtension(field: FieldDescriptorProto, { symbols }: Context): string | null {
  const extendee = symbols.get(field.extendee);
  const ranges = extendee?.kind === "message" ? extendee.proto.extensionRange : [];
  return ranges.some(({ start, end }) => field.number >= start && field.number < end)
    ? null
    : `has the number ${field.number}, which is not in an extension range of ${extendee?.name}`;
}

function checkPacked(field: FieldDescriptorProto): string | null {
  if (field.options?.packed !== true) return null;
  const isNumber = ![Type.STRING, Type.BYTES, Type.MESSAGE, Type.GROUP].includes(field.type);
  return isNumber && field.label === Label.REPEATED
    ? null
    : "is packed, which only repeated numbers, booleans and enums can be";
}

function checkEnum(enumType: EnumDescriptorProto, file: FileDescriptorProto): string | null {
  const [firstValue] = enumType.value;
  if (firstValue === undefined) return "needs at least one value";
  if (file.syntax === "proto3" && firstValue.number !== 0) {
    return "must start with a value whose number is 0";
  }
  const values =
    enumType.options?.allowAlias === true
      ? [...new Map(enumType.value.map((value) => [value.number, value])).values()]
      : enumType.value;
  const ranges = enumType.reservedRange.map(({ start, end }) => ({
    first: start,
    last: end,
    usedBy: "a reserved range",
  }));
  return (
    checkNumbers([...ranges, ...numberUses(values, "value")]) ??
    checkReservedNames(enumType.value, enumType.reservedName)
  );
}

function numberUses(members: readonly { name: string; number: number }[], kind: string) {
  return members.map(({ name, number }): NumberUse => {
    return { first: number, last: number, usedBy: `the ${kind} ${name}` };
  });
}

function checkNumbers(uses: readonly NumberUse[]): string | null {
  let previous: NumberUse | undefined;
  for (const use of uses.toSorted((a, b) => a.first - b.first)) {
    if (use.last < use.first) return `has the range ${use.first} to ${use.last}, which is empty`;
    if (previous !== undefined && use.first <= previous.last) {
      return `uses the number ${use.first} for both ${previous.usedBy} and ${use.usedBy}`;
    }
    previous = use;
  }
  return null;
}

function checkReservedNames(members: readonly { name: string }[], names: string[]): string | null {
  const reserved = new Set(names);
  const member = members.find(({ name }) => reserved.has(name));
  return member === undefined ? null : `uses the name ${member.name}, which it has reserved`;
}
