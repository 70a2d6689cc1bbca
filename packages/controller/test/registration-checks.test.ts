import { Prng, randomUuid } from "@sordini/base";
import type { Registration } from "@sordini/metadata";
import { expect, test } from "vitest";
import { validateRegistration } from "../src/sessions/registration-checks.ts";

const rng = new Prng(1);
const valid: Registration = {
  clusterId: randomUuid(rng),
  brokerId: 1,
  incarnationId: randomUuid(rng),
  directoryIds: [randomUuid(rng)],
  supportedLevel: 1,
  endpoints: [{ listener: "GRPC", host: "127.0.0.1", port: 9092 }],
  rack: null,
  wasCleanShutdown: true,
  metadataOffset: 0,
  previousBrokerEpoch: -1,
  recordedBrokerEpoch: 0,
};
const endpoint = { listener: "A", host: "b", port: 1 };
const [directoryId = ""] = valid.directoryIds;

test("accepts a valid registration", () => {
  expect(validateRegistration(valid)).toBeNull();
  const again = { previousBrokerEpoch: 7, recordedBrokerEpoch: 7, metadataOffset: 9, rack: "a" };
  expect(validateRegistration({ ...valid, ...again })).toBeNull();
});

const cases: [Partial<Registration>, string][] = [
  [{ brokerId: -5 }, "The broker id must be from 0 to 2147483647, found -5"],
  [{ brokerId: 2 ** 31 }, "found 2147483648"],
  [{ brokerId: 1.5 }, "found 1.5"],
  [{ incarnationId: "me" }, 'The incarnation id must be a uuid, found "me"'],
  [{ directoryIds: [] }, "A broker must have 1 to 100 log directories, found 0"],
  [{ directoryIds: ["here"] }, 'A directory id must be a uuid, found "here"'],
  [{ directoryIds: [directoryId, directoryId] }, "A directory id is listed twice"],
  [{ endpoints: Array.from({ length: 51 }, () => endpoint) }, "at most 50 endpoints, found 51"],
  [{ endpoints: [{ ...endpoint, port: 70_000 }] }, 'NAME://host:port, found "A://b:70000"'],
  [{ endpoints: [{ ...endpoint, host: "" }] }, 'found "A://:1"'],
  [{ endpoints: [{ ...endpoint, listener: "x".repeat(1_000) }] }, "An endpoint must be NAME"],
  [{ rack: "x".repeat(256) }, "A rack can have at most 255 characters, found 256"],
  [{ metadataOffset: -1 }, "The metadata offset must be 0 or more"],
  [{ previousBrokerEpoch: -2 }, "The broker epoch must be 0 or more, or -1 for none"],
  [{ recordedBrokerEpoch: -1 }, "The recorded broker epoch must be 0 or more"],
  [{ recordedBrokerEpoch: 2 ** 60 }, "The recorded broker epoch must be 0 or more"],
];
test.each(cases)("rejects %j", (overrides, message) => {
  expect(validateRegistration({ ...valid, ...overrides })).toContain(message);
});
