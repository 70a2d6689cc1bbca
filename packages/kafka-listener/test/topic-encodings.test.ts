import type { TopicState } from "@sordini/broker";
import { apis, encodeResponse } from "@sordini/wire";
import { expect, test, vi } from "vitest";
import { type MetadataTopic, TopicEncodings } from "../src/translate/topic-encodings.ts";

const partition = {
  errorCode: 0,
  partitionIndex: 0,
  leaderId: 1,
  replicaNodes: [1],
  isrNodes: [1],
  details: { elr: [2], lastKnownElr: [], adding: [], removing: [] },
};
const topic = { errorCode: 0, name: "orders", partitions: [partition] };

function setUp() {
  const describe = vi.fn(() => topic);
  const first = { partitions: { size: 100 } } as TopicState;
  /** Checks the response's bytes, and returns how often the topic has been encoded. */
  const respond = ({ state = first, version = 13, isSdk = false, live = [1] }): number => {
    const api = isSdk ? apis.metadata.withPrivateFields() : apis.metadata;
    const frameOf = (entry: MetadataTopic) => {
      const header = { apiVersion: version, correlationId: 0 };
      return Buffer.concat(encodeResponse(api, header, { brokers: [], topics: [entry] }));
    };
    const entry = new TopicEncodings({ version, isSdk }, new Set(live)).entryOf(state, describe);
    expect(frameOf(entry)).toEqual(frameOf(topic));
    return describe.mock.calls.length;
  };
  return { state: first, respond };
}

test("a topic is encoded again only for another state, version or set of live brokers", () => {
  const { state, respond } = setUp();
  expect([respond({}), respond({})]).toEqual([1, 1]);
  const encodings = new TopicEncodings({ version: 13, isSdk: false }, new Set([1]));
  expect(encodings.costOf([state, { ...state }])).toBe(101);
  expect(respond({ live: [1, 2] })).toBe(2);
  expect(respond({ version: 5 })).toBe(3);
  expect(respond({ state: { ...state } })).toBe(4);
});

test("only the SDK receives private fields, and different clients do not evict each other", () => {
  const { respond } = setUp();
  const clients = [{ isSdk: true }, { isSdk: false }, { version: 9 }];
  expect([...clients, ...clients].map(respond)).toEqual([1, 2, 3, 3, 3, 3]);
});

test("a topic keeps only its latest four encodings", () => {
  const { respond } = setUp();
  const counts = [1, 2, 3, 4, 5, 2, 1].map((version) => respond({ version }));
  expect(counts).toEqual([1, 2, 3, 4, 5, 5, 6]);
});
