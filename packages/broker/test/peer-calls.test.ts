import { failure, utf8Encode } from "@sordini/base";
import * as fc from "fast-check";
import * as v from "valibot";
import { expect, test, vi } from "vitest";
import { bytes, PeerCallTable, peerMethod, quantity, serving } from "../src/ports/peer-calls.ts";
import { decodeBody, encodeBody } from "../src/ports/peer-codec.ts";
import { TestCluster } from "./cluster.ts";

const skip = peerMethod({
  name: "skip",
  route: "stream",
  request: v.object({ content: bytes, count: quantity }),
  response: bytes,
});

test("text and byte arrays survive the encoding in any arrangement", async () => {
  const leaf = fc.oneof(
    fc.uint8Array(),
    fc.string({ unit: "binary" }),
    fc.maxSafeInteger(),
    fc.constantFrom(null, "\n"),
  );
  const values = fc.oneof(leaf, fc.array(fc.record({ b: leaf, a: fc.array(leaf), 7: leaf })));
  await fc.assert(
    fc.property(values, (output) => {
      expect(decodeBody(encodeBody(output), v.unknown())).toEqual(
        expect.objectContaining({ output }),
      );
    }),
  );
});

test.each([
  ["it has no line of JSON", "{}"],
  ["JSON", "{\n"],
  ["count: Invalid value", '{"content":{"$bytes":0},"count":-1}\n'],
  ["content: Invalid type", '{"content":"text","count":0}\n'],
  ["it lacks an array of 3 bytes", '{"content":{"$bytes":3},"count":0}\nab'],
  ["it lacks an array of -1 bytes", '{"content":{"$bytes":-1},"count":0}\nab'],
  ["more than 400000 values", `[${"0,".repeat(400_000)}0]\n`],
  ["stack", `${"[".repeat(100_000)}${"]".repeat(100_000)}\n`],
])("a malformed request does not reach its handler: %s", async (reason, text) => {
  const handle = vi.fn(() => new Uint8Array());
  const table = new PeerCallTable().add([serving(skip, handle)]);
  const result = await table.serve({ method: "skip", body: utf8Encode(text) }, "stream", 100);
  expect(result).toEqual({ error: "INVALID_REQUEST", message: expect.stringContaining(reason) });
  expect(handle).not.toHaveBeenCalled();
});

test.each(["stream", "direct"] as const)(
  "a %s call is checked in both directions",
  async (route) => {
    const cluster = await TestCluster.start([1, 2]);
    const method = { ...skip, route };
    const tooShort = failure("OFFSET_OUT_OF_RANGE", "too short");
    const row = serving(method, ({ content, count }) =>
      count > content.length ? tooShort : content.subarray(count),
    );
    cluster.broker(2).peerCalls.add([row]);
    const call = async (count: number, changes: object = {}) => {
      const request = { content: Uint8Array.of(1, 2, 3), count };
      const result = cluster
        .broker(1)
        .callPeer({ ...method, ...changes }, request, { nodeId: 2, timeoutMs: 100 });
      await cluster.time.advance(10);
      return result;
    };
    expect(await call(1)).toEqual(Uint8Array.of(2, 3));
    expect(await call(4)).toEqual(tooShort);
    expect(await call(-1)).toMatchObject({ error: "INVALID_REQUEST" });
    expect(await call(1, { response: v.null() })).toMatchObject({ error: "NETWORK_EXCEPTION" });
    for (const changes of [
      { name: "newer" },
      { route: route === "stream" ? "direct" : "stream" },
    ]) {
      expect(await call(1, changes)).toMatchObject({ error: "UNSUPPORTED_VERSION" });
    }
  },
);
