import { failure } from "@sordini/base";
import { costPerTickMax, createBrokerApi, topicCreationsMax } from "@sordini/broker";
import { apis, decodeRequest, encodeRequest, openRequest } from "@sordini/wire";
import { expect, test } from "vitest";
import { metadata } from "../../src/handlers/03-metadata.ts";

test("many names are looked up in time slices, and only a few become topics", async () => {
  const names = Array.from({ length: 5 * costPerTickMax }, (_, index) => `none-${index}`);
  let lookupsInTick = 0;
  let lookupsInTickMax = 0;
  let created: readonly string[] = [];
  const soon = (callback: () => void) =>
    setImmediate(() => {
      lookupsInTick = 0;
      callback();
    });
  const core = {
    quotas: { isEmpty: true },
    clock: { monotonicMs: () => 0 },
    timers: { soon, after: (_: number, callback: () => void) => soon(callback) },
    topicCreator: { create: (missing: readonly string[]) => void (created = missing) },
    view: {
      brokers: () => [{ nodeId: 1, endpoints: [{ listener: "OUTSIDE", host: "h", port: 1 }] }],
      topicState: () => {
        lookupsInTickMax = Math.max(lookupsInTickMax, ++lookupsInTick);
        return failure("UNKNOWN_TOPIC_OR_PARTITION", "not found");
      },
    },
  };
  const broker = createBrokerApi(core as never, {});
  const context = {
    broker,
    login: {},
    version: 5,
    caller: { address: "a:1", listener: "OUTSIDE" },
  };
  const header = { apiVersion: 5, correlationId: 1, clientId: null };
  const body = { topics: names.map((name) => ({ name })), allowAutoTopicCreation: true };
  const frame = Buffer.concat(encodeRequest(apis.metadata, header, body)).subarray(4);
  const request = decodeRequest(apis.metadata, openRequest(frame));
  const response = await metadata.handle(request, context as never);
  expect(response?.topics).toHaveLength(names.length);
  expect(lookupsInTickMax).toBeLessThanOrEqual(costPerTickMax + 1);
  expect(created).toEqual(names.slice(0, topicCreationsMax));
});
