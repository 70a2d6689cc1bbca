import { randomBytes } from "node:crypto";
import type { Client } from "@sordini/client";

export const mebibyte = 1 << 20;
const recordBytes = 1024;

/** Produces random values, because SeaweedFS compresses what it can. */
export async function fill(client: Client, topic: string, bytes: number): Promise<void> {
  await using producer = client.producer({ batchBytes: 256 << 10, lingerMs: 5 });
  const records = Array.from({ length: mebibyte / recordBytes }, () => ({
    value: randomBytes(recordBytes),
  }));
  const errors: Error[] = [];
  const onDelivery = (error: Error | null): void => {
    if (error !== null) errors[0] ??= error;
  };
  for (let sent = 0; sent < bytes; sent += mebibyte) {
    for (const record of records) {
      while (!producer.enqueue(topic, record, onDelivery)) await producer.ready(topic);
    }
  }
  await producer.flush();
  if (errors[0] !== undefined) throw errors[0];
}

/** Resolves once the store has every record. */
export async function finishUploads(client: Client): Promise<void> {
  const { problems } = await client.admin().createBackup();
  if (problems.length > 0) throw new Error(`The uploads did not finish: ${problems.join(" ")}`);
}
