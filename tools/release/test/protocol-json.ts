import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { assert } from "@sordini/base";
import { API, type Checker, SymbolFlags, type Type, TypeFlags } from "typescript/sync";
import { root } from "../src/checkout.ts";

/**
 * Returns the report's lines for the type `Roots` that a module exports. The compiler resolves the
 * types, so it does not matter how they are named, composed or inferred.
 */
export function describeJson(module: string): string[] {
  using scratch = mkdtempDisposableSync(join(tmpdir(), "sordini-protocol-"));
  const config = join(scratch.path, "tsconfig.json");
  const settings = { extends: join(root, "tsconfig.pure.json"), include: [], files: [module] };
  writeFileSync(config, JSON.stringify(settings));
  using stack = new DisposableStack();
  const api = stack.adopt(new API({ cwd: root }), (opened) => opened.close());
  const [project] = api.createSnapshot({ openProjects: [config] }).getProjects();
  assert(project !== undefined, `The compiler cannot open ${module}`);
  const { checker, program } = project;
  const file = program.getSourceFile(module);
  const exports = file && checker.getSymbolAtLocation(file)?.getExports();
  const roots = [...(exports?.values() ?? [])].find(({ name }) => name === "Roots");
  assert(roots !== undefined, `${module} does not export Roots`);
  const fields = fieldsOf(checker, checker.getDeclaredTypeOfSymbol(roots));
  return [...fields].flatMap(([path, types]) => describe(checker, path, types));
}

/** Describes a value that has one of `types`, and everything inside it. */
function describe(checker: Checker, path: string, types: readonly Type[]): string[] {
  const isObject = (type: Type) => type.isObjectType() || type.isIntersectionType();
  const hasVariants = types.filter(isObject).length > 1;
  const kinds = Map.groupBy(types, (type) => {
    assert(!(type.flags & TypeFlags.Any), `The type of ${path} is any, or does not compile`);
    if (type.isStringLiteralType()) return JSON.stringify(type.value);
    if (type.flags & TypeFlags.Undefined) return "absent";
    if (!isObject(type)) return checker.typeToString(type);
    if (checker.isArrayLikeType(type)) return "array";
    return hasVariants ? `object${variantOf(checker, type)}` : "object";
  });
  const inner = [...kinds].flatMap(([kind, members]) => {
    if (!members.every(isObject)) return [];
    const parent = path + kind.replace(/^(object|array)/, "");
    const shapes = members.map((type) => fieldsOf(checker, type));
    return [...new Set(shapes.flatMap((shape) => [...shape.keys()]))].flatMap((name) => {
      const values = shapes.flatMap((shape) => shape.get(name) ?? checker.getUndefinedType());
      return describe(checker, `${parent}.${name}`, [...new Set(values)]);
    });
  });
  const union = [...kinds.keys()].sort().join(" | ");
  return [`${path}: ${union.replace(/false \| (.*)true/, "$1boolean")}`, ...inner];
}

/** Tells an object from the others in its union. Objects with the same result are merged. */
function variantOf(checker: Checker, type: Type): string {
  const fields = fieldsOf(checker, type);
  if (fields.has("error") && fields.has("message")) return "(failure)";
  for (const name of [...fields.keys()].sort()) {
    const [only, ...others] = fields.get(name) ?? [];
    if (only?.isLiteralType() && others.length === 0) return `(${name}=${only.value})`;
  }
  return "";
}

/** Maps each field to the members of its union. The entries of an array or a record are `*`. */
function fieldsOf(checker: Checker, type: Type): Map<string, readonly Type[]> {
  const fields = new Map<string, readonly Type[]>();
  const membersOf = (value: Type) => (value.isUnionType() ? value.getTypes() : [value]);
  for (const { valueType } of checker.getIndexInfosOfType(type)) {
    if (!(valueType.flags & TypeFlags.Never)) fields.set("*", membersOf(valueType));
  }
  if (checker.isArrayType(type)) return fields;
  const isTuple = checker.isArrayLikeType(type);
  for (const field of checker.getPropertiesOfType(type)) {
    if (isTuple && !/^\d+$/.test(field.name)) continue;
    const absent = field.flags & SymbolFlags.Optional ? [checker.getUndefinedType()] : [];
    const value = checker.getTypeOfSymbol(field) ?? checker.getAnyType();
    fields.set(field.name, [...membersOf(value), ...absent]);
  }
  return fields;
}
