import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Client, ConsumedRecord } from "@sordini/client";
import { temporaryDirectory } from "./temporary.ts";

/** Writes a file into a new temporary directory, and returns its path. */
export function fileOf(name: string, content: string | Uint8Array): string {
  const path = join(temporaryDirectory(), name);
  writeFileSync(path, content);
  return path;
}

/** Reads a topic from its start to its end. */
export async function recordsOf(client: Client, topic: string): Promise<ConsumedRecord[]> {
  await using consumer = client.consumer({ from: "earliest", stopAtEnd: true });
  const records: ConsumedRecord[] = [];
  for await (const record of consumer.subscribe(topic)) records.push(record);
  return records;
}

export function textOf(bytes: Uint8Array | null): string | null {
  return bytes && Buffer.from(bytes).toString();
}
