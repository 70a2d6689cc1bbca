import type { SearchedRecord } from "../src/index.ts";

export interface Literal {
  readonly key?: string | Uint8Array | null;
  readonly value?: string | Uint8Array | null;
  readonly headers?: SearchedRecord["headers"];
  /** The JSON that a schema makes of the key. */
  readonly decodedKey?: string;
}

export function recordOf({ key = null, value = null, headers = [], decodedKey }: Literal) {
  const bytesOf = (part: string | Uint8Array | null) => (part === null ? null : Buffer.from(part));
  const record: SearchedRecord = {
    partition: 0,
    offset: 7,
    timestampMs: 0,
    key: bytesOf(key),
    value: bytesOf(value),
    headers,
    decoded: (side) => (side === "key" && decodedKey ? { format: "json", text: decodedKey } : null),
  };
  return record;
}
