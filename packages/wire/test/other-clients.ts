import * as fc from "fast-check";
import { expect } from "vitest";
import { type Api, decodeRequest, encodeResponse, openRequest } from "../src/index.ts";
import type { Fields, FieldType } from "../src/schema.ts";
import { messageOf } from "./message-arbitrary.ts";

// Helpers for the comparisons with third-party clients. The values are random, and a table for each
// client maps our field names to its own.

export type Value = Readonly<Record<string, unknown>>;

/** How a client represents our values. */
export interface ClientFormat {
  readonly scalar: (value: unknown, kind: FieldType["kind"]) => unknown;
  /** The client's names for our fields, where they differ. */
  readonly names?: Readonly<Record<string, string>>;
}

/** Converts a message to the arguments that the client takes. */
export function translated(message: Value, fields: Fields, clientFormat: ClientFormat): Value {
  const { names = {} } = clientFormat;
  const entries = Object.entries(fields).map(([name, { type }]) => [
    names[name] ?? name,
    translatedValue(message[name], type, clientFormat),
  ]);
  return Object.fromEntries(entries);
}

function translatedValue(value: unknown, type: FieldType, clientFormat: ClientFormat): unknown {
  if (value === null) return null;
  if (type.kind === "struct") return translated(value as Value, type.fields, clientFormat);
  if (type.kind !== "array") return clientFormat.scalar(value, type.kind);
  const entries = value as readonly unknown[];
  return entries.map((entry) => translatedValue(entry, type.entry, clientFormat));
}

/** Returns random requests in which the fields of `fixed` have the given values. */
export function requestsOf(api: Api, version: number, fixed: Value): Promise<Value[]> {
  const requests = messageOf(api.request, version).map((value) => withFixed(value, fixed) as Value);
  return fc.sample(requests, { numRuns: 5, seed: version });
}

/** Returns random responses without records, and without errors, which clients would throw. */
export function responsesOf(api: Api, version: number): Promise<Value[]> {
  const fixed = {
    errorCode: 0,
    topicConfigErrorCode: 0,
    throttleTimeMs: 0,
    errorMessage: null,
    batchIndexErrorMessage: null,
    records: null,
  };
  const responses = messageOf(api.response, version).map(
    (value) => withFixed(value, fixed) as Value,
  );
  return fc.sample(responses, { numRuns: 5, seed: version });
}

/** Replaces every field that is named in `fixed`, at any depth. */
function withFixed(value: unknown, fixed: Value): unknown {
  if (Array.isArray(value)) return value.map((entry) => withFixed(entry, fixed));
  if (value === null || typeof value !== "object" || value instanceof Uint8Array) return value;
  const entries = Object.entries(value).map(([name, inner]) => [
    name,
    name in fixed ? fixed[name] : withFixed(inner, fixed),
  ]);
  return Object.fromEntries(entries);
}

/** Reads a request's body as if it had come over a connection. */
export function readRequest(api: Api, version: number, body: Uint8Array): unknown {
  const header = Buffer.alloc(10);
  header.writeInt16BE(api.key, 0);
  header.writeInt16BE(version, 2);
  header.writeInt16BE(-1, 8);
  const incoming = openRequest(new Uint8Array(Buffer.concat([header, body])));
  const request = decodeRequest(api, incoming);
  expect(incoming.body.remaining).toBe(0);
  return request;
}

/** Encodes a response and returns the bytes after the correlation id. */
export function responseBytes(api: Api, version: number, response: Value): Buffer {
  const pieces = encodeResponse(api, { apiVersion: version, correlationId: 0 }, response);
  return Buffer.concat(pieces).subarray(8);
}

export function versionsOf({ versions: [first, last] }: Pick<Api, "versions">): readonly number[] {
  return Array.from({ length: last - first + 1 }, (_, i) => first + i);
}
