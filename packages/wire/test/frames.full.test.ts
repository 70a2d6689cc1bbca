import { MalformedError, stringBytesMax } from "@sordini/base";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  type Api,
  apis,
  copiedBytesMax,
  decodeRequest,
  decodeResponse,
  encodeRequest,
  encodeResponse,
  entriesMax,
  openRequest,
} from "../src/index.ts";
import { messageOf } from "./message-arbitrary.ts";

const versionsOfApis = Object.values(apis).flatMap((api: Api) => {
  const [first, last] = api.versions;
  return Array.from({ length: last - first + 1 }, (_, i) => ({ api, version: first + i }));
});

/** Checks the size prefix and returns the rest of the frame. */
function bodyOf(pieces: readonly Uint8Array[]): Uint8Array {
  const frame = Buffer.concat(pieces);
  expect(frame.readInt32BE()).toBe(frame.length - 4);
  return new Uint8Array(frame.subarray(4));
}

describe("every API in every version", () => {
  test.each(versionsOfApis)(
    "$api.name v$version: decode(encode(x)) = x",
    async ({ api, version }) => {
      const header = { apiVersion: version, correlationId: 7, clientId: "me" };
      const property = fc.property(
        messageOf(api.request, version),
        messageOf(api.response, version),
        (request, response) => {
          const incoming = openRequest(bodyOf(encodeRequest(api, header, request)));
          expect(incoming.header).toEqual({ ...header, apiKey: api.key });
          expect(decodeRequest(api, incoming)).toEqual(request);
          expect(incoming.body.remaining).toBe(0);

          const decoded = decodeResponse(
            api,
            version,
            bodyOf(encodeResponse(api, header, response)),
          );
          expect(decoded).toEqual({ correlationId: 7, response });
        },
      );
      await fc.assert(property, { numRuns: 12 });
    },
  );

  test.each(versionsOfApis)(
    "$api.name v$version: a truncated frame is malformed",
    async (sample) => {
      const { api, version } = sample;
      const header = { apiVersion: version, correlationId: 7, clientId: null };
      const property = fc.property(messageOf(api.request, version), (request) => {
        const whole = bodyOf(encodeRequest(api, header, request));
        for (let end = 0; end < whole.length; end++) {
          const read = () => decodeRequest(api, openRequest(whole.subarray(0, end)));
          expect(read).toThrow(MalformedError);
        }
      });
      await fc.assert(property, { numRuns: 2 });
    },
  );
});

describe("record bytes", () => {
  const header = { apiVersion: 12, correlationId: 1, clientId: null };
  const requestWith = (records: Uint8Array) => ({
    acks: -1,
    timeoutMs: 1000,
    topicData: [{ name: "t", partitionData: [{ index: 0, records }] }],
  });

  test("are read as views of the frame", () => {
    const pieces = encodeRequest(apis.produce, header, requestWith(Uint8Array.of(1, 2, 3)));
    const frame = bodyOf(pieces);
    const request = decodeRequest(apis.produce, openRequest(frame));
    const read = request.topicData[0]?.partitionData[0]?.records;
    expect(read).toEqual(Uint8Array.of(1, 2, 3));
    expect(read?.buffer).toBe(frame.buffer);
  });

  test("are not copied into the frame when they are long", () => {
    const long = new Uint8Array(copiedBytesMax + 1).fill(7);
    const pieces = encodeRequest(apis.produce, header, requestWith(long));
    expect(pieces).toHaveLength(3);
    expect(pieces[1]).toBe(long);
    const short = long.subarray(1);
    expect(encodeRequest(apis.produce, header, requestWith(short))).toHaveLength(1);
  });
});

describe("a field that a version lacks", () => {
  test("is not encoded and is decoded as its default", () => {
    const request = { topics: [{ name: "t" }], allowAutoTopicCreation: false };
    const read = (apiVersion: number) => {
      const header = { apiVersion, correlationId: 1, clientId: null };
      const frame = bodyOf(encodeRequest(apis.metadata, header, request));
      return decodeRequest(apis.metadata, openRequest(frame)).allowAutoTopicCreation;
    };
    expect([read(3), read(4)]).toEqual([true, false]);
  });

  test("cannot be null, if only later versions allow that", () => {
    const header = { apiVersion: 0, correlationId: 1, clientId: null };
    const write = () => encodeRequest(apis.metadata, header, { topics: null });
    expect(write).toThrow("topics cannot be null in version 0");
  });
});

describe("untrusted input", () => {
  // ApiVersions v3: two compact strings and the tagged fields.
  const requestOf = (...body: number[]) =>
    openRequest(Uint8Array.of(0, 18, 0, 3, 0, 0, 0, 1, 0xff, 0xff, 0, ...body));
  const metadataOf = (...body: number[]) =>
    openRequest(Uint8Array.of(0, 3, 0, 1, 0, 0, 0, 1, 0xff, 0xff, ...body));

  test("unknown tagged fields are skipped", () => {
    const tagged = requestOf(
      2,
      0x61,
      2,
      0x62,
      /* two */ 2,
      /* 9: */ 9,
      3,
      1,
      2,
      3,
      /* 10: */ 10,
      0,
    );
    expect(decodeRequest(apis.apiVersions, tagged)).toEqual({
      clientSoftwareName: "a",
      clientSoftwareVersion: "b",
      clusterId: null,
      nodeId: -1,
    });
    expect(tagged.body.remaining).toBe(0);
  });

  test.each([
    ["null in a non-nullable string", () => decodeRequest(apis.apiVersions, requestOf(0, 1, 0))],
    ["more entries than bytes", () => decodeRequest(apis.metadata, metadataOf(0x7f, 0, 0, 0, 0))],
    [
      "a tagged field beyond the end",
      () => decodeRequest(apis.apiVersions, requestOf(1, 1, 1, 9, 5)),
    ],
  ])("%s is malformed", (_, read) => {
    expect(read).toThrow(MalformedError);
  });

  test("every string that is decoded can be encoded again", () => {
    const written = (byte: number, length: number) => {
      const name = new Uint8Array(length).fill(byte);
      const head = Uint8Array.of(0, 3, 0, 1, 0, 0, 0, 1, 0xff, 0xff, 0, 0, 0, 1);
      const frame = Buffer.concat([head, Uint8Array.of(length >> 8, length & 0xff), name]);
      const request = decodeRequest(apis.metadata, openRequest(new Uint8Array(frame)));
      return encodeRequest(apis.metadata, { ...header, apiVersion: 1 }, request);
    };
    const header = { correlationId: 1, clientId: null };
    expect(() => written(0x61, stringBytesMax)).not.toThrow();
    expect(() => written(0xff, Math.floor(stringBytesMax / 3))).not.toThrow();
    expect(() => written(0xff, stringBytesMax)).toThrow(MalformedError);
  });

  test("the number of entries is limited, however small they are", () => {
    const emptyNames = new Uint8Array(2 * (entriesMax + 1));
    const frame = Buffer.concat([
      Uint8Array.of(0, 3, 0, 1, 0, 0, 0, 1, 0xff, 0xff),
      Uint8Array.from([24, 16, 8, 0].map((shift) => ((entriesMax + 1) >> shift) & 0xff)),
      emptyNames,
    ]);
    const read = () => decodeRequest(apis.metadata, openRequest(new Uint8Array(frame)));
    expect(read).toThrow(`more than ${entriesMax} entries`);
  });
});

test.each([
  { sent: 2n ** 63n - 1n, read: Number.MAX_SAFE_INTEGER },
  { sent: -(2n ** 63n), read: Number.MIN_SAFE_INTEGER },
])("$said is read as the nearest safe integer", ({ sent, read }) => {
  const header = { apiVersion: 1, correlationId: 1, clientId: "" };
  const topics = [{ name: "t", partitions: [{ partitionIndex: 0, timestamp: 0 }] }];
  const pieces = encodeRequest(apis.listOffsets, header, { replicaId: -1, topics });
  const body = Buffer.from(bodyOf(pieces));
  body.writeBigInt64BE(sent, body.length - 8);
  const request = decodeRequest(apis.listOffsets, openRequest(body));
  expect(request.topics[0]?.partitions[0]?.timestamp).toBe(read);
});
