import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ClientApi, RecordsOf, Topic } from "@sordini/client";
import { onTestFinished, vi } from "vitest";

/** Returns a directory that is deleted after the test. */
export function stateDirectory(): string {
  const path = mkdtempSync(join(tmpdir(), "sordini-streams-"));
  onTestFinished(() => rmSync(path, { recursive: true, force: true }));
  return path;
}

export async function createTopics(client: ClientApi, partitions: number, topics: Topic[]) {
  const names = topics.map((topic) => (typeof topic === "string" ? topic : topic.name));
  await client.admin().createTopics(names.map((name) => ({ name, partitions })));
}

/** Waits for a condition, which may take long on a busy machine. */
export async function until(condition: () => boolean | Promise<boolean>): Promise<void> {
  await vi.waitUntil(condition, { timeout: 100_000, interval: 10 });
}

export async function collect<T>(items: AsyncIterable<T>): Promise<T[]> {
  const collected: T[] = [];
  for await (const item of items) collected.push(item);
  return collected;
}

/** Returns the committed records that a topic has now. */
export async function read<const T extends Topic>(client: ClientApi, topic: T) {
  await using consumer = client.consumer({ from: "earliest", stopAtEnd: true });
  return await collect(consumer.subscribe<T>([topic]));
}

/** Waits until a topic has at least `count` committed records, and returns them. */
export async function readAtLeast<const T extends Topic>(
  client: ClientApi,
  topic: T,
  count: number,
) {
  let records: RecordsOf<T>[] = [];
  await until(async () => {
    records = await read(client, topic);
    return records.length >= count;
  });
  return records;
}

/** Returns `count` records with the words "w0" to "w9" in turn, spread over the partitions. */
export function tenWords(count: number) {
  return Array.from({ length: count }, (_, index) => ({
    key: `${index}`,
    value: `w${index % 10}`,
  }));
}

export function runningTasks({ tasks }: { readonly tasks: readonly { state: string }[] }): number {
  return tasks.filter(({ state }) => state === "running").length;
}
