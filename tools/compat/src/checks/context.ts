import type { Admin, Client } from "@sordini/client";
import type { Cluster } from "@sordini/testing";
import type {
  Adapter,
  ClientUnderTest,
  PreparedClient,
  Operations,
  ReadRecord,
  SentRecord,
  OperationName,
} from "../adapter.ts";
import { missingOperation } from "../adapter.ts";

/** The cluster and the clients that a check works with. */
export interface CheckContext {
  readonly client: ClientUnderTest;
  readonly adapter: Adapter;
  /**
   * Opens another adapter in its own process, by default for the client under test and for
   * `cluster`. It is closed after the check.
   */
  readonly openAnother: (options?: OpenOptions) => Promise<Adapter>;
  readonly cluster: Cluster;
  /** Sordini's SDK, with which checks prepare data and verify what the client did. */
  readonly sordini: Client;
  readonly admin: Admin;
  /** A topic name that is unique to this check. The topic does not exist yet. */
  readonly topic: string;
}

export interface OpenOptions {
  readonly library?: PreparedClient | undefined;
  readonly bootstrap?: string;
}

/** A test of one feature. `run` rejects if the feature does not work. */
export interface Check {
  readonly name: string;
  run(context: CheckContext): Promise<void>;
}

/** Performs an operation with an adapter. Throws NotTestedError if the adapter omits it. */
export async function invoke<V extends OperationName>(
  { adapter }: Pick<CheckContext, "adapter">,
  operation: V,
  request: Operations[V]["request"],
): Promise<Operations[V]["response"]> {
  const call = adapter[operation];
  if (call === undefined) throw missingOperation(operation);
  return call(request as never);
}

/** Creates the check's topic through Sordini's SDK. */
export async function createTopic(
  { admin, topic: name }: CheckContext,
  partitions: number,
): Promise<void> {
  await admin.createTopics([{ name, partitions, replicationFactor: 3 }]);
}

/** Returns the coordinator of a group or transactional id, or -1 if it has none. */
export async function coordinatorOf(
  { admin }: CheckContext,
  internalTopic: "__consumer_offsets" | "__transaction_state",
  id: string,
): Promise<number> {
  const [described] = await admin.describeTopics([internalTopic]);
  const all = described?.partitions ?? [];
  const hash = Buffer.from(id).reduce((sum, byte) => (Math.imul(sum, 31) + byte) | 0, 0);
  return all.find(({ partition }) => partition === Math.abs(hash) % all.length)?.leader ?? -1;
}

/** Returns `count` records with the same key and numbered values. */
export function recordsOf(count: number, key: string | null = "k"): readonly SentRecord[] {
  return Array.from({ length: count }, (_, i) => ({ key, value: `value ${i}` }));
}

/** Reads the whole topic through Sordini's SDK, sorted by partition and offset. */
export async function readAll({
  sordini,
  topic,
}: Pick<CheckContext, "sordini" | "topic">): Promise<readonly FoundRecord[]> {
  await using consumer = sordini.consumer({ from: "earliest", stopAtEnd: true });
  const found: FoundRecord[] = [];
  for await (const { partition, offset, key, value, headers } of consumer.subscribe([topic])) {
    const textHeaders = Object.fromEntries(
      [...headers].map(([name, text]) => [name, textOf(text) ?? ""]),
    );
    found.push({ partition, offset, key: textOf(key), value: textOf(value), headers: textHeaders });
  }
  return found.sort((a, b) => a.partition - b.partition || a.offset - b.offset);
}

export interface FoundRecord extends ReadRecord {
  readonly partition: number;
}

function textOf(bytes: Uint8Array | null): string | null {
  return bytes === null ? null : Buffer.from(bytes).toString();
}

/** Throws an error that describes the first difference between two lists of records. */
export function assertSameRecords(
  actual: readonly SentRecord[],
  expected: readonly SentRecord[],
): void {
  if (actual.length !== expected.length) {
    throw new Error(`Expected ${expected.length} records, but got ${actual.length}`);
  }
  for (const [index, record] of expected.entries()) {
    assertEqual(contentOf(actual[index] as SentRecord), contentOf(record), `Record ${index}`);
  }
}

/** Throws unless both values have the same JSON. */
export function assertEqual(actual: unknown, expected: unknown, subject = "The result"): void {
  if (JSON.stringify(actual) === JSON.stringify(expected)) return;
  throw new Error(`${subject} is ${abbreviate(actual)}, but should be ${abbreviate(expected)}`);
}

function contentOf({ key, value, headers = {} }: SentRecord): unknown {
  return [key, value, Object.entries(headers)];
}

function abbreviate(value: unknown): string {
  const text = JSON.stringify(value) ?? "undefined";
  return text.length > 100 ? `${text.slice(0, 100)}...` : text;
}
