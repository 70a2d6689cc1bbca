// In Confluent's wire format, a Protobuf payload starts with the path to its message type: the
// index among the file's messages, then the index among that message's nested messages, and so on.
// The path is a count and the indexes, all as zigzag varints. The usual path [0] is a single 0.
//
// Clients disagree on whether the entry types of maps count. As in Confluent's Java client, an
// entry counts only if the registered text declares it as a message.
import type { DescFile, DescMessage } from "@bufbuild/protobuf";
import { BinaryReader, BinaryWriter } from "@bufbuild/protobuf/wire";
import type { DescriptorProto } from "@bufbuild/protobuf/wkt";
import { nestingDepthMax, SchemaError } from "../format.ts";
import type { SourceDetails } from "./print.ts";

/** A file as it is registered. Without details, its text declares no map entry as a message. */
export interface IndexedFile {
  readonly file: DescFile;
  readonly details?: SourceDetails | undefined;
}

/** Returns the bytes that precede an encoded message of this type. */
export function writeIndexPath(schema: IndexedFile, message: DescMessage): Uint8Array {
  const path: number[] = [];
  for (let type: DescMessage | undefined = message; type !== undefined; type = type.parent) {
    const siblings = type.parent?.proto.nestedType ?? type.file.proto.messageType;
    path.unshift(siblings.filter((each) => isDeclared(schema, each)).indexOf(type.proto));
  }
  if (path.length === 1 && path[0] === 0) return Uint8Array.of(0);
  const writer = new BinaryWriter().sint32(path.length);
  for (const index of path) writer.sint32(index);
  return writer.finish();
}

/**
 * Splits a payload into its message type and the encoded message. `schema` is the writer's.
 * Throws a SchemaError if the path names none of its messages.
 *
 * kafkajs's client writes no path, and means the first message. Its payloads are recognizable,
 * because they start with a field's tag, which would be the count of a negative or very long path.
 */
export function readIndexPath(
  schema: IndexedFile,
  payload: Uint8Array,
): { message: DescMessage; body: Uint8Array } {
  const reader = new BinaryReader(payload);
  const path = readPath(reader);
  const message = path === null ? undefined : findMessage(schema, path);
  if (message !== undefined) return { message, body: payload.subarray(reader.pos) };

  const [firstMessage] = schema.file.messages;
  const [firstByte = smallestTag] = payload;
  if (firstByte >= smallestTag && firstMessage !== undefined) {
    return { message: firstMessage, body: payload };
  }
  throw new SchemaError(
    path === null
      ? "The payload does not start with valid Protobuf message indexes."
      : `The schema has no message at the payload's message indexes [${path.join(", ")}].`,
  );
}

/** The tag of a varint with the field number 1. */
const smallestTag = 8;

/** Returns null if the bytes are not a path. */
function readPath(reader: BinaryReader): number[] | null {
  try {
    const count = reader.sint32();
    if (count < 0 || count > nestingDepthMax) return null;
    return count === 0 ? [0] : Array.from({ length: count }, () => reader.sint32());
  } catch {
    // The reader throws if a varint is too long, or if the payload ends within one.
    return null;
  }
}

function isDeclared({ details }: IndexedFile, type: DescriptorProto): boolean {
  return type.options?.mapEntry !== true || details?.explicitMapEntries.has(type) === true;
}

/**
 * No record is a map entry, so a path that leads to one, or to nothing, was counted differently.
 * Confluent's JavaScript client never counts entries, and its Python and Go clients always do.
 */
function findMessage(schema: IndexedFile, path: readonly number[]): DescMessage | undefined {
  const { file } = schema;
  return (
    follow(file, path, (type) => isDeclared(schema, type)) ??
    follow(file, path, (type) => type.options?.mapEntry !== true) ??
    follow(file, path, () => true)
  );
}

function follow(
  file: DescFile,
  path: readonly number[],
  counts: (type: DescriptorProto) => boolean,
): DescMessage | undefined {
  let message: DescMessage | undefined;
  for (const index of path) {
    const proto = (message?.proto.nestedType ?? file.proto.messageType).filter(counts)[index];
    message = (message?.nestedMessages ?? file.messages).find((type) => type.proto === proto);
    if (message === undefined) return undefined;
  }
  return message;
}
