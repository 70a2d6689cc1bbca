import type { AvroType } from "./types.ts";

/**
 * Describes what the binary encoding of a type depends on, such as `{id: long}`. It leaves out
 * documentation, defaults and the names of types. An int and a long have the same encoding.
 */
export function avroLayout(root: AvroType): string {
  const records: AvroType[] = [];
  const describe = (type: AvroType): string => {
    if (type.kind === "array") return `array<${describe(type.items)}>`;
    if (type.kind === "map") return `map<${describe(type.values)}>`;
    if (type.kind === "union") return type.branches.map(describe).join(" | ");
    if (type.kind === "enum") return `enum<${type.symbols.join(", ")}>`;
    if (type.kind === "fixed") return `fixed<${type.size}>`;
    if (type.kind !== "record") return type.kind === "int" ? "long" : type.kind;
    if (records.includes(type)) return `record ${records.indexOf(type)}`;
    records.push(type);
    const fields = Array.from(type.fields, ([name, field]) => `${name}: ${describe(field.type)}`);
    return `{${fields.join(", ")}}`;
  };
  return describe(root);
}
