import type { SchemaReference, SchemaType } from "@sordini/model/schemas";
import type { Connection, SchemaAdapter, SchemaClient } from "../adapter.ts";
import { type Example, lastVersionOf } from "../examples.ts";
import { bigintOption, httpsAgentOf, installNpmPackage } from "./npm.ts";
import { append, readAll } from "./records.ts";
import { toValue, withLong } from "./values.ts";

// The package is not in the lockfile, so these are the parts of its types that we use.

interface Schema {
  readonly type: SchemaType;
  readonly schema: string;
  readonly references?: readonly SchemaReference[];
}

interface Registry {
  register(schema: Schema, options: object): Promise<{ id: number }>;
  getRegistryId(subject: string, version: number): Promise<number>;
  getRegistryIdBySchema(subject: string, schema: Schema): Promise<number>;
  encode(id: number, value: object): Promise<Buffer>;
  decode(value: Buffer, options: object): Promise<unknown>;
}

interface Library {
  readonly SchemaRegistry: new (connection: object, options: object) => Registry;
}

const name = "@kafkajs/confluent-schema-registry";

export const kafkajs: SchemaClient = {
  name: "kafkajs",
  async open() {
    const load = await installNpmPackage(name, "4.1.0");
    const { SchemaRegistry } = load(name) as Library;
    return adapterOf((connection, messageName) => {
      const { url, clientOptions } = connection;
      return new SchemaRegistry(
        { host: url, auth: clientOptions.sasl, agent: httpsAgentOf(connection) },
        { AVRO: bigintOption(load), PROTOBUF: { messageName } },
      );
    });
  },
};

function adapterOf(
  connect: (connection: Connection, messageName?: string) => Registry,
): SchemaAdapter {
  return {
    writesGuidHeaders: false,

    async write(request, { schema, value }) {
      const { connection, topic, example } = request;
      const type = example.schemaType;
      // By default, the client sets the level of a subject that has none, which needs AlterConfigs.
      const updateConfig = connection.clientOptions.sasl === undefined;
      const references: SchemaReference[] = [];
      for (const reference of example.references) {
        const options = { subject: reference.name, updateConfig };
        await connect(connection).register({ type, schema: reference.schema }, options);
        references.push({ name: reference.name, subject: reference.name, version: 1 });
      }
      const registry = connect(connection, example.messageName);
      const options = { subject: `${topic}-value`, updateConfig };
      const { id } = await registry.register({ type, schema, references }, options);
      const converted = type === "PROTOBUF" ? withLong(value, toProtobufLong) : withLong(value);
      await append(request, { value: await registry.encode(id, converted), headers: {} });
    },

    read(request) {
      const { connection, example } = request;
      const registry = connect(connection, example.messageName);
      const options = decodingOptions(example);
      return readAll(request, async ({ value }) => toValue(await registry.decode(value, options)));
    },

    administer: (connection, subject) => ({
      register: async (schema) =>
        (await connect(connection).register({ type: "AVRO", schema }, { subject })).id,
      lookUp: (schema) =>
        connect(connection).getRegistryIdBySchema(subject, { type: "AVRO", schema }),
      idOfVersion: (version) => connect(connection).getRegistryId(subject, version),
    }),

    errorCodeOf(error) {
      const { status, name: errorName } = error as { status?: number; name?: string };
      // A lookup replaces a 404 with an error that has no status.
      return errorName === "ConfluentSchemaRegistryError" ? 404 : status;
    },
  };
}

function decodingOptions(example: Example): object {
  if (example.schemaType !== "AVRO" || example.versions.length === 1) return {};
  return { AVRO: { readerSchema: JSON.parse(lastVersionOf(example).schema) as unknown } };
}

function toProtobufLong(id: bigint): object {
  return { low: Number(BigInt.asIntN(32, id)), high: Number(id >> 32n) };
}
