import { crc32c, type Failure, failure, isFailure, type NodeId } from "@sordini/base";
import type { AuditEvent } from "@sordini/model";
import {
  type RegistryOperationName,
  type RegistryRequest,
  type RegistryResponse,
  type ResolvedSchema,
  type Schema,
  type SchemaChecker,
  type SchemaReference,
  schemasTopic,
} from "@sordini/model/schemas";
import { type PartitionRef, topicByName } from "@sordini/metadata";
import { BatchBuilder, type Compression, type RecordContent } from "@sordini/records";
import type { Call } from "../src/admission/caller.ts";
import { createSchemaRegistry } from "../src/schemas/index.ts";
import { callerAt } from "./client.ts";
import { TestCluster, type TopicOptions } from "./cluster.ts";

/** A format whose schemas are lists of words. A reader needs every word of its own list. */
export class WordChecker implements SchemaChecker {
  /** The schemas that were parsed, in order. */
  readonly parsed: string[] = [];

  async parse({ schema }: ResolvedSchema) {
    this.parsed.push(schema);
    if (schema.includes("!")) return failure("INVALID_SCHEMA", "A schema consists of words");
    const words = schema.trim().split(/ +/);
    return { canonical: words.join(" "), normalized: words.toSorted().join(" ") };
  }

  async compare({ reader, writer }: Record<"reader" | "writer", ResolvedSchema>) {
    const missing = reader.schema.split(" ").filter((w) => !writer.schema.split(" ").includes(w));
    return missing.map((word) => ({ path: word, message: `${word} is missing` }));
  }
}

export function words(schema: string, references: readonly SchemaReference[] = []): Schema {
  return { schemaType: "AVRO", schema, references };
}

/** A codec that reverses the bytes, so that replay fails unless it decompresses. */
const compression: Compression = {
  compress: (_, bytes) => bytes.toReversed(),
  decompress: (_, bytes) => bytes.toReversed(),
};

/** This is far below the default of `sordini.schema.registry.max.bytes`. */
export const memoryBytesMax = 1 << 20;

export interface CallOptions {
  /** The broker that gets the request. By default it is the one that `findSchemaRegistry` names. */
  readonly at?: NodeId;
  /** The principal. The default is allowed everything. */
  readonly as?: string;
  /** The caller's address. The default is the principal. */
  readonly from?: string;
}

type Result<Name extends RegistryOperationName> = RegistryResponse<Name> | Failure;

/** Three brokers with a schema registry. */
export class RegistryCluster extends TestCluster {
  readonly checker = new WordChecker();
  readonly audited: AuditEvent[] = [];
  /** The permissions, each as "principal operation resource". */
  readonly allowed = new Set<string>();
  /** The brokers that have loaded their registry. */
  readonly opened: NodeId[] = [];

  static async create(): Promise<RegistryCluster> {
    const cluster = new RegistryCluster();
    const { checker, allowed, audited, opened } = cluster;
    cluster.inspector.decompression = { compression, bytesMax: 1 << 20 };
    cluster.brokerOptions = {
      audit: { record: (event) => audited.push(event) },
      authorizer: {
        authorize: ({ principal }, { operation, resource }) =>
          principal === "admin" || allowed.has(`${principal} ${operation} ${resource.name}`),
        authorizeAny: () => true,
      },
      openSchemaRegistry: async (ports) => {
        opened.push(ports.nodeId);
        return createSchemaRegistry({ ...ports, checker, compression, memoryBytesMax });
      },
    };
    for (const id of [1, 2, 3]) await cluster.startBroker(id);
    return cluster;
  }

  /** Also creates `_schemas`, with broker 1 as its leader. */
  static async withTopic(options: TopicOptions = {}): Promise<RegistryCluster> {
    const cluster = await RegistryCluster.create();
    const configs = { "cleanup.policy": "compact" };
    await cluster.topic(schemasTopic, { replicas: [1, 2, 3], configs, ...options });
    return cluster;
  }

  /** Undefined while `_schemas` does not exist. */
  get partition(): PartitionRef | undefined {
    const topicId = topicByName(this.controller.image, schemasTopic)?.topicId;
    return topicId === undefined ? undefined : { topicId, partition: 0 };
  }

  get leader(): NodeId {
    return this.partition === undefined ? 1 : this.state(this.partition).leader;
  }

  /** Sends a request without advancing the time. */
  send<Name extends RegistryOperationName>(
    name: Name,
    request: RegistryRequest<Name>,
    { at = this.leader, as = "admin", from = as }: CallOptions = {},
  ): Promise<Result<Name>> {
    const method = this.broker(at).api[name] as (request: unknown, call: Call) => Promise<never>;
    return method(request, { caller: { ...callerAt(from), principal: as }, timeoutMs: 3000 });
  }

  async settled<T>(promise: Promise<T>): Promise<T> {
    let isSettled = false;
    void promise.finally(() => (isSettled = true));
    await this.time.until(() => isSettled);
    return promise;
  }

  /** Sends a request and waits for its response. Like a client, it follows a new topic's leader. */
  async call<Name extends RegistryOperationName>(
    name: Name,
    request: RegistryRequest<Name>,
    options: CallOptions = {},
  ): Promise<Result<Name>> {
    const result = await this.settled(this.send(name, request, options));
    const hasMoved = isFailure(result) && result.error === "NOT_COORDINATOR";
    return hasMoved ? this.settled(this.send(name, request, options)) : result;
  }

  register(subject: string, schema: string | Schema, options: CallOptions = {}) {
    const request = { subject, schema: typeof schema === "string" ? words(schema) : schema };
    return this.call("registerSchema", request, options);
  }

  /** Produces a compressed batch to `_schemas`, as another registry would. */
  produce(records: readonly RecordContent[]): Promise<unknown> {
    const builder = new BatchBuilder({ bytesMax: 1 << 20 });
    for (const record of records) builder.append(record, this.time.wallMs());
    const batches = builder.build({ crc32c, compressWith: { codec: "gzip", compression } });
    const partitions = [{ ...(this.partition as PartitionRef), leaderEpoch: -1, batches }];
    const call = { caller: { ...callerAt("other"), principal: "admin" }, timeoutMs: 3000 };
    return new Promise((resolve) => {
      const onResult = (_: number, result: unknown) => resolve(result);
      void this.broker(this.leader).api.produce({ acks: -1, partitions, onResult }, call);
    });
  }
}

/** Returns the record with which Confluent's registry stores a subject's first version. */
export function foreignSchema(subject: string, value: { id: number; schema: string }) {
  const key = { keytype: "SCHEMA", subject, version: 1, magic: 1 };
  return { key: JSON.stringify(key), value: JSON.stringify({ subject, version: 1, ...value }) };
}
