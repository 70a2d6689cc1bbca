// The compacted topic `<app>-streams-status` has the app's description, copies of its commits, its
// state and its last error. It has no secret, so an operator may read it.

import type { ClientApi, OutgoingRecord, TopicPartition } from "@sordini/client";
import { expectsInstance, statusPartitions } from "@sordini/model";
import { statusTopicOf } from "@sordini/model/internal-topics";
import { type AppDescription, decodeDescription } from "./description.ts";
import { type AppError, decodeError } from "./last-error.ts";

const { description: descriptionPartition, commits: commitPartition } = statusPartitions;
const utf8 = new TextDecoder();

export async function writeDescription(
  client: ClientApi,
  app: string,
  description: AppDescription,
): Promise<void> {
  const value = JSON.stringify(description);
  await appendStatus(client, app, { partition: descriptionPartition, key: "description", value });
}

/** Resolves to the description of the instance that started last, or to null if there is none. */
export async function readDescription(
  client: ClientApi,
  app: string,
  signal?: AbortSignal,
): Promise<AppDescription | null> {
  const last = await readLast(client, { app, partition: descriptionPartition }, signal);
  return last && decodeDescription(last.value);
}

/** Resolves to the broker's time at which an instance has last started, or to -Infinity. */
export async function readStartMs(
  client: ClientApi,
  app: string,
  signal: AbortSignal,
): Promise<number> {
  const last = await readLast(client, { app, partition: descriptionPartition }, signal);
  return last?.timestampMs ?? -Infinity;
}

/** How the app's instances have ended. */
export interface AppOutcome {
  /** False if the last instance that reported its state has closed, or if none has reported. */
  readonly expectsInstance: boolean;
  readonly lastError: AppError | null;
}

export async function readOutcome(
  client: ClientApi,
  app: string,
  signal?: AbortSignal,
): Promise<AppOutcome> {
  const [state, error] = await Promise.all([
    readLast(client, { app, partition: statusPartitions.state }, signal),
    readLast(client, { app, partition: statusPartitions.error }, signal),
  ]);
  return {
    expectsInstance: expectsInstance(state?.key ?? null),
    lastError: error && decodeError(error.value, error.timestampMs),
  };
}

async function readLast(
  client: ClientApi,
  { app, partition }: { readonly app: string; readonly partition: number },
  signal: AbortSignal | undefined,
) {
  const source = { topic: statusTopicOf(app), partition };
  const [end] = await client.admin().listOffsets([source], "latest");
  if (!end?.offset) return null;
  await using consumer = client.consumer({ stopAtEnd: true });
  const last = { ...source, from: end.offset - 1 };
  for await (const { key, value, timestampMs } of consumer.subscribe(last, { signal })) {
    if (value === null) continue;
    return { key: key && utf8.decode(key), value: utf8.decode(value), timestampMs };
  }
  return null;
}

/** Returns the key of a commit's copy. It has the topic's name, which a restore preserves. */
export function commitKeyOf({ topic, partition }: TopicPartition): string {
  return `${topic}:${partition}`;
}

export function commitCopyOf(copy: { key: string; value: string }): OutgoingRecord {
  return { ...copy, partition: commitPartition };
}

/** Appends a record outside any transaction, and resolves to its offset. */
export async function appendStatus(
  client: ClientApi,
  app: string,
  record: OutgoingRecord,
): Promise<number> {
  // A repeated record is harmless, so the producer does not need a producer id.
  await using producer = client.producer({ idempotent: false });
  return (await producer.send(statusTopicOf(app), record)).offset;
}
