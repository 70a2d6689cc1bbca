// Parses `.proto` text into a descriptor. See https://protobuf.dev/reference/protobuf/.
import { create, type DescMessage, type Message } from "@bufbuild/protobuf";
import {
  type DescriptorProto,
  DescriptorProto_ExtensionRangeSchema,
  DescriptorProto_ReservedRangeSchema,
  DescriptorProtoSchema,
  Edition,
  type EnumDescriptorProto,
  EnumDescriptorProto_EnumReservedRangeSchema,
  EnumDescriptorProtoSchema,
  EnumOptionsSchema,
  EnumValueDescriptorProtoSchema,
  EnumValueOptionsSchema,
  ExtensionRangeOptionsSchema,
  type FieldDescriptorProto,
  FieldDescriptorProtoSchema,
  FieldOptionsSchema,
  type FileDescriptorProto,
  FileDescriptorProtoSchema,
  FileOptionsSchema,
  FieldDescriptorProto_Label as Label,
  MessageOptionsSchema,
  MethodDescriptorProtoSchema,
  MethodOptionsSchema,
  OneofDescriptorProtoSchema,
  OneofOptionsSchema,
  ServiceDescriptorProtoSchema,
  ServiceOptionsSchema,
  SymbolVisibility,
  FieldDescriptorProto_Type as Type,
} from "@bufbuild/protobuf/wkt";
import { enumNumberMax, fieldNumberMax, mapEntryName, scalarTypes } from "./literals.ts";
import {
  type OptionText,
  parseDefault,
  parseInt32,
  parseOption,
  parseRanges,
} from "./parse-values.ts";
import { qualify } from "./symbols.ts";
import { Tokens } from "./tokens.ts";

/** A descriptor whose type names are not resolved yet, and whose options are still text. */
export interface ParsedFile {
  readonly file: FileDescriptorProto;
  readonly options: readonly ParsedOption[];
  /** The messages that have `option map_entry = true`. Java's client writes maps in this way. */
  readonly explicitMapEntries: ReadonlySet<DescriptorProto>;
}

export interface ParsedOption extends OptionText {
  /** The element that has the option, and the type of that element's `options`. */
  readonly owner: { options?: Message | undefined };
  readonly schema: DescMessage;
  /** The message that contains the option, without the package. It is empty at the top level. */
  readonly scope: string;
  /** Returns an error that names the option's line. */
  readonly syntaxError: (message: string) => Error;
}

/** Throws a SchemaError that names the line and column of the first syntax error. */
export function parseProto(source: string): ParsedFile {
  return new Parser(source).parseFile();
}

/** This is protoc's limit. */
const messageDepthMax = 31;

const editions = new Map([
  ["2023", Edition.EDITION_2023],
  ["2024", Edition.EDITION_2024],
]);

const labels = new Map([
  ["optional", Label.OPTIONAL],
  ["required", Label.REQUIRED],
  ["repeated", Label.REPEATED],
]);

/** The lists of a file or a message that receive its nested declarations. */
type Container = Pick<DescriptorProto, "nestedType" | "enumType" | "extension">;

class Parser {
  readonly #tokens: Tokens;
  readonly #file = create(FileDescriptorProtoSchema);
  readonly #options: ParsedOption[] = [];
  readonly #explicitMapEntries = new Set<DescriptorProto>();
  #scope = "";

  constructor(source: string) {
    this.#tokens = new Tokens(source);
  }

  parseFile(): ParsedFile {
    const tokens = this.#tokens;
    const file = this.#file;
    const container = { ...file, nestedType: file.messageType };
    this.#syntax();
    while (tokens.current.kind !== "end") {
      if (tokens.accept(";") || this.#declaration(container)) continue;
      if (this.#optionStatement(file, FileOptionsSchema)) continue;
      if (tokens.accept("import")) this.#import();
      else if (tokens.accept("service")) this.#service();
      else if (file.package === "" && tokens.accept("package")) this.#package();
      else throw tokens.expected("a message, enum, service, import or option");
    }
    return { file, options: this.#options, explicitMapEntries: this.#explicitMapEntries };
  }

  #syntax(): void {
    const tokens = this.#tokens;
    const { text: keyword, position } = tokens.current;
    if (!tokens.accept("syntax") && !tokens.accept("edition")) return;
    tokens.expect("=");
    const value = tokens.string("a string");
    tokens.expect(";");
    const edition = editions.get(value);
    if (keyword === "edition" && edition !== undefined) {
      this.#file.syntax = "editions";
      this.#file.edition = edition;
    } else if (keyword === "syntax" && value === "proto3") {
      this.#file.syntax = value;
    } else if (keyword !== "syntax" || value !== "proto2") {
      throw tokens.syntaxError(
        `The ${keyword} "${value}" is not supported. Use proto2, proto3, or edition 2023 or 2024.`,
        position,
      );
    }
  }

  #package(): void {
    this.#file.package = this.#tokens.dottedName("the name of the package");
    this.#tokens.expect(";");
  }

  #import(): void {
    const tokens = this.#tokens;
    const { dependency, publicDependency, weakDependency } = this.#file;
    if (tokens.current.text === "option") {
      throw tokens.syntaxError('"import option" is not supported. Use a plain import.');
    }
    const isPublic = tokens.accept("public");
    const isWeak = !isPublic && tokens.accept("weak");
    const path = tokens.string("the path of a file in quotes");
    if (!dependency.includes(path)) dependency.push(path);
    if (isPublic) publicDependency.push(dependency.indexOf(path));
    if (isWeak) weakDependency.push(dependency.indexOf(path));
    tokens.expect(";");
  }

  /** Parses a message, an enum or an `extend` block. Returns false if none starts here. */
  #declaration(container: Container): boolean {
    const tokens = this.#tokens;
    const visibility = this.#visibility();
    if (tokens.accept("message")) {
      const name = tokens.identifier("the name of the message");
      container.nestedType.push(Object.assign(this.#message(name), visibility));
    } else if (tokens.accept("enum")) {
      container.enumType.push(Object.assign(this.#enum(), visibility));
    } else if (tokens.accept("extend")) {
      const extendee = tokens.dottedName("the name of a message");
      this.#block(() => container.extension.push(Object.assign(this.#field(null), { extendee })));
    } else {
      return false;
    }
    return true;
  }

  #visibility(): { visibility?: SymbolVisibility } {
    const tokens = this.#tokens;
    const { text } = tokens.current;
    if (this.#file.edition < Edition.EDITION_2024) return {};
    if (text !== "export" && text !== "local") return {};
    if (!tokens.startsWith(text, "message") && !tokens.startsWith(text, "enum")) return {};
    tokens.next();
    const { VISIBILITY_EXPORT, VISIBILITY_LOCAL } = SymbolVisibility;
    return { visibility: text === "export" ? VISIBILITY_EXPORT : VISIBILITY_LOCAL };
  }

  #message(name: string): DescriptorProto {
    const tokens = this.#tokens;
    const message = create(DescriptorProtoSchema, { name });
    const outerScope = this.#scope;
    this.#scope = qualify(outerScope, name);
    if (this.#scope.split(".").length > messageDepthMax) {
      throw tokens.syntaxError(`Messages may be nested at most ${messageDepthMax} levels deep.`);
    }
    this.#block(() => {
      if (this.#declaration(message) || this.#messageOption(message)) return;
      if (tokens.accept("oneof")) this.#oneof(message);
      else if (tokens.accept("reserved")) this.#reserved(message);
      else if (tokens.accept("extensions")) this.#extensionRanges(message);
      else message.field.push(this.#field(message));
    });
    addSyntheticOneofs(message);
    this.#scope = outerScope;
    return message;
  }

  /** Applies `map_entry` at once, because it turns the fields that use the message into maps. */
  #messageOption(message: DescriptorProto): boolean {
    if (!this.#optionStatement(message, MessageOptionsSchema)) return false;
    const option = this.#options.at(-1);
    if (option?.path.join() === "map_entry" && option.value === "true") {
      this.#options.pop();
      message.options = create(MessageOptionsSchema, { mapEntry: true });
      this.#explicitMapEntries.add(message);
    }
    return true;
  }

  #oneof(message: DescriptorProto): void {
    const name = this.#tokens.identifier("the name of the oneof");
    const oneof = create(OneofDescriptorProtoSchema, { name });
    const oneofIndex = message.oneofDecl.push(oneof) - 1;
    this.#block(() => {
      if (this.#optionStatement(oneof, OneofOptionsSchema)) return;
      message.field.push(this.#field(message, oneofIndex));
    });
  }

  /** Parses a field of `message`, or an extension if `message` is null. */
  #field(message: DescriptorProto | null, oneofIndex?: number): FieldDescriptorProto {
    const tokens = this.#tokens;
    const field = create(FieldDescriptorProtoSchema, { label: Label.OPTIONAL });
    if (tokens.startsWith("map", "<")) {
      if (message !== null && oneofIndex === undefined) return this.#mapField(field, message);
      throw tokens.syntaxError("A map cannot be an extension or part of a oneof.");
    }
    if (oneofIndex === undefined) {
      this.#label(field);
    } else {
      if (labels.has(tokens.current.text)) {
        throw tokens.syntaxError("A field in a oneof has no label.");
      }
      field.oneofIndex = oneofIndex;
    }
    if (tokens.current.text === "group") return this.#group(field, message);
    this.#type(field);
    this.#nameNumberAndOptions(field);
    tokens.expect(";");
    return field;
  }

  #label(field: FieldDescriptorProto): void {
    const tokens = this.#tokens;
    const { syntax } = this.#file;
    const label = labels.get(tokens.current.text);
    if (label === undefined) {
      if (syntax !== "") return;
      throw tokens.expected('"optional", "required" or "repeated", because the syntax is proto2');
    }
    const isAllowed =
      syntax === "" ||
      label === Label.REPEATED ||
      (syntax === "proto3" && label === Label.OPTIONAL);
    if (!isAllowed) {
      throw tokens.syntaxError(`The label "${tokens.current.text}" is not allowed in ${syntax}.`);
    }
    tokens.next();
    field.label = label;
    if (syntax === "proto3" && label === Label.OPTIONAL) field.proto3Optional = true;
  }

  #type(field: FieldDescriptorProto): void {
    const name = this.#tokens.dottedName("the type of a field");
    const scalar = scalarTypes.get(name);
    if (scalar === undefined) field.typeName = name;
    else field.type = scalar;
  }

  /** A map is a repeated field of a nested message that has a key and a value. */
  #mapField(field: FieldDescriptorProto, message: DescriptorProto): FieldDescriptorProto {
    const tokens = this.#tokens;
    const label = Label.OPTIONAL;
    const key = create(FieldDescriptorProtoSchema, { name: "key", number: 1, label });
    const value = create(FieldDescriptorProtoSchema, { name: "value", number: 2, label });
    tokens.expect("map");
    tokens.expect("<");
    this.#type(key);
    tokens.expect(",");
    this.#type(value);
    tokens.expect(">");
    this.#nameNumberAndOptions(field);
    tokens.expect(";");
    const name = mapEntryName(field.name);
    message.nestedType.push(
      create(DescriptorProtoSchema, { name, field: [key, value], options: { mapEntry: true } }),
    );
    return Object.assign(field, { label: Label.REPEATED, typeName: name });
  }

  /** A group declares a nested message, and a field with the same name in lower case. */
  #group(field: FieldDescriptorProto, message: DescriptorProto | null): FieldDescriptorProto {
    const tokens = this.#tokens;
    if (message === null || this.#file.syntax !== "") {
      throw tokens.syntaxError(
        "A group is supported only in a proto2 message. Use a nested message.",
      );
    }
    tokens.expect("group");
    field.type = Type.GROUP;
    this.#nameNumberAndOptions(field);
    message.nestedType.push(this.#message(field.name));
    return Object.assign(field, { typeName: field.name, name: field.name.toLowerCase() });
  }

  #nameNumberAndOptions(field: FieldDescriptorProto): void {
    const tokens = this.#tokens;
    field.name = tokens.identifier("the name of the field");
    tokens.expect("=");
    field.number = parseInt32(tokens, "the number of the field");
    this.#brackets(() => {
      // These two look like options, but they are properties of the field's descriptor.
      if (tokens.accept("default")) {
        tokens.expect("=");
        field.defaultValue = parseDefault(tokens, field.typeName === "" ? field.type : undefined);
      } else if (tokens.accept("json_name")) {
        tokens.expect("=");
        field.jsonName = tokens.string("a string");
      } else {
        this.#option([field], FieldOptionsSchema);
      }
    });
  }

  #reserved(owner: DescriptorProto | EnumDescriptorProto): void {
    // Confluent's parser accepts names and numbers in one statement.
    do this.#reservedList(owner);
    while (["string", "number"].includes(this.#tokens.current.kind));
    this.#tokens.expect(";");
  }

  #reservedList(owner: DescriptorProto | EnumDescriptorProto): void {
    const tokens = this.#tokens;
    if (["string", "name"].includes(tokens.current.kind)) {
      const isQuoted = this.#file.syntax !== "editions";
      do {
        const name = isQuoted ? tokens.string("a name in quotes") : tokens.identifier("a name");
        owner.reservedName.push(name);
      } while (tokens.accept(",") && tokens.current.kind !== "number");
    } else if (owner.$typeName === "google.protobuf.DescriptorProto") {
      for (const { first, last } of parseRanges(tokens, fieldNumberMax)) {
        const range = { start: first, end: last + 1 };
        owner.reservedRange.push(create(DescriptorProto_ReservedRangeSchema, range));
      }
    } else {
      // Unlike the ranges of a message, those of an enum include their end.
      for (const { first, last } of parseRanges(tokens, enumNumberMax)) {
        const range = { start: first, end: last };
        owner.reservedRange.push(create(EnumDescriptorProto_EnumReservedRangeSchema, range));
      }
    }
  }

  #extensionRanges(message: DescriptorProto): void {
    const ranges = parseRanges(this.#tokens, fieldNumberMax).map(({ first, last }) =>
      create(DescriptorProto_ExtensionRangeSchema, { start: first, end: last + 1 }),
    );
    for (const range of ranges) message.extensionRange.push(range);
    this.#brackets(() => this.#option(ranges, ExtensionRangeOptionsSchema));
    this.#tokens.expect(";");
  }

  #enum(): EnumDescriptorProto {
    const tokens = this.#tokens;
    const enumType = create(EnumDescriptorProtoSchema, {
      name: tokens.identifier("the name of the enum"),
    });
    this.#block(() => {
      if (this.#optionStatement(enumType, EnumOptionsSchema)) return;
      if (tokens.accept("reserved")) return this.#reserved(enumType);
      const name = tokens.identifier("the name of an enum value");
      tokens.expect("=");
      const number = parseInt32(tokens, "the number of the enum value");
      const value = create(EnumValueDescriptorProtoSchema, { name, number });
      this.#brackets(() => this.#option([value], EnumValueOptionsSchema));
      tokens.expect(";");
      enumType.value.push(value);
    });
    return enumType;
  }

  #service(): void {
    const tokens = this.#tokens;
    const service = create(ServiceDescriptorProtoSchema, {
      name: tokens.identifier("the name of the service"),
    });
    this.#block(() => {
      if (this.#optionStatement(service, ServiceOptionsSchema)) return;
      tokens.expect("rpc");
      const method = create(MethodDescriptorProtoSchema, {
        name: tokens.identifier("the name of the method"),
      });
      service.method.push(method);
      tokens.expect("(");
      if (tokens.accept("stream")) method.clientStreaming = true;
      method.inputType = tokens.dottedName("the type of the request");
      for (const text of [")", "returns", "("]) tokens.expect(text);
      if (tokens.accept("stream")) method.serverStreaming = true;
      method.outputType = tokens.dottedName("the type of the response");
      tokens.expect(")");
      if (tokens.accept(";")) return;
      this.#block(() => {
        if (!this.#optionStatement(method, MethodOptionsSchema)) throw tokens.expected("an option");
      });
    });
    this.#file.service.push(service);
  }

  /** Parses `option name = value;`. Returns false if the next statement is something else. */
  #optionStatement(owner: ParsedOption["owner"], schema: DescMessage): boolean {
    if (!this.#tokens.accept("option")) return false;
    this.#option([owner], schema);
    this.#tokens.expect(";");
    return true;
  }

  #option(owners: readonly ParsedOption["owner"][], schema: DescMessage): void {
    const { position } = this.#tokens.current;
    const syntaxError = (message: string) => this.#tokens.syntaxError(message, position);
    const text = parseOption(this.#tokens);
    const scope = this.#scope;
    for (const owner of owners) this.#options.push({ ...text, owner, schema, scope, syntaxError });
  }

  /** Parses `{ statement statement }`. */
  #block(parseStatement: () => void): void {
    const tokens = this.#tokens;
    tokens.expect("{");
    while (!tokens.accept("}")) {
      if (tokens.current.kind === "end") throw tokens.expected('"}"');
      if (!tokens.accept(";")) parseStatement();
    }
  }

  /** Parses `[item, item]`, if it is there. */
  #brackets(parseItem: () => void): void {
    if (!this.#tokens.accept("[")) return;
    do parseItem();
    while (this.#tokens.accept(","));
    this.#tokens.expect("]");
  }
}

/** In a descriptor, each `optional` field of proto3 is the only member of a oneof of its own. */
function addSyntheticOneofs(message: DescriptorProto): void {
  const taken = new Set([...message.field, ...message.oneofDecl].map(({ name }) => name));
  for (const field of message.field.filter(({ proto3Optional }) => proto3Optional)) {
    let name = field.name.startsWith("_") ? field.name : `_${field.name}`;
    while (taken.has(name)) name = `X${name}`;
    taken.add(name);
    field.oneofIndex = message.oneofDecl.push(create(OneofDescriptorProtoSchema, { name })) - 1;
  }
}
