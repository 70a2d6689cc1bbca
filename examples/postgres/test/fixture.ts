import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { Client } from "@sordini/client";
import { transaction } from "@sordini/client/postgres";
import { type Cluster, startCluster } from "@sordini/testing";
import type { Pool } from "pg";
import { expect, onTestFailed, onTestFinished } from "vitest";
import { payments } from "../src/balances.ts";
import { createPool } from "../src/database.ts";
import { addToOutbox } from "../src/outbox.ts";
import type { PostgresServer } from "./postgres-server.ts";

const root = join(import.meta.dirname, "..");
const waiters = "FROM pg_stat_activity WHERE wait_event_type = 'Lock'";

/** An empty database and a new broker, which are closed when the test ends. */
export class Fixture {
  readonly pool: Pool;
  readonly client: Client;
  readonly cluster: Cluster;
  /** The payments that must be counted, in the order in which they were made. */
  readonly expected: { key: string; value: { cents: number } }[] = [];
  readonly #url: string;

  private constructor(url: string, cluster: Cluster) {
    this.#url = url;
    this.cluster = cluster;
    this.pool = createPool(url);
    this.client = new Client(cluster.clientOptions);
  }

  static async start({ url }: PostgresServer, config: Record<string, string> = {}) {
    const cluster = await startCluster({
      brokers: 1,
      objectStore: true,
      settings: {
        "group.consumer.min.session.timeout.ms": "6000",
        "group.consumer.session.timeout.ms": "6000",
        "log.cleaner.backoff.ms": "100",
      },
    });
    const fixture = new Fixture(url, cluster);
    const { pool, client } = fixture;
    onTestFinished(async () => {
      await Promise.all([client.close(), pool.end()]);
      await cluster.close();
    });
    await pool.query("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
    await pool.query(readFileSync(join(root, "schema.sql"), "utf8"));
    await client.admin().createTopics([{ name: payments.name, partitions: 4, config }]);
    await client.encode(payments, { value: null }); // This registers the schema.
    return fixture;
  }

  get #processOptions() {
    const env = {
      ...process.env,
      DATABASE_URL: this.#url,
      SORDINI_BOOTSTRAP: this.cluster.bootstrap,
      STALL_TIMEOUT_MS: "5000",
    };
    return { cwd: root, env };
  }

  /** Runs a command to its end, and returns its output. */
  async run(command: "node" | "sordini", ...args: string[]): Promise<string> {
    return (await promisify(execFile)(command, args, this.#processOptions)).stdout;
  }

  /** Starts one of the programs in its own process. */
  spawn(name: "relay" | "sink") {
    const child = spawn(process.execPath, [`src/${name}.ts`], this.#processOptions);
    const closed = once(child, "close");
    let output = "";
    for (const stream of [child.stdout, child.stderr]) {
      stream.on("data", (text) => (output += String(text)));
    }
    const end = async (signal: NodeJS.Signals) => {
      child.kill(signal);
      await closed;
      return child.signalCode ?? child.exitCode;
    };
    onTestFinished(async () => void (await end("SIGKILL")));
    onTestFailed(() => console.log(`Output of ${name} ${child.pid}:\n${output.slice(-2000)}`));
    return {
      pause: () => child.kill("SIGSTOP"),
      resume: () => child.kill("SIGCONT"),
      kill: async () => assert.deepEqual(await end("SIGKILL"), "SIGKILL"),
      stop: async () => assert.deepEqual(await end("SIGTERM"), 0),
      failed: () => eventually(() => child.exitCode).toBe(1),
      printed: (text: string) => eventually(() => output).toContain(text),
    };
  }

  /** Returns a new payment and expects it. Each has a higher amount than all earlier ones. */
  next(key = `account-${this.expected.length % 20}`) {
    const payment = { key, value: { cents: this.expected.length + 1 } };
    this.expected.push(payment);
    return payment;
  }

  async nextRow(account?: string) {
    return { topic: payments.name, ...(await this.client.encode(payments, this.next(account))) };
  }

  /** Makes payments through the outbox. */
  pay(count: number, account?: string): Promise<void> {
    return transaction(this.pool, async (db) => {
      for (let index = 0; index < count; index++) {
        await addToOutbox(db, await this.nextRow(account));
      }
    });
  }

  /** Sends payments without an `outbox-uuid`, so that the inbox cannot hide a wrong offset. */
  async send(count: number): Promise<void> {
    const records = Array.from({ length: count }, () => this.next());
    await using producer = this.client.producer();
    await producer.sendMany(payments, records);
  }

  async published() {
    await using consumer = this.client.consumer({ stopAtEnd: true });
    const records = [];
    for await (const record of consumer.subscribe(payments)) records.push(record);
    return records;
  }

  async count(from: string): Promise<number | null> {
    return (await this.pool.query(`SELECT ${from}`)).rowCount;
  }

  /** Blocks writes to a table during `work`, which stops a program at a known statement. */
  whileLocked<T>(table: string, work: () => Promise<T>): Promise<T> {
    return transaction(this.pool, async (db) => {
      await db.query(
        `SET LOCAL idle_in_transaction_session_timeout = 0; LOCK ${table} IN SHARE MODE`,
      );
      return work();
    });
  }

  async untilBlocked(sessions = 1): Promise<void> {
    await eventually(() => this.count(waiters)).toBeGreaterThanOrEqual(sessions);
  }

  /** Discards the blocked statements, as if they had never been sent. */
  async discardBlocked(): Promise<void> {
    await this.pool.query(`SELECT pg_terminate_backend(pid) ${waiters}`);
    await eventually(() => this.count(waiters)).toBe(0);
  }

  /** Waits for an empty outbox, checks each key's first copies, and counts the duplicates. */
  async expectPublished(): Promise<{ duplicates: number }> {
    await eventually(() => this.count("FROM outbox")).toBe(0);
    const byKey = (records: { key: string | null }[]) => Map.groupBy(records, ({ key }) => key);
    const firstCopies = async () => {
      const byId = (await this.published()).map(
        ({ key, value, headers }) => [headers.get("outbox-uuid"), { key, value }] as const,
      );
      return byKey([...new Map(byId).values()]);
    };
    await eventually(firstCopies).toEqual(byKey(this.expected));
    return { duplicates: (await this.published()).length - this.expected.length };
  }

  /** Waits until the last record of every partition is stored, and then checks all balances. */
  async expectBalances(): Promise<void> {
    const rowsOf = async (text: string) =>
      new Map((await this.pool.query<[unknown, unknown]>({ text, rowMode: "array" })).rows);
    const published = await this.published();
    await eventually(() =>
      rowsOf("SELECT partition, next_offset::int FROM consumer_offsets WHERE next_offset > 0"),
    ).toEqual(new Map(published.map(({ partition, offset }) => [partition, offset + 1])));
    const balances = new Map<string, [number, number]>();
    for (const { key, value } of this.expected) {
      const [cents, count] = balances.get(key) ?? [0, 0];
      balances.set(key, [cents + value.cents, count + 1]);
    }
    const query = "SELECT account, ARRAY[cents, payments]::int[] FROM balances";
    assert.deepEqual(await rowsOf(query), balances);
  }
}

function eventually<T>(read: () => T) {
  return expect.poll(read);
}
