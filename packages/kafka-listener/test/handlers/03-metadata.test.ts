import { failure } from "@sordini/base";
import { createLargeRequestLimits } from "@sordini/broker";
import { apis, decodeRequest, encodeRequest, openRequest } from "@sordini/wire";
import { expect, test } from "vitest";
import { metadata } from "../../src/handlers/03-metadata.ts";
import type { Context } from "../../src/handlers/handler.ts";
import { topicCreationsMax } from "../../src/limits.ts";

test("many names are looked up in turns, and few of them become topics", async () => {
  const names = Array.from({ length: 1_000 }, (_, index) => `none-${index}`);
  let lookUpsSincePause = 0;
  let lookUpsMax = 0;
  let created: readonly string[] = [];
  let nowMs = 0;
  const context = {
    version: 5,
    caller: { address: "stranger", listener: "OUTSIDE" },
    topicCreator: { create: (missing: readonly string[]) => void (created = missing) },
    broker: {
      metadata: {
        brokers: () => [{ nodeId: 1, endpoints: [{ listener: "OUTSIDE", host: "h", port: 1 }] }],
        topicState: (name: string) => {
          lookUpsMax = Math.max(lookUpsMax, ++lookUpsSincePause);
          return failure("UNKNOWN_TOPIC_OR_PARTITION", `there is no topic ${name}`);
        },
      },
      // The clock advances with every reading, so each pause finds its time slice used up.
      wide: createLargeRequestLimits({
        clock: { monotonicMs: () => (nowMs += 1000), wallMs: () => 0 },
        timers: {
          soon: (callback) => void setImmediate(callback),
          after: (_, callback) => {
            lookUpsSincePause = 0;
            setImmediate(callback);
            return { cancel: () => undefined };
          },
        },
      }),
    },
  } as unknown as Context;
  const header = { apiVersion: 5, correlationId: 1, clientId: null };
  const request = { topics: names.map((name) => ({ name })), allowAutoTopicCreation: true };
  const frame = Buffer.concat(encodeRequest(apis.metadata, header, request)).subarray(4);
  const answer = await metadata.handle(decodeRequest(apis.metadata, openRequest(frame)), context);
  expect(answer?.topics).toHaveLength(names.length);
  expect(lookUpsMax).toBe(1);
  expect(created).toEqual(names.slice(0, topicCreationsMax));
});
