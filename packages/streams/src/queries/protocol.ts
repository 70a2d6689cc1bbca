// A query is a POST request with a JSON body, over mutual TLS 1.3 (certificates.ts). The handshake
// proves to each side that the other one has read the app's secret.

import { createHmac } from "node:crypto";
import type { Readable } from "node:stream";
import type { KeyRange, StoreEntry, StorePartition } from "../contracts/store.ts";

export const queryPath = "/v1/query";

export type Query = StorePartition & ({ readonly key: string } | { readonly range: KeyRange });

/** The response to a query. For a key, it has one entry or none. */
export interface Page {
  readonly entries: StoreEntry[];
  /** Whether the page ended because of `pageLengthMax`, so that more entries may follow. */
  readonly isTruncated: boolean;
}

/** An instance responds with 421 (Misdirected Request) if it does not run the task. */
export const notOwnerStatus = 421;

export const requestBytesMax = 1 << 20;
/** A page ends as soon as its keys and values exceed this many characters. */
export const pageLengthMax = 1 << 20;
export const pageEntriesMax = 1_000;
/** This limit fits a full page plus the largest changelog record, both escaped as JSON. */
export const responseBytesMax = 256 << 20;

export const tlsOptions = { minVersion: "TLSv1.3" } as const;

/** Derives the app's key. It includes the app's name, so it is useless for any other app. */
export function deriveKey({ app, secret }: { app: string; secret: string }): Buffer {
  return createHmac("sha256", secret).update(`sordini-streams queries ${app}`).digest();
}

/** Reads a body as text. Rejects and destroys the stream if it exceeds `bytesMax`. */
export async function readBody(stream: Readable, bytesMax: number): Promise<string> {
  const chunks: Buffer[] = [];
  let sizeBytes = 0;
  for await (const chunk of stream as AsyncIterable<Buffer>) {
    sizeBytes += chunk.length;
    if (sizeBytes > bytesMax) throw new Error(`The message is larger than ${bytesMax} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}

/** Returns null if the text is not a valid query. */
export function parseQuery(text: string): Query | null {
  const { store, partition, key, range } = parseFields(text);
  if (typeof store !== "string" || !isIntegerIn(partition, [0, 2 ** 31])) return null;
  if (typeof key === "string") return { store, partition, key };
  const { from, to, limit } = fieldsOf(range);
  if (typeof from !== "string" || typeof to !== "string") return null;
  if (!isIntegerIn(limit, [1, pageEntriesMax])) return null;
  return { store, partition, range: { from, to, limit } };
}

/** Returns null if the text is not a valid page. */
export function parsePage(text: string): Page | null {
  const { entries, isTruncated } = parseFields(text);
  if (!Array.isArray(entries) || !entries.every(isEntry)) return null;
  if (typeof isTruncated !== "boolean" || (isTruncated && entries.length === 0)) return null;
  return { entries, isTruncated };
}

function isEntry(entry: unknown): entry is StoreEntry {
  return Array.isArray(entry) && typeof entry[0] === "string" && typeof entry[1] === "string";
}

function isIntegerIn(value: unknown, [min, max]: readonly [number, number]): value is number {
  return typeof value === "number" && Number.isInteger(value) && value >= min && value <= max;
}

function parseFields(text: string): Readonly<Record<string, unknown>> {
  try {
    return fieldsOf(JSON.parse(text));
  } catch {
    return {};
  }
}

function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null ? (value as Record<string, unknown>) : {};
}
