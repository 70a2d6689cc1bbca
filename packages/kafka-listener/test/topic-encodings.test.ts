import type { TopicState } from "@sordini/broker";
import { apis, encodeResponse } from "@sordini/wire";
import { expect, test, vi } from "vitest";
import { type MetadataTopic, TopicEncodings } from "../src/translate/topic-encodings.ts";

test("a topic is encoded again only for another state, version or set of live brokers", () => {
  const partition = {
    errorCode: 0,
    partitionIndex: 0,
    leaderId: 1,
    replicaNodes: [1],
    isrNodes: [1],
  };
  const topic = { errorCode: 0, name: "orders", partitions: [partition] };
  const describe = vi.fn(() => topic);
  const respond = (state: TopicState, apiVersion: number, live: number[]): number => {
    const frameOf = (entry: MetadataTopic) => {
      const header = { apiVersion, correlationId: 0 };
      return Buffer.concat(encodeResponse(apis.metadata, header, { brokers: [], topics: [entry] }));
    };
    const entry = new TopicEncodings(apiVersion, new Set(live)).entryOf(state, describe);
    expect(frameOf(entry)).toEqual(frameOf(topic));
    return describe.mock.calls.length;
  };
  const state = { partitions: { size: 100 } } as TopicState;
  expect(respond(state, 13, [1])).toBe(1);
  expect(respond(state, 13, [1])).toBe(1);
  expect(new TopicEncodings(13, new Set([1])).costOf([state, { ...state }])).toBe(101);
  expect(respond(state, 13, [1, 2])).toBe(2);
  expect(respond(state, 5, [1, 2])).toBe(3);
  expect(respond({ ...state }, 5, [1, 2])).toBe(4);
});
