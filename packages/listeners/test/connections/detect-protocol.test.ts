import { expect, test } from "vitest";
import { detectProtocol, type UnsupportedProtocol } from "../../src/connections/detect-protocol.ts";

const bytesMax = 1_000;

function bytesOf(text: string): Buffer {
  return Buffer.from(text, "latin1");
}

test.each([
  ["a request of 17 bytes", "\0\0\0\u0011\0\u0012", "kafka"],
  ["the largest allowed request", "\0\0\u0003\u00e8", "kafka"],
  ["HTTP/2", "PRI * HTTP/2.0\r\n", "http2"],
  ["too few bytes", "PRI", null],
])("detects %s", (_, text, protocol) => {
  expect(detectProtocol(bytesOf(text), bytesMax)).toBe(protocol);
});

test.each([
  ["TLS", "\u0016\u0003\u0001\u0002\0\u0001"],
  ["HTTP/1", "GET / HTTP/1.1\r\n"],
  ["HTTP/1", "POST /topics"],
  ["1001 bytes", "\0\0\u0003\u00e9"],
  ["2147483647 bytes", "\u007f\u00ff\u00ff\u00ff"],
  ["0 bytes", "\0\0\0\0"],
])("%s is rejected with a reason that names it", (name, text) => {
  const { reason } = detectProtocol(bytesOf(text), bytesMax) as UnsupportedProtocol;
  expect(reason).toContain(name);
});
