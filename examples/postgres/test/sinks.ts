import { Client, string } from "@sordini/client";
import { postgresSink, type PostgresSinkOptions } from "@sordini/client/postgres";
import { startCluster } from "@sordini/testing";
import { Pool, type PoolClient, type PoolConfig } from "pg";
import { beforeAll, beforeEach, onTestFinished } from "vitest";
import { PostgresServer } from "./postgres-server.ts";

export let server: PostgresServer;
export let client: Client;
export let pool: Pool;
/** Each test has its own topic with two partitions, and a group of the same name. */
export let name = "";
let testCount = 0;

/** Gives the tests of a suite one database and one broker, and each test an empty table `t`. */
export function useSinks(): void {
  beforeAll(async () => {
    server = new PostgresServer();
    const [cluster] = await Promise.all([startCluster({ brokers: 1 }), server.start()]);
    client = new Client(cluster.clientOptions);
    pool = new Pool({ connectionString: server.url }).on("error", () => {});
    return async () => {
      await Promise.all([client.close(), pool.end()]);
      await Promise.all([cluster.close(), server.close()]);
    };
  });

  beforeEach(async () => {
    name = `t${++testCount}`;
    await client.admin().createTopics([{ name, partitions: 2 }]);
    await pool.query("DROP SCHEMA public CASCADE; CREATE SCHEMA public; CREATE TABLE t (v text)");
  });
}

/** Creates a pool that is ended with the test. */
export function newPool(config: PoolConfig): Pool {
  const defaults = { host: server.directory, port: 5432, user: "postgres", database: "postgres" };
  const created = new Pool({ ...defaults, ...config }).on("error", () => {});
  onTestFinished(() => created.end());
  return created;
}

export type Options = Partial<PostgresSinkOptions<PoolClient>>;

export function topic() {
  return { name, value: string };
}

export function newSink(options: Options = {}) {
  return postgresSink(client, { pool, group: name, stopAtEnd: true, ...options });
}

export function drain(options: Options = {}): Promise<void> {
  return newSink(options).run(topic(), insert);
}

export function insert(
  { records }: { records: readonly { value: string | null }[] },
  { db }: { db: PoolClient },
) {
  return db.query("INSERT INTO t SELECT unnest($1::text[])", [records.map(({ value }) => value)]);
}

/** Sends one record for each letter. */
export async function send(letters: string, partition = 0): Promise<void> {
  const records = letters.split("").map((value) => ({ value, partition }));
  await client.producer().sendMany(name, records);
}

export async function stored(): Promise<string> {
  const { rows } = await pool.query<{ v: string }>("SELECT v FROM t ORDER BY v");
  return rows.map(({ v }) => v).join("");
}
