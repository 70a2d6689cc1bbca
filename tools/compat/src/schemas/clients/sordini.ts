import type { ErrorName } from "@sordini/base";
import { registryErrorCode } from "@sordini/model/schemas";
import {
  AuthenticationError,
  type SchemaRegistry,
  type Serde,
  SordiniError,
} from "@sordini/client";
import { avro } from "@sordini/client/avro";
import { jsonSchema } from "@sordini/client/json-schema";
import { protobuf } from "@sordini/client/protobuf";
import type { Administration, Connection, SchemaAdapter, SchemaClient } from "../adapter.ts";
import { type Example, lastVersionOf, type Value, type Version } from "../examples.ts";
import { withSdk } from "./records.ts";
import { toValue, withLong } from "./values.ts";

export const sordini: SchemaClient = { name: "sordini", open: async () => adapter };

const adapter: SchemaAdapter = {
  writesGuidHeaders: false,

  async write({ connection, topic, example }, version) {
    const typed = { name: topic, value: serdeOf(example, version) };
    const value = withLong(version.value);
    await withSdk(connection, (client) => client.producer().send(typed, { value }));
  },

  read: ({ connection, topic, example }) =>
    withSdk(connection, async (client) => {
      const typed = { name: topic, value: serdeOf(example, lastVersionOf(example)) };
      const consumer = client.consumer({ from: "earliest", stopAtEnd: true });
      const values: Value[] = [];
      for await (const { value } of consumer.subscribe(typed)) {
        values.push(example.schemaType === "PROTOBUF" ? fromMessage(value) : toValue(value));
      }
      return values;
    }),

  administer: administerWithSdk,

  errorCodeOf: sdkErrorCodeOf,
};

export function sdkErrorCodeOf(error: unknown): number | undefined {
  if (error instanceof AuthenticationError) return 40101;
  if (!(error instanceof SordiniError)) return undefined;
  if (error.code === "TOPIC_AUTHORIZATION_FAILED") return 40301;
  return registryErrorCode(error.code as ErrorName) ?? undefined;
}

export function administerWithSdk(connection: Connection, subject: string): Administration {
  const call = <T>(use: (registry: SchemaRegistry) => Promise<T>) =>
    withSdk(connection, (client) => use(client.schemaRegistry()));
  return {
    register: async (schema) => (await call((r) => r.register(subject, { schema }))).id,
    lookUp: async (schema) => (await call((r) => r.lookUp(subject, { schema }))).id,
    idOfVersion: async (version) => (await call((r) => r.getVersion(subject, version))).id,
    listVersions: () => call((r) => r.listVersions(subject)),
    isCompatible: async (schema) =>
      (await call((r) => r.checkCompatibility(subject, { schema }))).isCompatible,
    getCompatibility: () => call((r) => r.getCompatibility(subject)),
    setCompatibility: (level) => call((r) => r.setCompatibility(subject, level)),
    getMode: () => call((r) => r.getMode(subject)),
    setMode: (mode) => call((r) => r.setMode(subject, mode)),
    deleteVersion: (version, permanent) =>
      call((r) => r.deleteVersion(subject, version, { permanent })),
    deleteSubject: (permanent) => call((r) => r.deleteSubject(subject, { permanent })),
  };
}

function serdeOf(
  { schemaType, references, messageName }: Example,
  { schema }: Version,
): Serde<object> {
  if (schemaType === "AVRO") return avro<object>(schema, { references });
  if (schemaType === "JSON") return jsonSchema<object>(schema, { references });
  return protobuf<object>(schema, { references, messageName });
}

/** Removes what Protobuf's JSON format omits: type names, and fields that are empty. */
function fromMessage(message: unknown): Value {
  const reviver = (name: string, item: unknown) => {
    const isEmpty = item === "" || JSON.stringify(item) === "{}";
    return name === "$typeName" || isEmpty ? undefined : item;
  };
  return JSON.parse(JSON.stringify(toValue(message)), reviver) as Value;
}
