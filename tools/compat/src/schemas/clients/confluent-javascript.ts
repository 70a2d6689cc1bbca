import type { SchemaReference, SchemaType } from "@sordini/model/schemas";
import type {
  Administration,
  Connection,
  SchemaAdapter,
  SchemaClient,
  TopicRequest,
} from "../adapter.ts";
import type { Value, Version } from "../examples.ts";
import { descriptorsOf } from "./descriptors.ts";
import { bigintOption, httpsAgentOf, installNpmPackage } from "./npm.ts";
import { append, readAll } from "./records.ts";
import { toValue, withLong } from "./values.ts";

// The package is not in the lockfile, so these are the parts of its types that we use.

interface Schema {
  readonly schemaType?: SchemaType;
  readonly schema: string;
  readonly references?: readonly SchemaReference[];
}

interface Registry {
  register(subject: string, schema: Schema): Promise<number>;
  getId(subject: string, schema: Schema): Promise<number>;
  getVersion(subject: string, schema: Schema): Promise<number>;
  getSchemaMetadata(subject: string, version: number): Promise<{ id: number }>;
  getAllVersions(subject: string): Promise<number[]>;
  testSubjectCompatibility(subject: string, schema: Schema): Promise<boolean>;
  getCompatibility(subject: string): Promise<string>;
  updateCompatibility(subject: string, level: string): Promise<string>;
  deleteSubjectVersion(subject: string, version: number, permanent: boolean): Promise<number>;
  deleteSubject(subject: string, permanent: boolean): Promise<number[]>;
}

interface Serializer {
  serialize(topic: string, value: object, headers: object): Promise<Buffer>;
}

interface Deserializer {
  deserialize(topic: string, value: Buffer, headers: object): Promise<object>;
}

type SerdeClass<T> = new (registry: Registry, side: "VALUE", options: object) => T;
type Format = "Avro" | "Json" | "Protobuf";

type Library = Record<`${Format}Serializer`, SerdeClass<Serializer>> &
  Record<`${Format}Deserializer`, SerdeClass<Deserializer>> & {
    readonly SchemaRegistryClient: new (options: object) => Registry;
    readonly HeaderSchemaIdSerializer: unknown;
  };

interface Descriptors {
  getMessage(name: string): object;
}

interface ProtobufEs {
  fromBinary(type: unknown, bytes: Uint8Array): object;
  createFileRegistry(set: object): Descriptors;
  fromJson(type: object, json: Value): object;
  toJson(type: object, message: object): Value;
}

const name = "@confluentinc/schemaregistry";
const formats = { AVRO: "Avro", JSON: "Json", PROTOBUF: "Protobuf" } as const;

export const confluentJavascript: SchemaClient = {
  name: "confluent-javascript",
  open: async () => new ConfluentAdapter(await installNpmPackage(name, "1.10.1")),
};

class ConfluentAdapter implements SchemaAdapter {
  readonly writesGuidHeaders = true;
  readonly #load: NodeJS.Require;
  readonly #library: Library;
  readonly #protobuf: ProtobufEs;

  constructor(load: NodeJS.Require) {
    this.#load = load;
    this.#library = load(name) as Library;
    this.#protobuf = load("@bufbuild/protobuf") as ProtobufEs;
  }

  async write(request: TopicRequest, version: Version): Promise<void> {
    const { connection, topic, example } = request;
    const { options, message } = await (example.schemaType === "PROTOBUF"
      ? this.#prepareProtobuf(request, version)
      : this.#register(request, version));
    const library = this.#library;
    const serializer = new library[`${formats[example.schemaType]}Serializer`](
      this.#connect(connection),
      "VALUE",
      {
        ...options,
        ...(example.hasGuidHeader && { schemaIdSerializer: library.HeaderSchemaIdSerializer }),
      },
    );
    const headers = {};
    await append(request, { value: await serializer.serialize(topic, message, headers), headers });
  }

  read(request: TopicRequest): Promise<Value[]> {
    const { connection, topic, example } = request;
    const { schemaType, versions } = example;
    const options = { ...this.#optionsOf(schemaType), useLatestVersion: true };
    const Deserializer = this.#library[`${formats[schemaType]}Deserializer`];
    const deserializer = new Deserializer(this.#connect(connection), "VALUE", options);
    let index = 0;
    return readAll(request, async ({ value, headers }) => {
      const decoded = await deserializer.deserialize(topic, value, headers);
      if (schemaType !== "PROTOBUF") return toValue(decoded);
      // The result is a message of the writer's version.
      const { type } = await this.#compile(request, versions[index++] as Version);
      return this.#protobuf.toJson(type, decoded);
    });
  }

  administer(connection: Connection, subject: string): Partial<Administration> {
    const registry = () => this.#connect(connection);
    return {
      register: (schema) => registry().register(subject, { schema }),
      lookUp: (schema) => registry().getId(subject, { schema }),
      idOfVersion: async (version) => (await registry().getSchemaMetadata(subject, version)).id,
      // Unlike the others, this method does not encode the subject.
      listVersions: () => registry().getAllVersions(encodeURIComponent(subject)),
      isCompatible: (schema) => registry().testSubjectCompatibility(subject, { schema }),
      getCompatibility: () => registry().getCompatibility(subject),
      setCompatibility: (level) => registry().updateCompatibility(subject, level),
      deleteVersion: (version, permanent) =>
        registry().deleteSubjectVersion(subject, version, permanent),
      deleteSubject: (permanent) => registry().deleteSubject(subject, permanent),
    };
  }

  errorCodeOf(error: unknown): number | undefined {
    return (error as { errorCode?: number }).errorCode;
  }

  #connect(connection: Connection): Registry {
    const { sasl } = connection.clientOptions;
    return new this.#library.SchemaRegistryClient({
      baseURLs: [connection.url],
      createAxiosDefaults: { httpsAgent: httpsAgentOf(connection) },
      basicAuthCredentials: sasl && {
        credentialsSource: "USER_INFO",
        userInfo: `${sasl.username}:${sasl.password}`,
      },
    });
  }

  #optionsOf(schemaType: SchemaType): object {
    return schemaType === "AVRO" ? bigintOption(this.#load) : { validate: true };
  }

  /** The serializers for Avro and JSON take no schema, so an application registers it first. */
  async #register({ connection, topic, example }: TopicRequest, { schema, value }: Version) {
    const { schemaType } = example;
    const registry = this.#connect(connection);
    const references: SchemaReference[] = [];
    for (const { name: subject, schema: text } of example.references) {
      await registry.register(subject, { schemaType, schema: text });
      const version = await registry.getVersion(subject, { schemaType, schema: text });
      references.push({ name: subject, subject, version });
    }
    const id = await registry.register(`${topic}-value`, { schemaType, schema, references });
    return {
      options: { ...this.#optionsOf(schemaType), useSchemaId: id },
      message: withLong(value),
    };
  }

  async #prepareProtobuf(request: TopicRequest, version: Version) {
    const { descriptors, type } = await this.#compile(request, version);
    const options = { autoRegisterSchemas: true, registry: descriptors };
    return { options, message: this.#protobuf.fromJson(type, version.value) };
  }

  async #compile({ example }: TopicRequest, version: Version) {
    const wellKnown = this.#load("@bufbuild/protobuf/wkt") as Record<string, unknown>;
    const bytes = await descriptorsOf(example, version);
    const set = this.#protobuf.fromBinary(wellKnown["FileDescriptorSetSchema"], bytes);
    const descriptors = this.#protobuf.createFileRegistry(set);
    return { descriptors, type: descriptors.getMessage(`shop.${example.messageName}`) };
  }
}
