import type {
  DescriptorProto,
  EnumDescriptorProto,
  FieldDescriptorProto,
  FileDescriptorProto,
  MethodDescriptorProto,
} from "@bufbuild/protobuf/wkt";
import { quoted } from "@sordini/base";
import { SchemaError } from "../format.ts";

/** Something that has a name in a `.proto` file. */
export type Definition = {
  /** The full name without a leading dot, such as "shop.Order.id". */
  readonly name: string;
  /** The full name of the enclosing package, message or service. */
  readonly scope: string;
} & (
  | { readonly kind: "message"; readonly proto: DescriptorProto }
  | { readonly kind: "enum"; readonly proto: EnumDescriptorProto }
  | { readonly kind: "field" | "extension"; readonly proto: FieldDescriptorProto }
  | { readonly kind: "method"; readonly proto: MethodDescriptorProto }
  | { readonly kind: "package" | "service" | "oneof" | "enum value" }
);

type Kind = Definition["kind"];

/** Every field repeats the full name of its message, so a long one would multiply in memory. */
const fullNameLengthMax = 511;

/** The names that one file can use: its own, and those of the files that it imports. */
export class SymbolTable {
  /** The full names that are defined more than once. */
  readonly duplicates: string[] = [];
  readonly #definitions = new Map<string, Definition>();
  readonly #countsBySimpleName = new Map<string, number>();

  /** `findFile` returns the file for an import's path. */
  constructor(file: FileDescriptorProto, findFile: (path: string) => FileDescriptorProto) {
    const imports = new Set(file.dependency.map(findFile));
    // The loop also visits the files that it adds, because public imports are transitive.
    for (const imported of imports) {
      for (const path of publicImports(imported)) imports.add(findFile(path));
    }
    for (const visible of [...imports, file]) {
      for (const definition of definitionsOf(visible)) this.#add(definition);
    }
  }

  get(fullName: string): Definition | undefined {
    return this.#definitions.get(fullName.replace(/^\./, ""));
  }

  /** Returns the definition in the innermost scope that has the whole name. */
  resolve(name: string, scope: string, kinds: readonly Kind[]): Definition | undefined {
    return candidatesFor(name, scope)
      .map((candidate) => this.#definitions.get(candidate))
      .find((found) => found !== undefined && kinds.includes(found.kind));
  }

  /** Whether exactly one definition, in any scope, has this name as its last component. */
  isUnique(simpleName: string): boolean {
    return this.#countsBySimpleName.get(simpleName) === 1;
  }

  #add(definition: Definition): void {
    if (definition.name.length > fullNameLengthMax) {
      throw new SchemaError(
        `The full name ${quoted(definition.name)} is longer than ${fullNameLengthMax} characters.`,
      );
    }
    const earlier = this.#definitions.get(definition.name);
    if (earlier?.kind === "package" && definition.kind === "package") return;
    if (earlier !== undefined) this.duplicates.push(definition.name);
    if (earlier === undefined || isType(definition))
      this.#definitions.set(definition.name, definition);
    const simpleName = definition.name.slice(definition.name.lastIndexOf(".") + 1);
    this.#countsBySimpleName.set(simpleName, (this.#countsBySimpleName.get(simpleName) ?? 0) + 1);
  }
}

export function isType({ kind }: Definition): boolean {
  return kind === "message" || kind === "enum";
}

/** Returns the full names that a name may mean in a scope, starting with the innermost. */
export function candidatesFor(name: string, scope: string): string[] {
  if (name.startsWith(".")) return [name.slice(1)];
  return enclosingScopes(scope).map((outer) => qualify(outer, name));
}

export function qualify(scope: string, name: string): string {
  return scope === "" ? name : `${scope}.${name}`;
}

/** Returns "a.b", "a" and "" for "a.b". */
export function enclosingScopes(scope: string): string[] {
  const parts = scope === "" ? [] : scope.split(".");
  return [...parts.map((_, dropped) => parts.slice(0, parts.length - dropped).join(".")), ""];
}

/** Lists everything that a file defines, at any depth. */
export function* definitionsOf(file: FileDescriptorProto): Generator<Definition> {
  const scopes = enclosingScopes(file.package);
  for (const [index, name] of scopes.slice(0, -1).entries()) {
    yield { kind: "package", name, scope: scopes[index + 1] ?? "" };
  }
  yield* definitionsIn(file.package, { ...file, nestedType: file.messageType });
  for (const service of file.service) {
    const scope = qualify(file.package, service.name);
    yield { kind: "service", name: scope, scope: file.package };
    for (const proto of service.method) yield { kind: "method", proto, ...named(scope, proto) };
  }
}

function* definitionsIn(
  scope: string,
  container: Pick<DescriptorProto, "nestedType" | "enumType" | "extension">,
): Generator<Definition> {
  for (const message of container.nestedType) {
    const name = qualify(scope, message.name);
    yield { kind: "message", proto: message, name, scope };
    for (const proto of message.field) yield { kind: "field", proto, ...named(name, proto) };
    for (const oneof of message.oneofDecl) yield { kind: "oneof", ...named(name, oneof) };
    yield* definitionsIn(name, message);
  }
  for (const proto of container.enumType) {
    yield { kind: "enum", proto, ...named(scope, proto) };
    // As in C++, the values of an enum are its siblings, not its children.
    for (const value of proto.value) yield { kind: "enum value", ...named(scope, value) };
  }
  for (const proto of container.extension) {
    yield { kind: "extension", proto, ...named(scope, proto) };
  }
}

function named(scope: string, element: { readonly name: string }) {
  return { name: qualify(scope, element.name), scope };
}

function publicImports(file: FileDescriptorProto): string[] {
  return file.dependency.filter((_, index) => file.publicDependency.includes(index));
}
