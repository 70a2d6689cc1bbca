import {
  create,
  createFileRegistry,
  type DescFile,
  type FileRegistry,
  fromBinary,
} from "@bufbuild/protobuf";
import {
  type FileDescriptorProto,
  FileDescriptorProtoSchema,
  FileDescriptorSetSchema,
} from "@bufbuild/protobuf/wkt";
import type { ResolvedSchema, Strictness } from "@sordini/model/schemas";
import { nestingDepthMax, SchemaError } from "../format.ts";
import { builtInPaths, findBuiltIn, placeholderDirectory } from "./built-in.ts";
import { link, unknownTypesOf } from "./link.ts";
import { applyOptions, checkOptionDepths } from "./options.ts";
import { type ParsedFile, parseProto } from "./parser.ts";
import type { SourceDetails } from "./print.ts";
import { candidatesFor, definitionsOf, isType, SymbolTable } from "./symbols.ts";
import { validateOptions, validateStructure, validateTypes } from "./validate.ts";

export interface CompiledSchema {
  readonly file: DescFile;
  /** The types of the file and of everything that it imports. */
  readonly registry: FileRegistry;
  readonly details: SourceDetails;
}

/** A registered schema has no file name. This is the name that Confluent's clients give it. */
const rootPath = "default";

/**
 * Compiles `.proto` text or a base64 FileDescriptorProto. Imports come from the schema's
 * dependencies or are built in; they are never read from a disk or a network. Throws SchemaError.
 */
export function compileProto(
  schema: ResolvedSchema,
  strictness: Strictness = "lenient",
): CompiledSchema {
  const loader = new Loader(schema);
  const root = loader.load(rootPath, schema.schema, strictness);
  if (strictness !== "lenient") checkOptionDepths(root);
  // Options need the types of their values, and then change how fields are encoded. So the
  // registry is built once to interpret them, and once more to reflect them.
  const registryWithoutOptions = buildRegistry(loader.files);
  const undefinedOptions = new Map<object, string[]>();
  for (const { parsed, symbols } of loader.sources) {
    inFile(parsed.file.name, () => {
      const isStrict = parsed === root && strictness === "strict";
      const texts = applyOptions(parsed, { symbols, registry: registryWithoutOptions, isStrict });
      for (const [element, options] of texts) undefinedOptions.set(element, options);
      if (isStrict) validateOptions(parsed.file);
    });
  }
  const registry = buildRegistry(loader.files);
  const file = registry.getFile(rootPath);
  if (file === undefined) throw new Error("The registry lacks the file that it was built from");
  const { explicitMapEntries } = root;
  return { file, registry, details: { undefinedOptions, explicitMapEntries } };
}

/** Whether a schema is base64. Valid `.proto` text that is not empty has other characters. */
export function isSerialized(schema: string): boolean {
  return /^[A-Za-z0-9+/]+={0,2}$/.test(schema.trim());
}

/** Parses and links a file and its imports, each of them once. */
class Loader {
  /** The linked files by path, each after its imports. */
  readonly files = new Map<string, FileDescriptorProto>();
  readonly sources: { parsed: ParsedFile; symbols: SymbolTable }[] = [];
  readonly #references: ReadonlyMap<string, string>;
  /** The chain of imports that is being loaded. */
  readonly #importers: string[] = [];

  constructor({ dependencies }: ResolvedSchema) {
    this.#references = new Map(dependencies.map(({ name, schema }) => [name, schema]));
  }

  load(path: string, source: string, strictness: Strictness = "lenient"): ParsedFile {
    const parsed = inFile(path, () => (isSerialized(source) ? decode(source) : parseProto(source)));
    const { file } = parsed;
    file.name = path;
    this.#importers.push(path);
    if (strictness === "strict") this.#checkImportsExist(file);
    for (const imported of file.dependency) this.#import(imported);
    if (strictness !== "strict") this.#addMissingImports(file, strictness);
    this.#importers.pop();
    inFile(path, () => {
      checkHeader(file);
      const symbols = new SymbolTable(file, (imported) => this.#import(imported));
      link(file, symbols);
      if (strictness !== "lenient") validateTypes(file, symbols);
      if (strictness === "strict") validateStructure(file, symbols);
      this.sources.push({ parsed, symbols });
    });
    this.files.set(path, file);
    return parsed;
  }

  #checkImportsExist({ dependency }: FileDescriptorProto): void {
    const missing = dependency.find((path) => !this.#references.has(path) && !findBuiltIn(path));
    if (missing === undefined) return;
    throw new SchemaError(
      `The import "${missing}" is not among the schema's references. ` +
        `Register that file, and add a reference with this name.`,
    );
  }

  /** Confluent's registry finds a type in any reference or built-in file, imported or not. */
  #addMissingImports(file: FileDescriptorProto, strictness: Strictness): void {
    const unknown = unknownTypesOf(file, new SymbolTable(file, (path) => this.#import(path)));
    if (unknown.length === 0) return;
    // Another reference may import this file, so only the root can load all of them.
    const others = (file.name === rootPath ? this.#references : this.files).keys();
    const builtIn = builtInPaths().filter((path) => !this.#references.has(path));
    const pathsByType = new Map<string, string>();
    for (const path of [...builtIn, ...others]) {
      const types = Array.from(definitionsOf(this.#import(path))).filter(isType);
      for (const { name } of types) pathsByType.set(name, path);
    }
    for (const { name, scope } of unknown) {
      let [path] = candidatesFor(name, scope).flatMap((each) => pathsByType.get(each) ?? []);
      if (strictness === "lenient") path ??= this.#addPlaceholder(name);
      if (path !== undefined && !file.dependency.includes(path)) file.dependency.push(path);
    }
  }

  /** Defines an unknown type as an empty message, so that the other fields can still be read. */
  #addPlaceholder(typeName: string): string {
    const parts = typeName.replace(/^\./, "").split(".");
    const name = `${placeholderDirectory}${parts.join(".")}.proto`;
    const messageType = [{ name: parts.pop() ?? "" }];
    this.files.set(
      name,
      create(FileDescriptorProtoSchema, { name, package: parts.join("."), messageType }),
    );
    return name;
  }

  #import(path: string): FileDescriptorProto {
    const loaded = this.files.get(path);
    if (loaded !== undefined) return loaded;
    if (this.#importers.includes(path)) {
      throw new SchemaError(`The file "${path}" imports itself, directly or through other files.`);
    }
    if (this.#importers.length > nestingDepthMax) {
      throw new SchemaError(`Imports may be nested at most ${nestingDepthMax} levels deep.`);
    }
    // An import without a reference counts as empty. It often defines only options.
    const source = this.#references.get(path) ?? findBuiltIn(path) ?? "";
    if (typeof source === "string") return this.load(path, source).file;
    for (const imported of source.proto.dependency) this.#import(imported);
    this.files.set(path, source.proto);
    return source.proto;
  }
}

function decode(base64: string): ParsedFile {
  try {
    const file = fromBinary(FileDescriptorProtoSchema, Buffer.from(base64, "base64"));
    if (file.syntax === "proto2") file.syntax = "";
    const entries = Array.from(definitionsOf(file)).flatMap((each) =>
      each.kind === "message" && each.proto.options?.mapEntry ? [each.proto] : [],
    );
    return { file, options: [], explicitMapEntries: new Set(entries) };
  } catch (cause) {
    throw new SchemaError("The schema is neither .proto text nor a base64 FileDescriptorProto.", {
      cause,
    });
  }
}

function checkHeader(file: FileDescriptorProto): void {
  const components = file.package === "" ? [] : file.package.split(".");
  if (file.package.length > 511 || !components.every((part) => /^[A-Za-z_][\w-]*$/.test(part))) {
    throw new SchemaError("The package must be names joined by dots, in at most 511 characters.");
  }
  if (new Set(file.dependency).size < file.dependency.length) {
    throw new SchemaError("A file is imported twice. Remove one of the imports.");
  }
  if (file.optionDependency.length > 0) {
    throw new SchemaError('"import option" is not supported. Use a plain import.');
  }
}

function buildRegistry(files: ReadonlyMap<string, FileDescriptorProto>): FileRegistry {
  try {
    return createFileRegistry(create(FileDescriptorSetSchema, { file: [...files.values()] }));
  } catch (cause) {
    if (!(cause instanceof Error)) throw cause;
    throw new SchemaError(`The schema's descriptor is invalid: ${cause.message}`, { cause });
  }
}

/** Runs a step for one file. If that file is an import, its errors say so. */
function inFile<T>(path: string, step: () => T): T {
  try {
    return step();
  } catch (cause) {
    if (path === rootPath || !(cause instanceof SchemaError)) throw cause;
    throw new SchemaError(`The import "${path}" is invalid. ${cause.message}`, { cause });
  }
}
