export type DetectedProtocol = "kafka" | "http2" | UnsupportedProtocol;

export interface UnsupportedProtocol {
  readonly name: "TLS" | "HTTP/1" | "unknown";
  /** An explanation for the log. */
  readonly reason: string;
}

const prefixBytes = 4;

const unsupported: readonly (UnsupportedProtocol & { readonly prefixes: readonly string[] })[] = [
  {
    prefixes: ["\u0016\u0003"],
    name: "TLS",
    reason: "This listener does not use TLS. Disable TLS in the client, or use an SSL listener.",
  },
  {
    prefixes: ["GET ", "POST", "PUT ", "HEAD", "OPTI", "DELE", "PATC", "TRAC", "CONN"],
    name: "HTTP/1",
    reason: "This listener serves the Kafka protocol and gRPC, not HTTP/1.",
  },
];

/**
 * Returns the protocol of a connection that starts with `firstBytes`, or null if more bytes are
 * needed. A Kafka client starts with the length of its first request. A gRPC client starts with the
 * HTTP/2 preface, which would be a length of 1.3 GB.
 */
export function detectProtocol(
  firstBytes: Buffer,
  requestBytesMax: number,
): DetectedProtocol | null {
  if (firstBytes.length < prefixBytes) return null;
  const text = firstBytes.toString("latin1", 0, prefixBytes);
  if (text === "PRI ") return "http2";
  const length = firstBytes.readInt32BE(0);
  if (length > 0 && length <= requestBytesMax) return "kafka";
  const known = unsupported.find(({ prefixes }) => prefixes.some((each) => text.startsWith(each)));
  const reason = `Unknown protocol, or a request of ${length} bytes (see socket.request.max.bytes)`;
  return known ?? { name: "unknown", reason };
}
