import {
  type FieldDescriptorProto,
  type FileDescriptorProto,
  FieldDescriptorProto_Type as Type,
} from "@bufbuild/protobuf/wkt";
import { SchemaError } from "../format.ts";
import { defaultJsonName } from "./literals.ts";
import { type Definition, definitionsOf, type SymbolTable } from "./symbols.ts";

/**
 * Completes a descriptor as protoc does: every type name becomes a full name, and every field gets
 * its JSON name. Throws if a type is unknown.
 */
export function link(file: FileDescriptorProto, symbols: SymbolTable): void {
  for (const definition of definitionsOf(file)) {
    const findMessage = (name: string) => `.${findType(name, definition, ["message"]).name}`;
    if (definition.kind === "method") {
      definition.proto.inputType = findMessage(definition.proto.inputType);
      definition.proto.outputType = findMessage(definition.proto.outputType);
    }
    if (definition.kind === "extension")
      definition.proto.extendee = findMessage(definition.proto.extendee);
    if (definition.kind === "field" || definition.kind === "extension")
      linkField(definition.proto, definition);
  }

  function linkField(field: FieldDescriptorProto, definition: Definition): void {
    if (field.jsonName === "") field.jsonName = defaultJsonName(field.name);
    if (field.typeName === "") return;
    const type = findType(field.typeName, definition, ["message", "enum"]);
    field.typeName = `.${type.name}`;
    if (type.kind === "enum") field.type = Type.ENUM;
    else if (field.type !== Type.GROUP) field.type = Type.MESSAGE;
  }

  function findType(
    name: string,
    definition: Definition,
    kinds: ("message" | "enum")[],
  ): Definition {
    const type = symbols.resolve(name, definition.scope, kinds);
    if (type !== undefined) return type;
    throw new SchemaError(
      `The ${definition.kind} ${definition.name} uses "${name}", which is not a known ` +
        `${kinds.join(" or ")}. Define it, or import its file and add a reference.`,
    );
  }
}

/** Lists the type names that `link` would not find, each with the scope that uses it. */
export function unknownTypesOf(file: FileDescriptorProto, symbols: SymbolTable) {
  return Array.from(definitionsOf(file))
    .flatMap((definition) =>
      typeNamesIn(definition).map((name) => ({ name, scope: definition.scope })),
    )
    .filter(({ name, scope }) => name !== "" && !symbols.resolve(name, scope, ["message", "enum"]));
}

function typeNamesIn(definition: Definition): string[] {
  if (definition.kind === "method")
    return [definition.proto.inputType, definition.proto.outputType];
  if (definition.kind !== "field" && definition.kind !== "extension") return [];
  return [definition.proto.typeName, definition.proto.extendee];
}
