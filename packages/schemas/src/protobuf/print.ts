import {
  createFileRegistry,
  type DescFile,
  type FileRegistry,
  isFieldSet,
  type Message,
} from "@bufbuild/protobuf";
import {
  type DescriptorProto,
  Edition,
  type EnumDescriptorProto,
  type FieldDescriptorProto,
  FieldDescriptorProtoSchema,
  type FileDescriptorProto,
  FieldDescriptorProto_Label as Label,
  type ServiceDescriptorProto,
  SymbolVisibility,
  FieldDescriptorProto_Type as Type,
} from "@bufbuild/protobuf/wkt";
import { schemaBytesMax } from "@sordini/model/schemas";
import { SchemaError } from "../format.ts";
import { placeholderDirectory } from "./built-in.ts";
import {
  defaultJsonName,
  enumNumberMax,
  fieldNumberMax,
  quote,
  scalarName,
  scalarTypes,
} from "./literals.ts";
import { printOptions } from "./print-options.ts";
import { enclosingScopes, qualify, SymbolTable } from "./symbols.ts";

/** The details of `.proto` text that a descriptor cannot represent. */
export interface SourceDetails {
  /** The options that are undefined or invalid, as `name = value`, for each element. */
  readonly undefinedOptions: ReadonlyMap<object, readonly string[]>;
  /** The map entries that were written as messages with `option map_entry = true`. */
  readonly explicitMapEntries: ReadonlySet<DescriptorProto>;
}

export interface PrintOptions {
  /** Sorts the imports, fields and reserved lists. Messages keep their indexes. */
  readonly normalize?: boolean;
  /** Prints nested messages before maps, as Java's client orders them when it parses text. */
  readonly mapsLast?: boolean;
  readonly details?: SourceDetails | undefined;
}

/** Returns the canonical `.proto` text of a file. It has no comments. Throws if it is too long. */
export function printProto(file: DescFile, options: PrintOptions = {}): string {
  const lines = new Printer(file, options).printFile();
  // Indentation, escapes and full names can make the text many times as long as its source.
  const length = lines.reduce((sum, line) => sum + line.length + 1, 0);
  if (length <= schemaBytesMax) return `${lines.join("\n")}\n`;
  throw new SchemaError(
    `The schema's canonical form has ${length} characters; the limit is ${schemaBytesMax}.`,
  );
}

/** Returns a registry with the types of a file and of everything that it imports. */
function registryOf(file: DescFile): FileRegistry {
  const imports = new Map(file.dependencies.map((imported) => [imported.proto.name, imported]));
  return createFileRegistry(file.proto, (path) => imports.get(path));
}

const fieldProperties = FieldDescriptorProtoSchema.field;

/** A type name that starts with one of these words needs a leading dot. */
const keywords = new Set([
  ...scalarTypes.keys(),
  ...["optional", "required", "repeated", "group", "map", "stream", "export", "local"],
  ...["message", "enum", "oneof", "option", "reserved", "extend", "extensions"],
]);

interface Element {
  readonly options?: Message | undefined;
}

/** Each method returns lines without indentation. `scope` is the full name of what encloses it. */
class Printer {
  readonly #file: FileDescriptorProto;
  readonly #settings: PrintOptions;
  readonly #registry: FileRegistry;
  readonly #symbols: SymbolTable;

  constructor(file: DescFile, settings: PrintOptions) {
    this.#file = file.proto;
    this.#settings = settings;
    this.#registry = registryOf(file);
    this.#symbols = new SymbolTable(file.proto, (path) => {
      const imported = this.#registry.getFile(path);
      if (imported === undefined) throw new SchemaError(`The import "${path}" is missing.`);
      return imported.proto;
    });
  }

  /** Messages come before enums, because kafkajs's client uses the first declaration of a file. */
  printFile(): string[] {
    const file = this.#file;
    const scope = file.package;
    const syntax =
      file.syntax === "editions"
        ? `edition = "${Edition[file.edition].replace("EDITION_", "")}";`
        : `syntax = "${file.syntax || "proto2"}";`;
    const imports = file.dependency.flatMap((path, index) => {
      if (path.startsWith(placeholderDirectory)) return [];
      if (file.publicDependency.includes(index)) return `import public ${quote(path)};`;
      return `import ${file.weakDependency.includes(index) ? "weak " : ""}${quote(path)};`;
    });
    return paragraphs([
      scope === "" ? [syntax] : [syntax, `package ${scope};`],
      this.#sorted(imports, (line) => line),
      this.#optionStatements(file),
      ...file.messageType.map((message) => this.#message(message, scope)),
      ...file.enumType.map((enumType) => this.#enum(enumType)),
      ...this.#extensions(file.extension, scope),
      ...file.service.map((service) => this.#service(service)),
    ]);
  }

  #message(message: DescriptorProto, scope: string): string[] {
    const head = `${visibility(message)}message ${message.name}`;
    return block(head, this.#messageBody(message, qualify(scope, message.name)));
  }

  #messageBody(message: DescriptorProto, name: string): string[] {
    const extensionRanges = this.#sorted(message.extensionRange, ({ start }) => start).map(
      (range) => {
        const numbers = printRange({ start: range.start, end: range.end - 1 }, fieldNumberMax);
        return `extensions ${numbers}${brackets(this.#options(range))};`;
      },
    );
    const reserved = message.reservedRange.map(({ start, end }) => ({ start, end: end - 1 }));
    return paragraphs([
      this.#optionStatements(message),
      this.#reserved({ ranges: reserved, names: message.reservedName }, fieldNumberMax),
      ...this.#fieldsAndMessages(message, name),
      ...message.enumType.map((enumType) => this.#enum(enumType)),
      extensionRanges,
      ...this.#extensions(message.extension, name),
    ]);
  }

  /**
   * Maps and groups declare nested messages too, and records name a message by its index. So a
   * nested message is printed before the map or group that would otherwise take its index.
   */
  #fieldsAndMessages(message: DescriptorProto, name: string): string[][] {
    const inlined = this.#inlinedTypes(message, name);
    const inlinedTypes = new Set(inlined.values());
    const pending = [...message.nestedType.entries()].filter(([, type]) => !inlinedTypes.has(type));
    const printed: string[][] = [];
    let fieldLines: string[][] = [];
    let nextIndex = 0;
    for (const fields of this.#members(message)) {
      const inlinedCount = fields.filter((field) => inlined.has(field)).length;
      for (let due = pending[0]; due !== undefined; due = pending[0]) {
        const [index, type] = due;
        if (inlinedCount === 0 || (index > nextIndex && !this.#settings.mapsLast)) break;
        printed.push(fieldLines.flat(), this.#message(type, name));
        fieldLines = [];
        pending.shift();
        nextIndex++;
      }
      nextIndex += inlinedCount;
      const lines = fields.flatMap((field) => this.#field(field, name, inlined.get(field)));
      const oneof = fields[0] && oneofOf(fields[0], message);
      fieldLines.push(
        oneof ? block(`oneof ${oneof.name}`, [...this.#optionStatements(oneof), ...lines]) : lines,
      );
    }
    return [...printed, fieldLines.flat(), ...pending.map(([, type]) => this.#message(type, name))];
  }

  /** Returns each plain field alone, and the fields of each oneof together. */
  #members(message: DescriptorProto): FieldDescriptorProto[][] {
    const fields = this.#sorted(message.field, ({ number }) => number);
    return [...Map.groupBy(fields, (field) => oneofOf(field, message) ?? field).values()];
  }

  /** Finds the nested messages that are printed as part of a map field or a group. */
  #inlinedTypes(message: DescriptorProto, name: string) {
    const indexes = new Map(message.nestedType.map((type, at) => [`.${name}.${type.name}`, at]));
    const lastPlainIndex = message.nestedType.findLastIndex((type) => !type.options?.mapEntry);
    const inlined = new Map<FieldDescriptorProto, DescriptorProto>();
    for (const field of message.field) {
      const index = indexes.get(field.typeName) ?? -1;
      const type = message.nestedType[index];
      if (type === undefined) continue;
      // Java's client counts only the entries that are written as messages, so these must stay.
      const affectsIndexes =
        index < lastPlainIndex && this.#settings.details?.explicitMapEntries.has(type) === true;
      const isMap = type.options?.mapEntry === true && !affectsIndexes;
      if (isMap || field.type === Type.GROUP) inlined.set(field, type);
    }
    return inlined;
  }

  #field(field: FieldDescriptorProto, scope: string, inlined?: DescriptorProto): string[] {
    const tail = `= ${field.number}${brackets(this.#fieldOptions(field))}`;
    if (field.type === Type.GROUP) {
      if (inlined === undefined) {
        throw new SchemaError(
          `The group ${qualify(scope, field.name)} is supported only in a proto2 message.`,
        );
      }
      const body = this.#messageBody(inlined, qualify(scope, inlined.name));
      return block(`${this.#label(field)}group ${inlined.name} ${tail}`, body);
    }
    if (inlined !== undefined) {
      const types = inlined.field.map((part) => this.#fieldType(part, scope));
      return [`map<${types.join(", ")}> ${field.name} ${tail};`];
    }
    return [`${this.#label(field)}${this.#fieldType(field, scope)} ${field.name} ${tail};`];
  }

  #label(field: FieldDescriptorProto): string {
    if (field.label === Label.REPEATED) return "repeated ";
    if (field.label === Label.REQUIRED) return "required ";
    if (field.proto3Optional) return "optional ";
    const isProto2 = ["", "proto2"].includes(this.#file.syntax);
    return isProto2 && !isFieldSet(field, fieldProperties.oneofIndex) ? "optional " : "";
  }

  #fieldOptions(field: FieldDescriptorProto): string[] {
    const properties: string[] = [];
    if (isFieldSet(field, fieldProperties.defaultValue)) {
      properties.push(`default = ${printDefault(field)}`);
    }
    if (field.jsonName !== "" && field.jsonName !== defaultJsonName(field.name)) {
      properties.push(`json_name = ${quote(field.jsonName)}`);
    }
    return [...properties, ...this.#options(field)];
  }

  #fieldType(field: FieldDescriptorProto, scope: string): string {
    return field.typeName === "" ? scalarName(field.type) : this.#typeName(field.typeName, scope);
  }

  /**
   * Shortens a full name such as ".shop.Order". Parsers differ in how they search the scopes, so a
   * name is relative only if its first component has a single meaning.
   */
  #typeName(fullName: string, scope: string): string {
    const name = fullName.slice(1);
    const shared = enclosingScopes(scope).find((outer) => name.startsWith(`${outer}.`)) ?? "";
    const isInPackage = shared !== "" && shared.length >= this.#file.package.length;
    const candidates = isInPackage ? [name.slice(shared.length + 1), name] : [name];
    const shortest = candidates.find((candidate) => {
      const [first = ""] = candidate.split(".");
      return this.#symbols.isUnique(first) && !keywords.has(first);
    });
    return shortest ?? fullName;
  }

  #enum(enumType: EnumDescriptorProto): string[] {
    const { reservedRange: ranges, reservedName: names } = enumType;
    const values = enumType.value.map(
      (value) => `${value.name} = ${value.number}${brackets(this.#options(value))};`,
    );
    const reserved = this.#reserved({ ranges, names }, enumNumberMax);
    const body = paragraphs([this.#optionStatements(enumType), reserved, values]);
    return block(`${visibility(enumType)}enum ${enumType.name}`, body);
  }

  #reserved(reserved: { ranges: readonly Range[]; names: readonly string[] }, max: number) {
    const ranges = this.#sorted(reserved.ranges, ({ start }) => start);
    const names = this.#sorted(reserved.names, (name) => name);
    return [
      ranges.map((range) => printRange(range, max)),
      this.#file.syntax === "editions" ? names : names.map(quote),
    ].flatMap((list) => (list.length === 0 ? [] : [`reserved ${list.join(", ")};`]));
  }

  #extensions(extensions: readonly FieldDescriptorProto[], scope: string): string[][] {
    return Array.from(
      Map.groupBy(extensions, ({ extendee }) => extendee),
      ([extendee, fields]) =>
        block(
          `extend ${this.#typeName(extendee, scope)}`,
          fields.flatMap((field) => this.#field(field, scope)),
        ),
    );
  }

  #service(service: ServiceDescriptorProto): string[] {
    const side = (type: string, isStream: boolean) =>
      `(${isStream ? "stream " : ""}${this.#typeName(type, this.#file.package)})`;
    const methods = service.method.flatMap((method) => {
      const request = side(method.inputType, method.clientStreaming);
      const response = side(method.outputType, method.serverStreaming);
      const head = `rpc ${method.name}${request} returns ${response}`;
      const options = this.#optionStatements(method);
      return options.length === 0 ? [`${head};`] : block(head, options);
    });
    return block(`service ${service.name}`, paragraphs([this.#optionStatements(service), methods]));
  }

  #optionStatements(element: Element): string[] {
    return this.#options(element).map((option) => `option ${option};`);
  }

  #options(element: Element): string[] {
    const undefinedOptions = this.#settings.details?.undefinedOptions.get(element) ?? [];
    return [...printOptions(element.options, this.#registry), ...undefinedOptions];
  }

  /** Sorts the items if the text is normalized, and otherwise keeps their order. */
  #sorted<T>(items: readonly T[], key: (item: T) => string | number): readonly T[] {
    if (this.#settings.normalize !== true) return items;
    return items.toSorted((a, b) => Number(key(a) > key(b)) - Number(key(a) < key(b)));
  }
}

/** A range of numbers that includes its end. */
interface Range {
  readonly start: number;
  readonly end: number;
}

function printRange({ start, end }: Range, max: number): string {
  return start === end ? `${start}` : `${start} to ${end === max ? "max" : end}`;
}

function printDefault({ type, defaultValue }: FieldDescriptorProto): string {
  if (type === Type.STRING) return quote(defaultValue);
  // A descriptor holds the default of a `bytes` field with its escapes.
  return type === Type.BYTES ? `"${defaultValue}"` : defaultValue;
}

/** Returns the oneof that a field was declared in. That of a proto3 `optional` does not count. */
function oneofOf(field: FieldDescriptorProto, message: DescriptorProto) {
  const isMember = isFieldSet(field, fieldProperties.oneofIndex) && !field.proto3Optional;
  return isMember ? message.oneofDecl[field.oneofIndex] : undefined;
}

function visibility(type: DescriptorProto | EnumDescriptorProto): string {
  if (type.visibility === SymbolVisibility.VISIBILITY_EXPORT) return "export ";
  return type.visibility === SymbolVisibility.VISIBILITY_LOCAL ? "local " : "";
}

function brackets(options: readonly string[]): string {
  return options.length === 0 ? "" : ` [${options.join(", ")}]`;
}

function block(head: string, body: readonly string[]): string[] {
  if (body.length === 0) return [`${head} {}`];
  return [`${head} {`, ...body.map((line) => (line === "" ? line : `  ${line}`)), "}"];
}

/** Joins groups of lines, with an empty line between them. */
function paragraphs(groups: readonly (readonly string[])[]): string[] {
  return groups.flatMap((lines) => (lines.length === 0 ? [] : ["", ...lines])).slice(1);
}
