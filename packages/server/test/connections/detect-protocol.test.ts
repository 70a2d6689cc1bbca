import { expect, test } from "vitest";
import { speechOf, type Stranger } from "../../src/connections/detect-protocol.ts";

const bytesMax = 1_000;

function first(text: string): Buffer {
  return Buffer.from(text, "latin1");
}

test.each([
  ["a request of 17 bytes", "\0\0\0\u0011\0\u0012", "kafka"],
  ["the longest request that may be", "\0\0\u0003\u00e8", "kafka"],
  ["HTTP/2", "PRI * HTTP/2.0\r\n", "http2"],
  ["too little to tell", "PRI", null],
])("%s", (_, text, speech) => {
  expect(speechOf(first(text), bytesMax)).toBe(speech);
});

test.each([
  ["TLS", "\u0016\u0003\u0001\u0002\0\u0001"],
  ["HTTP/1", "GET / HTTP/1.1\r\n"],
  ["HTTP/1", "POST /topics"],
  ["1001 bytes", "\0\0\u0003\u00e9"],
  ["2147483647 bytes", "\u007f\u00ff\u00ff\u00ff"],
  ["0 bytes", "\0\0\0\0"],
])("%s is refused by name", (name, text) => {
  const { speaks, refused } = speechOf(first(text), bytesMax) as Stranger;
  expect(`${speaks}, ${refused}`).toContain(name);
});
