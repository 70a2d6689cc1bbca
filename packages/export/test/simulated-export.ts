// Runs exporters of one partition against a destination in memory. A seed decides the order of
// their calls, which of them fail, who is killed, and when files are moved away or cleaned up.

import assert from "node:assert/strict";
import { setImmediate } from "node:timers/promises";
import { ByteWriter, Prng, randomBelow } from "@sordini/base";
import { deserializeRecords } from "@sordini/client/internal";
import type { Destination, StagedFile } from "../src/destination.ts";
import type { Claim } from "../src/documents.ts";
import type { FileFormat } from "../src/format.ts";
import type { PartitionExport, PartitionOptions } from "../src/partition-export.ts";
import type { discardPassed } from "../src/staged-files.ts";

/** The code under test, which may have a planted bug. */
export interface Code {
  readonly PartitionExport: typeof PartitionExport;
  readonly discardPassed: typeof discardPassed;
}

const [batchLength, logEnd] = [4, 12];
const failure = new Error("The call failed");

interface File {
  readonly name: string;
  text: string;
}

interface Exporter {
  isAlive: boolean;
  /** Its calls wait until this step. */
  frozenUntil: number;
  readonly reported: string[];
}

/** Rejects if a record is lost, repeated or under the wrong date, or an exporter stops wrongly. */
export async function simulateExport(code: Code, seed: number): Promise<void> {
  await new Simulation(code, seed).run();
}

class Simulation {
  readonly #code: Code;
  readonly #random: Prng;
  readonly #days: number[];
  readonly #documents = new Map<string, string>();
  /** By id, the oldest first. */
  readonly #staged = new Map<string, File>();
  readonly #visible = new Map<string, File>();
  #moved: File[] = [];
  readonly #exporters: Exporter[] = [];
  #calls: { exporter: Exporter; run(): void }[] = [];
  readonly #errors: Error[] = [];
  #step = 0;
  #ids = 0;
  #hasKilled = false;
  #hasCleaned = false;

  constructor(code: Code, seed: number) {
    this.#code = code;
    this.#random = new Prng(seed);
    this.#days = Array.from({ length: logEnd }, () => this.#below(3));
  }

  async run(): Promise<void> {
    const [kills, cleans] = [this.#below(4) > 0, this.#below(2) > 0];
    for (let count = 1 + this.#below(3); count > 0; count--) this.#start();
    while (await this.#runOneCall()) {
      if (!this.#hasFaults) continue;
      const living = this.#exporters.filter(({ isAlive }) => isAlive);
      const exporter = living[this.#below(living.length || 1)];
      if (exporter && this.#below(25) === 0) exporter.frozenUntil = this.#step + this.#below(60);
      if (exporter && kills && this.#below(40) === 0) this.#replace([exporter]);
      if (this.#below(4) === 0) this.#move();
      if (cleans && this.#below(40) === 0) this.#clean();
    }
    this.#step = Number.POSITIVE_INFINITY;
    this.#start();
    while (await this.#runOneCall());
    this.#verify();
  }

  get #hasFaults(): boolean {
    return this.#step < 400;
  }

  #verify(): void {
    const files = [...this.#moved, ...this.#visible.values()];
    const rows = files.flatMap(({ name, text }) =>
      (text.match(/\d+/g) ?? []).map((offset) => `${offset} ${name.split("/")[0]}`),
    );
    const expected = this.#days.map((day, offset) => `${offset} record_date=1970-01-0${day + 1}`);
    assert.deepEqual(rows.sort(), expected.sort());
    assert.deepEqual([...this.#staged.values()], []);
    for (const { reported } of this.#exporters) assert.deepEqual(reported, [...new Set(reported)]);
    if (this.#hasKilled) return;
    const reported = new Set(this.#exporters.flatMap((exporter) => exporter.reported));
    assert.deepEqual(reported, new Set(files.map(({ name }) => name)));
  }

  /** Returns false when all exporters have ended. */
  async #runOneCall(): Promise<boolean> {
    await setImmediate();
    const [error] = this.#errors.splice(0);
    if (error !== undefined) {
      this.#followAdvice(error);
      return true;
    }
    this.#calls = this.#calls.filter(({ exporter }) => exporter.isAlive);
    if (this.#calls.length === 0) return false;
    this.#step++;
    const ready = this.#calls.filter(({ exporter }) => exporter.frozenUntil <= this.#step);
    const call = ready[this.#below(ready.length || 1)];
    this.#calls = this.#calls.filter((each) => each !== call);
    call?.run();
    return true;
  }

  /** Acts as the message says. The user knows which files were moved away. */
  #followAdvice(error: Error): void {
    const name = /cannot be found.* in documents\/(\S+)\. /.exec(error.message)?.[1];
    if (name === undefined || !this.#hasCleaned) throw error;
    this.#replace(this.#exporters);
    const claim = JSON.parse(this.#documents.get(name) ?? "") as Claim;
    const names = new Set(claim.files.map((file) => file.name));
    const published = [...this.#moved, ...this.#visible.values()];
    if (names.isSubsetOf(new Set(published.map((file) => file.name)))) {
      this.#documents.set(name, JSON.stringify({ ...claim, isPublished: true }));
      return;
    }
    this.#moved = this.#moved.filter((file) => !names.has(file.name));
    for (const each of names) this.#visible.delete(each);
    this.#documents.delete(name);
  }

  #move(): void {
    this.#moved.push(...this.#visible.values());
    this.#visible.clear();
  }

  /** Deletes the staged files above some age, as a lifecycle rule does. */
  #clean(): void {
    this.#hasCleaned = true;
    const ids = [...this.#staged.keys()];
    for (const id of ids.slice(0, 1 + this.#below(ids.length + 1))) this.#staged.delete(id);
  }

  #replace(exporters: readonly Exporter[]): void {
    this.#hasKilled = true;
    for (const exporter of exporters) exporter.isAlive = false;
    this.#start();
  }

  #start(): void {
    const exporter: Exporter = { isAlive: true, frozenUntil: 0, reported: [] };
    this.#exporters.push(exporter);
    const destination = this.#destinationOf(exporter);
    const work = new this.#code.PartitionExport(0, {
      ...this.#cluster(),
      topic: "rides",
      destination,
      manifest: { version: 2, topicId: "id", starts: [0] },
      fileFormat: this.#format(),
      fileBytes: 1 + this.#below(12),
      signal: new AbortController().signal,
      onFile: ({ name }: File) => exporter.reported.push(name),
    } as unknown as PartitionOptions);
    const loop = async (): Promise<void> => {
      try {
        await work.check();
        do {
          if (work.chain.position < logEnd) await work.exportRange();
          await this.#code.discardPassed(destination, () => work.chain.position);
        } while (work.chain.position < logEnd);
        exporter.isAlive = false;
      } catch (error) {
        if (error === failure) return loop();
        this.#errors.push(error as Error);
      }
    };
    void loop();
  }

  #cluster() {
    const days = this.#days;
    async function* batches({ from }: { from: number }) {
      for (let firstOffset = from; firstOffset < logEnd;) {
        const nextOffset = firstOffset - (firstOffset % batchLength) + batchLength;
        const writer = new ByteWriter();
        for (let offset = firstOffset; offset < nextOffset; offset++) {
          // The record has no key, value or headers.
          const record = Uint8Array.of(12, 0, 0, 0, 1, 1, 0);
          writer.varlong(offset).int64(days[offset]! * 86_400_000);
          writer.raw(record);
        }
        const records = [...deserializeRecords(writer.written, { topic: "rides", partition: 0 })];
        yield Object.assign(records, { firstOffset, nextOffset, leaderEpoch: -1 });
        firstOffset = nextOffset;
      }
    }
    const admin = {
      describeTopics: async () => [{ topicId: "id" }],
      listOffsets: async (_: unknown, at: string) => [{ offset: at === "latest" ? logEnd : 0 }],
    };
    return { admin, client: { consumer: () => ({ batches, async [Symbol.asyncDispose]() {} }) } };
  }

  /** Writes the offsets. A file sometimes refuses a record, as it does for a new column. */
  #format(): FileFormat {
    const open = async () => {
      const chunks: Uint8Array[] = [];
      let left = 1 + this.#below(6);
      return {
        async add(records: readonly { offset: number }[]) {
          const taken = records.slice(0, left);
          left -= taken.length;
          chunks.push(...taken.map(({ offset }) => Buffer.from(`${offset} `)));
          return taken.length;
        },
        take: () => chunks.splice(0),
        finish: async () => chunks.splice(0),
      };
    };
    return { extension: ".txt", open };
  }

  #destinationOf(exporter: Exporter): Destination {
    const [documents, staged] = [this.#documents, this.#staged];
    const call = <T>(effect: () => T): Promise<T> => this.#call(exporter, effect);
    const discard = ({ id }: StagedFile) => call(() => void staged.delete(id));
    const stage = (name: string) => {
      const [id, file] = [`${this.#ids++}`, { name, text: "" }];
      staged.set(id, file);
      const append = async (chunks: readonly Uint8Array[]) => void (file.text += chunks.join(""));
      const finish = () => call(() => ({ name, id }));
      return { append, finish, cancel: () => discard({ name, id }) };
    };
    const publish = ({ id }: StagedFile) => {
      const file = staged.get(id);
      if (file !== undefined) this.#visible.set(file.name, file);
      return staged.delete(id);
    };
    return {
      paths: { files: "files", documents: "documents" },
      read: (name) => call(() => documents.get(name) ?? null),
      write: (name, text) => call(() => void documents.set(name, text)),
      create: (name, text) => call(() => !documents.has(name) && !!documents.set(name, text)),
      stage: (name) => call(() => stage(name)),
      publish: (file) => call(() => publish(file)),
      discard,
      listStaged: (names) =>
        call(() =>
          Array.from(staged, ([id, { name }]) => ({ id, name })).filter(
            ({ name }) => names?.includes(name) ?? true,
          ),
        ),
      hasFile: (name = "") => call(() => this.#visible.has(name)),
    };
  }

  /** A call may fail before or after its effect, or be sent twice, as S3's SDK does. */
  #call<T>(exporter: Exporter, effect: () => T): Promise<T> {
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    const run = (): void => {
      const fault = this.#hasFaults ? this.#below(60) : -1;
      if (fault >= 1 && fault <= 4) effect();
      if (fault === 0 || fault === 1) reject(failure);
      else resolve(effect());
    };
    this.#calls.push({ exporter, run });
    return promise;
  }

  #below(bound: number): number {
    return randomBelow(this.#random, bound);
  }
}
