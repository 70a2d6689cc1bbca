import { isDeepStrictEqual } from "node:util";
import {
  createRegistry,
  type DescFile,
  type DescMessage,
  fromBinary,
  toBinary,
} from "@bufbuild/protobuf";
import { nestedTypes } from "@bufbuild/protobuf/reflect";
import { type SchemaCodec, SchemaError } from "../format.ts";
import { fieldTypeOf } from "../typed.ts";
import { wellKnownFiles } from "./built-in.ts";
import type { CompiledSchema } from "./compile.ts";
import { readIndexPath, writeIndexPath } from "./index-path.ts";
import { parseMessage, printMessage } from "./json.ts";
import { mergeEdit } from "./merge.ts";
import { sampleMessage } from "./sample.ts";
import { explainFailure, typedProtobuf } from "./typed.ts";

/**
 * Converts by Protobuf's JSON mapping, in which 64-bit integers are strings. A field without
 * presence is printed even if it is 0, false or empty, because a consumer sees that value too.
 */
export function createCodec(schema: CompiledSchema): SchemaCodec {
  const { file } = schema;
  // An Any can hold a type that the schema does not import.
  const registry = createRegistry(...wellKnownFiles, schema.registry);
  const print = (message: DescMessage, body: Uint8Array) =>
    explainFailure(`The payload is not a valid ${message.typeName}`, () =>
      printMessage(message, fromBinary(message, body), registry),
    );
  const parse = (message: DescMessage, text: string, { isEdit = false } = {}) =>
    explainFailure(`The JSON is not a valid ${message.typeName}`, () =>
      toBinary(message, parseMessage(message, text, { registry, isEdit })),
    );
  const throughJson = (message: DescMessage, body: Uint8Array) => {
    try {
      return parse(message, print(message, body), { isEdit: true });
    } catch (error) {
      // An edit may repair what can be read but not written, such as a missing required field.
      if (error instanceof SchemaError) return null;
      throw error;
    }
  };
  return {
    toJson(payload) {
      const { message, body } = readIndexPath(schema, payload);
      return print(message, body);
    },
    edit(payload, text) {
      const { message, body: original } = readIndexPath(schema, payload);
      const edited = parse(message, text, { isEdit: true });
      const baseline = throughJson(message, original);
      const { result, isExact } =
        baseline === null
          ? { result: edited, isExact: false }
          : mergeEdit(message, { original, baseline, edited });
      // The merge could uncover a field that a later one had overridden, as in a oneof.
      const isRight = isDeepStrictEqual(
        JSON.parse(print(message, result)),
        JSON.parse(print(message, edited)),
      );
      const indexPath = payload.subarray(0, payload.length - original.length);
      return {
        payload: new Uint8Array(Buffer.concat([indexPath, isRight ? result : edited])),
        isExact: isExact && isRight,
      };
    },
    messageTypes: {
      names: () => messagesOf(file).map(({ typeName }) => typeName),
      nameOf: (payload) => readIndexPath(schema, payload).message.typeName,
    },
    typed: () => typedProtobuf(schema, registry),
    fieldType: (options) =>
      fieldTypeOf(
        typedProtobuf(schema, registry),
        selectMessage(file, options?.messageName).typeName,
      ),
    sample: ({ messageName, nowMs }) =>
      JSON.stringify(sampleMessage(selectMessage(file, messageName), nowMs), null, 2),
    fromJson(text, options) {
      const message = selectMessage(file, options?.messageName);
      const body = parse(message, text);
      return new Uint8Array(Buffer.concat([writeIndexPath(schema, message), body]));
    },
  };
}

/**
 * Returns the message with this name, which may omit the package, or the file's first message if
 * there is no name. Throws a SchemaError that lists the messages if there is no such message.
 */
export function selectMessage(file: DescFile, name?: string): DescMessage {
  const messages = messagesOf(file);
  const [first] = messages;
  if (first === undefined) throw new SchemaError("The schema defines no message.");
  if (name === undefined) return first;
  const fullNames = [name.replace(/^\./, ""), `${file.proto.package}.${name}`];
  const message = messages.find(({ typeName }) => fullNames.includes(typeName));
  if (message !== undefined) return message;
  const names = messages.slice(0, 20).map(({ typeName }) => typeName);
  throw new SchemaError(`The schema has no message "${name}". Use one of: ${names.join(", ")}.`);
}

function messagesOf(file: DescFile): DescMessage[] {
  return Array.from(nestedTypes(file)).filter((type) => type.kind === "message");
}
