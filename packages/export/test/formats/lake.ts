import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { type DuckDBConnection, DuckDBInstance } from "@duckdb/node-api";
import { Client, type ConsumedRecord, type OutgoingRecord } from "@sordini/client";
import { codecOf } from "@sordini/schemas/record-codecs";
import { writeFrame } from "@sordini/schemas/wire";
import { startCluster } from "@sordini/testing";
import type { Destination } from "../../src/destination.ts";
import type { FileFormat } from "../../src/format.ts";
import { type FormatOptions, loadFormat } from "../../src/formats/index.ts";

export type Lake = Awaited<ReturnType<typeof startLake>>;

/** With `fileFormat`, the exporter is one that has written before. */
type WriteOptions = Partial<FormatOptions> & { format?: "jsonl"; fileFormat?: FileFormat };

export function avro(fields: Record<string, unknown>, name = "Row"): object {
  const list = Object.entries(fields).map(([field, type]) => ({ name: field, type }));
  return { type: "record", name, fields: list };
}

export const logical = (type: string, logicalType: string) => ({ type, logicalType });
export const decimal = (precision: number, scale: number) => ({
  ...logical("bytes", "decimal"),
  precision,
  scale,
});

/** Starts a broker, and DuckDB as an independent reader of the files in a temporary directory. */
export async function startLake() {
  const cluster = await startCluster({ brokers: 1 });
  const client = new Client({ bootstrap: cluster.bootstrap });
  const directory = mkdtempSync(path.join(tmpdir(), "sordini-formats-"));
  const database = await DuckDBInstance.create(":memory:", { threads: "1" });
  const connection = await database.connect();
  await client.admin().createTopics([{ name: "scratch", partitions: 1 }]);
  await client.schemaRegistry().setCompatibility(null, "NONE");
  const destinations = new Map<string, Destination>();
  let fileCount = 0;
  return {
    client,
    directory,
    ...queriesOf(connection, directory),
    register: (subject: string, schema: object | string, type?: "JSON") =>
      register(client, subject, { schema, type }),
    store: (records: readonly OutgoingRecord[]) => store(client, records),

    formatOf(topic: string, options: WriteOptions = {}): Promise<FileFormat> {
      const { signal } = new AbortController();
      const destination = destinations.getOrInsertComputed(topic, documentsInMemory);
      const warn = () => undefined;
      const defaults = { version: 2 as const, client, topic, destination, signal, warn };
      return loadFormat(options.format ?? "parquet", { ...defaults, ...options });
    },

    /** Exports as a new exporter would, and returns the number of records in each file. */
    async write(
      topic: string,
      records: readonly ConsumedRecord[],
      options: WriteOptions = {},
    ): Promise<number[]> {
      const format = options.fileFormat ?? (await this.formatOf(topic, options));
      mkdirSync(path.join(directory, topic), { recursive: true });
      const counts: number[] = [];
      for (let left = records; left.length > 0; left = left.slice(counts.at(-1))) {
        const encoder = await format.open();
        counts.push(await encoder.add(left));
        const name = `${++fileCount}`.padStart(6, "0") + format.extension;
        const bytes = Buffer.concat([...encoder.take(), ...(await encoder.finish())]);
        writeFileSync(path.join(directory, topic, name), bytes);
      }
      return counts;
    },

    async exportValues(
      topic: string,
      values: readonly (Uint8Array | string | null)[],
      options: WriteOptions = {},
    ) {
      return this.write(topic, await this.store(values.map((value) => ({ value }))), options);
    },

    async stop(): Promise<void> {
      connection.closeSync();
      database.closeSync();
      await client.close();
      await cluster.stop();
      rmSync(directory, { recursive: true });
    },
  };
}

function queriesOf(connection: DuckDBConnection, directory: string) {
  /** Runs SQL in which `~` stands for the directory. Long numbers and times become text. */
  const query = async (sql: string) =>
    (await connection.runAndReadAll(sql.replaceAll("~", directory))).getRowsJson();
  const filesOf = (topic: string) => `read_parquet('~/${topic}/*.parquet', union_by_name = true)`;
  return {
    query,
    select: (topic: string, columns: string) =>
      query(`select ${columns} from ${filesOf(topic)} order by _offset`),
    /** Returns the names and types of the columns after those that every file has. */
    async columnsOf(topic: string): Promise<string[]> {
      const columns = await query(`describe select * from ${filesOf(topic)}`);
      return columns.slice(13).map(([name, type]) => `${name as string} ${type as string}`);
    },
  };
}

/** A format uses only the documents of a destination. */
function documentsInMemory(): Destination {
  const documents = new Map<string, string>();
  const used: Pick<Destination, "read" | "create"> = {
    read: async (name) => documents.get(name) ?? null,
    create: async (name, text) => !documents.has(name) && documents.set(name, text).has(name),
  };
  return used as Destination;
}

/** Text is Protobuf, and an object is Avro unless the type is JSON. */
async function register(
  client: Client,
  subject: string,
  { schema, type }: { schema: object | string; type: "JSON" | undefined },
) {
  const registry = client.schemaRegistry();
  const version = await registry.register(
    subject,
    typeof schema === "string"
      ? { schemaType: "PROTOBUF", schema }
      : { schemaType: type ?? "AVRO", schema: JSON.stringify(schema) },
  );
  const codec = await codecOf(version, registry);
  return {
    id: version.id,
    frame: (payload: string | ArrayLike<number>) =>
      writeFrame(
        version.id,
        typeof payload === "string" ? Buffer.from(payload) : Uint8Array.from(payload),
      ),
    encode: (json: string, messageName?: string) =>
      writeFrame(version.id, codec.fromJson(json, { messageName })),
  };
}

/** Returns the records as a consumer reads them. */
async function store(client: Client, records: readonly OutgoingRecord[]) {
  await using producer = client.producer();
  const [first] = await Promise.all(records.map((record) => producer.send("scratch", record)));
  await using consumer = client.consumer({ stopAtEnd: true });
  const stored: ConsumedRecord[] = [];
  const source = { topic: "scratch", partition: 0, from: first?.offset ?? 0 };
  for await (const batch of consumer.batches(source)) stored.push(...batch);
  return stored;
}
