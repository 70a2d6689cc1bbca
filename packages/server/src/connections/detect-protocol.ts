/** What a client speaks, by its first bytes; null while there are too few of them. */
export type Speech = "kafka" | "http2" | Stranger | null;

/** Somebody who has come to the wrong door. */
export interface Stranger {
  readonly speaks: "TLS" | "HTTP/1" | "nothing known";
  /** The rest of a sentence that begins with what he speaks. */
  readonly refused: string;
}

const bytesNeeded = 4;

const strangers: readonly (Stranger & { readonly begins: readonly string[] })[] = [
  {
    begins: ["\u0016\u0003"],
    speaks: "TLS",
    refused: "which this listener does not: connect without it",
  },
  {
    begins: ["GET ", "POST", "PUT ", "HEAD", "OPTI", "DELE", "PATC", "TRAC", "CONN"],
    speaks: "HTTP/1",
    refused: "which this listener does not: it is for Kafka's clients and for gRPC",
  },
];

/**
 * Kafka's clients begin with the length of their first request, gRPC's with the preface of HTTP/2,
 * which as a length would be 1.3 GB. So one port serves both.
 */
export function speechOf(first: Uint8Array, requestBytesMax: number): Speech {
  if (first.length < bytesNeeded) return null;
  const text = Buffer.from(first.subarray(0, bytesNeeded)).toString("latin1");
  if (text === "PRI ") return "http2";
  const length = Buffer.from(text, "latin1").readInt32BE(0);
  if (length > 0 && length <= requestBytesMax) return "kafka";
  const stranger = strangers.find(({ begins }) => begins.some((word) => text.startsWith(word)));
  const refused = `or a request of ${length} bytes: socket.request.max.bytes allows fewer`;
  return stranger ?? { speaks: "nothing known", refused };
}
