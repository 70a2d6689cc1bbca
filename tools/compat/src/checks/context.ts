import type { Admin, Client } from "@sordini/client";
import type { Cluster } from "@sordini/testing";
import type {
  Adapter,
  ClientUnderTest,
  Prepared,
  Questions,
  ReadRecord,
  SentRecord,
  Verb,
} from "../adapter.ts";
import { UnsupportedError } from "../adapter.ts";

/** What a check has in hand. */
export interface Surroundings {
  readonly client: ClientUnderTest;
  readonly adapter: Adapter;
  /** Another one in its own process, by default of the same client; closed after the check. */
  readonly openAnother: (library?: Prepared) => Promise<Adapter>;
  readonly cluster: Cluster;
  /** Our own client, which looks at what the other one did. */
  readonly sordini: Client;
  readonly admin: Admin;
  /** Of this check alone; nobody has created it. */
  readonly topic: string;
}

/** One thing that users do. Rejects with what was wrong. */
export interface Check {
  readonly name: string;
  run(surroundings: Surroundings): Promise<void>;
}

export async function ask<V extends Verb>(
  { adapter }: Pick<Surroundings, "adapter">,
  verb: V,
  asked: Questions[V]["asks"],
): Promise<Questions[V]["answers"]> {
  const call = adapter[verb];
  if (call === undefined) throw new UnsupportedError("there is no call for it");
  return call(asked as never);
}

/** By our own client. */
export async function createTopic(
  { admin, topic: name }: Surroundings,
  partitions: number,
): Promise<void> {
  await admin.createTopics([{ name, partitions, replicationFactor: 3 }]);
}

export function recordsOf(count: number, key: string | null = "k"): readonly SentRecord[] {
  return Array.from({ length: count }, (_, i) => ({ key, value: `value ${i}` }));
}

/** All records of the topic as our own client reads them, by partition and offset. */
export async function readAll({ sordini, topic }: Surroundings): Promise<readonly FoundRecord[]> {
  await using consumer = sordini.consumer({ from: "earliest", stopAtEnd: true });
  const found: FoundRecord[] = [];
  for await (const { partition, offset, key, value, headers } of consumer.subscribe([topic])) {
    const names = Object.fromEntries(
      [...headers].map(([name, text]) => [name, textOf(text) ?? ""]),
    );
    found.push({ partition, offset, key: textOf(key), value: textOf(value), headers: names });
  }
  return found.sort((a, b) => a.partition - b.partition || a.offset - b.offset);
}

export interface FoundRecord extends ReadRecord {
  readonly partition: number;
}

function textOf(bytes: Uint8Array | null): string | null {
  return bytes === null ? null : Buffer.from(bytes).toString();
}

/** Throws with the first difference. */
export function same(found: readonly SentRecord[], expected: readonly SentRecord[]): void {
  if (found.length !== expected.length) {
    throw new Error(`${found.length} records, where ${expected.length} should be`);
  }
  for (const [index, record] of expected.entries()) {
    const [is, should] = [wordsOf(found[index] as SentRecord), wordsOf(record)];
    if (is !== should)
      throw new Error(`record ${index} is ${cut(is)}, and should be ${cut(should)}`);
  }
}

function wordsOf({ key, value, headers = {} }: SentRecord): string {
  return JSON.stringify([key, value, Object.entries(headers)]);
}

function cut(words: string): string {
  return words.length > 100 ? `${words.slice(0, 100)}...` : words;
}

export function equal(found: unknown, expected: unknown): void {
  const [is, should] = [JSON.stringify(found), JSON.stringify(expected)];
  if (is !== should) throw new Error(`${cut(is)}, and should be ${cut(should)}`);
}
