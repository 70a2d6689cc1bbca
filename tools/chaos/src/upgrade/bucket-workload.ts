import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import type { Client, Serde } from "@sordini/client";
import { replicated } from "../cluster/cluster-view.ts";
import { Sequences } from "../long-run/application/sequences.ts";
import type { Numbered } from "../long-run/topics.ts";
import type { UpgradeContext } from "./context.ts";

export interface Backup {
  readonly id: string;
  /** The number of tiered records that had been acknowledged before the backup began. */
  readonly records: number;
}

const topic = "chaos-tiered";
const tiered = { "remote.storage.enable": "true", "local.retention.ms": "1", "segment.ms": "1000" };
const sendIntervalMs = 50;
const timeoutMs = 120_000;
const contentOf = (number: number): string => "".padEnd(200, `${number};`);

/** The old SDK writes numbered Avro records to a tiered topic, and reads them from the store. */
export class BucketWorkload implements AsyncDisposable {
  readonly #context: UpgradeContext;
  readonly #client: Client;
  #schemaVersions = 1;
  #serde: Serde<Numbered>;
  #isStopped = false;
  #writing = Promise.resolve();
  readonly backups: Backup[] = [];
  written = 0;

  constructor(context: UpgradeContext) {
    this.#context = context;
    this.#client = new context.old.sdk.Client(context.cluster.clientOptions);
    this.#serde = this.#latestSerde();
  }

  async start(): Promise<void> {
    await this.#client.admin().createTopics([replicated(topic, 1, tiered)]);
    this.#writing = this.#write();
    this.#context.watch("The tiered topic's producer", this.#writing);
    await this.#context.until("a tiered record is acknowledged", () => this.written > 0);
  }

  /**
   * Writes with a new schema version, and creates a backup. Once these records have left the
   * leader's disk, reads the whole topic, and so the objects of every earlier mix of versions.
   */
  async untilProgress(): Promise<void> {
    const admin = this.#context.client.admin();
    this.#schemaVersions++;
    this.#serde = this.#latestSerde();
    // The send that is in flight still has the previous schema.
    const goal = this.written + 2;
    await this.#context.until("a record has the new schema", () => this.written >= goal);
    // A segment can leave the disk only if it has ended, and the backup has uploaded all of it.
    await sleep(Number(tiered["segment.ms"]));
    const rolled = this.written + 2;
    await this.#context.until("the tiered topic has a new segment", () => this.written >= rolled);
    const records = this.written;
    const { id, problems } = await admin.createBackup();
    assert.ok(problems.length === 0, `Backup ${id} is incomplete: ${problems.join("; ")}`);
    this.backups.push({ id, records });
    await this.#context.until(`${goal} records are only in the store`, async () => {
      const stored = (await admin.describeObjectStore({ topic })).flatMap((at) => at.partitions);
      return stored.length > 0 && stored.every(({ localStartOffset }) => localStartOffset >= goal);
    });
    await this.#check(topic, this.written);
  }

  /** Verifies a backup and restores its tiered topic, with the CLI of the given checkout. */
  async restore({ id, records }: Backup, directory: string): Promise<void> {
    const { cluster, view } = this.#context;
    const cli = join(directory, "packages/cli/bin/sordini.js");
    const copy = `chaos-restored-${records}`;
    for (const command of ["backup verify", `restore --topic ${topic} --as ${copy}`]) {
      const args = [cli, ...command.split(" "), "--backup", id, "--bootstrap", cluster.bootstrap];
      await promisify(execFile)(process.execPath, args, { timeout: timeoutMs }).catch(
        (cause: Error & { stdout: string }) => {
          throw new Error(cause.message + cause.stdout, { cause });
        },
      );
    }
    await this.#check(copy, records);
    view.log(`Verified backup ${id}, and restored its tiered topic`);
  }

  /** Stops writing, and checks all records and schemas. */
  async finish(): Promise<void> {
    this.#isStopped = true;
    await this.#writing;
    await this.#check(topic, this.written);
    const schemas = await this.#client.schemaRegistry().listSchemas();
    const { length } = schemas.filter(({ subject }) => subject === `${topic}-value`);
    const expected = this.#schemaVersions;
    assert.equal(length, expected, `The registry has ${length} of ${expected} schema versions`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isStopped = true;
    await this.#client.close();
  }

  async #write(): Promise<void> {
    const producer = this.#client.producer();
    while (!this.#isStopped) {
      const value = { number: this.written, content: contentOf(this.written) };
      await producer.send({ name: topic, value: this.#serde }, { value });
      this.written++;
      await sleep(sendIntervalMs);
    }
  }

  /** Reads a topic with a new client, which has to fetch every schema from the registry. */
  async #check(name: string, recordsMin: number): Promise<void> {
    const { old, cluster } = this.#context;
    await using client = new old.sdk.Client(cluster.clientOptions);
    const consumer = client.consumer({ from: "earliest", stopAtEnd: true });
    const source = { name, key: old.sdk.string, value: this.#latestSerde() };
    const sequences = new Sequences(this.#context, contentOf);
    const signal = AbortSignal.timeout(timeoutMs);
    for await (const record of consumer.subscribe(source, { signal })) sequences.check(record);
    const { count } = sequences;
    assert.ok(count >= recordsMin, `${name} has only ${count} of ${recordsMin} records`);
  }

  /** Each version of the schema has one more optional field. */
  #latestSerde(): Serde<Numbered> {
    const added = Array.from({ length: this.#schemaVersions }, (_, index) => {
      return { name: `added${index}`, type: "int", default: 0 };
    });
    const fields = [{ name: "number", type: "int" }, { name: "content", type: "string" }, ...added];
    const serde: unknown = this.#context.old.avro({ type: "record", name: "Numbered", fields });
    return serde as Serde<Numbered>;
  }
}
