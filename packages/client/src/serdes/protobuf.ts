// The entry "@sordini/client/protobuf". It needs the package @bufbuild/protobuf.
import {
  type DescFile,
  type DescMessage,
  type Message,
  type MessageInitShape,
  type MessageShape,
  toBinary,
} from "@bufbuild/protobuf";
import type { ResolvedSchema } from "@sordini/model/schemas";
import { explainingOverflow, SchemaError } from "@sordini/schemas/format";
import {
  compileProto,
  type IndexedFile,
  isBuiltInImport,
  printProto,
  protobufFormat,
  readIndexPath,
  selectMessage,
  writeIndexPath,
} from "@sordini/schemas/protobuf";
import { formatValue, invalid } from "../options/options.ts";
import type { Serde } from "../types/serde.ts";
import { type LocalSchema, localSchema, parseLocal } from "./local-schema.ts";
import { checkRegistryOptions, type ReferencedSchema, type RegistryOptions } from "./options.ts";
import { messageDecoder } from "./protobuf-decoder.ts";
import { messageEncoder } from "./protobuf-encoder.ts";
import { type RegisteredFormat, registeredSerde } from "./registered.ts";

export type { ReferencedSchema, RegistryOptions };

/** Options for `protobuf` with generated code. */
export interface ProtobufOptions extends RegistryOptions {
  /** Returns the subject of an imported file. Default: its import path, as in Java's client. */
  readonly referenceSubject?: ((path: string) => string) | undefined;
}

/** Options for `protobuf` with `.proto` text. */
export interface ProtoTextOptions extends RegistryOptions {
  /** The message's name, with or without its package. Default: the file's first message. */
  readonly messageName?: string | undefined;
  /** The imported files, by import path. Google's and Confluent's own files are built in. */
  readonly references?: readonly ReferencedSchema<string>[] | undefined;
}

/**
 * Returns a serde for Protobuf in Confluent's wire format, from protobuf-es's generated code.
 * The message's file is the schema, and the files that it imports are registered as references.
 * Reading a record of another message type throws.
 *
 * @example const orders = { name: "orders", value: protobuf(OrderSchema) } as const;
 */
export function protobuf<Desc extends DescMessage>(
  message: Desc,
  options?: ProtobufOptions,
): Serde<MessageInitShape<Desc>, MessageShape<Desc>>;
/**
 * Returns a serde for a message in `.proto` text. Values have the shape that protobuf-es would
 * generate: fields are in lowerCamelCase, and 64-bit integers are bigints. Throws INVALID_CONFIG if
 * the text is invalid.
 */
export function protobuf<Value extends object = Record<string, unknown>>(
  text: string,
  options?: ProtoTextOptions,
): Serde<Partial<Value>, Value>;
export function protobuf(
  source: DescMessage | string,
  options: ProtobufOptions & ProtoTextOptions = {},
): Serde<object> {
  const { local, message, indexed } =
    typeof source === "string" ? fromText(source, options) : fromGenerated(source, options);
  const ownPath = writeIndexPath(indexed, message);
  const format: RegisteredFormat<Message> = {
    compare: (pair) => protobufFormat.compare(pair),
    // A reader skips new fields and messages, which the registry's rules count against it. So the
    // schemas conflict only if those rules refuse both directions.
    findReadFailures: ({ reader, writer }) =>
      protobufFormat.compare({ reader: writer, writer: reader }).length === 0
        ? []
        : protobufFormat.compare({ reader, writer }),
    local,
    payloadLayout: `Protobuf with the message index 0x${Buffer.from(ownPath).toString("hex")}`,
    readerOf(writer, { isLossless }) {
      const read = readerOf(compileProto(writer), message);
      return isLossless ? (payload) => checkedComplete(message, read(payload)) : read;
    },
    converterTo(latest) {
      const path = pathInLatest(latest, local, message);
      return (payload) => Buffer.concat([path, payload.subarray(ownPath.length)]);
    },
  };
  const payloadSerde: Serde<object, Message> = {
    serialize: explainingOverflow(messageEncoder(message, ownPath)),
    deserialize: readerOf(indexed, message),
  };
  return registeredSerde(payloadSerde, format, options);
}

interface LocalMessage {
  readonly local: LocalSchema;
  readonly message: DescMessage;
  readonly indexed: IndexedFile;
}

function fromText(text: string, options: ProtoTextOptions): LocalMessage {
  checkRegistryOptions(options, ["messageName", "references"]);
  const local = localSchema("PROTOBUF", text, options.references);
  return parseLocal(local, (schema) => {
    const { file, details } = compileProto(schema, "default");
    // Normalization turns each map entry that is written as a message into a `map<>`.
    const indexed = options.normalize === true ? { file } : { file, details };
    return { local, message: selectMessage(file, options.messageName), indexed };
  });
}

function fromGenerated(message: DescMessage, options: ProtobufOptions): LocalMessage {
  checkRegistryOptions(options, ["referenceSubject"]);
  if (message?.kind !== "message") {
    const expected = ".proto text, or a message of protobuf-es 2 such as OrderSchema";
    throw invalid(`protobuf takes ${expected}, got ${formatValue(message)}`);
  }
  const byFile = new Map<DescFile, ReferencedSchema<string>>();
  const importsOf = ({ dependencies }: DescFile): ReferencedSchema<string>[] =>
    dependencies.filter(({ proto }) => !isBuiltInImport(proto.name)).map(referenceTo);
  const referenceTo = (file: DescFile): ReferencedSchema<string> => {
    const { name } = file.proto;
    const subject = options.referenceSubject?.(name);
    const reference = byFile.get(file) ?? {
      name,
      subject,
      schema: printProto(file),
      references: importsOf(file),
    };
    byFile.set(file, reference);
    return reference;
  };
  const references = importsOf(message.file);
  return {
    local: { schemaType: "PROTOBUF", schema: printProto(message.file), references },
    message,
    indexed: { file: message.file },
  };
}

/** Protobuf would decode almost any message as any other, so the writer's type name must match. */
function readerOf(writer: IndexedFile, own: DescMessage): (payload: Uint8Array) => Message {
  const decode = explainingOverflow(messageDecoder(own));
  // Resolving an index path takes as long as decoding a small message, and records repeat theirs.
  let knownPath: readonly number[] = [];
  return (payload) => {
    if (knownPath.length > 0 && knownPath.every((byte, at) => payload[at] === byte)) {
      return decode(payload, knownPath.length);
    }
    const { message, body } = readIndexPath(writer, payload);
    if (message.typeName !== own.typeName) {
      throw new SchemaError(`Expected a ${own.typeName}, but the record has a ${message.typeName}`);
    }
    knownPath = [...payload.subarray(0, payload.length - body.length)];
    return decode(payload, knownPath.length);
  };
}

/** Throws if the message has an unknown field at any depth. */
function checkedComplete(own: DescMessage, value: Message): Message {
  const known = toBinary(own, value, { writeUnknownFields: false });
  if (known.length === toBinary(own, value).length) return value;
  throw new SchemaError(
    `The Protobuf schema lacks a field that this ${own.typeName} has. Add it to the schema.`,
  );
}

function pathInLatest(latest: ResolvedSchema, local: LocalSchema, own: DescMessage): Uint8Array {
  const writer = parseLocal(local, (schema) => schema);
  const [problem] = protobufFormat.compare({ reader: latest, writer });
  if (problem !== undefined) throw new SchemaError(problem.message);
  const compiled = compileProto(latest);
  return writeIndexPath(compiled, selectMessage(compiled.file, own.typeName));
}
