import { Prng, randomUuid } from "@sordini/base";
import type { Registration } from "@sordini/metadata";
import { expect, test } from "vitest";
import { validateRegistration } from "../src/sessions/registration-checks.ts";

const rng = new Prng(1);
const sound: Registration = {
  clusterId: randomUuid(rng),
  brokerId: 1,
  incarnationId: randomUuid(rng),
  directoryIds: [randomUuid(rng)],
  endpoints: [{ listener: "GRPC", host: "127.0.0.1", port: 9092 }],
  rack: null,
  wasCleanShutdown: true,
  metadataOffset: 0,
  previousBrokerEpoch: -1,
  recordedBrokerEpoch: 0,
};
const endpoint = { listener: "A", host: "b", port: 1 };
const [directoryId = ""] = sound.directoryIds;

test("a broker registers", () => {
  expect(validateRegistration(sound)).toBeNull();
  const again = { previousBrokerEpoch: 7, recordedBrokerEpoch: 7, metadataOffset: 9, rack: "a" };
  expect(validateRegistration({ ...sound, ...again })).toBeNull();
});

const cases: [Partial<Registration>, string][] = [
  [{ brokerId: -5 }, "a broker id is from 0 to 2147483647, found -5"],
  [{ brokerId: 2 ** 31 }, "found 2147483648"],
  [{ brokerId: 1.5 }, "found 1.5"],
  [{ incarnationId: "me" }, 'an incarnation is a uuid, found "me"'],
  [{ directoryIds: [] }, "a broker has 1 to 100 log directories, found 0"],
  [{ directoryIds: ["here"] }, 'a directory id is a uuid, found "here"'],
  [{ directoryIds: [directoryId, directoryId] }, "a directory is named twice"],
  [{ endpoints: Array.from({ length: 51 }, () => endpoint) }, "at most 50 endpoints, found 51"],
  [{ endpoints: [{ ...endpoint, port: 70_000 }] }, 'NAME://host:port, found "A://b:70000"'],
  [{ endpoints: [{ ...endpoint, host: "" }] }, 'found "A://:1"'],
  [{ endpoints: [{ ...endpoint, listener: "x".repeat(1_000) }] }, "an endpoint is NAME"],
  [{ rack: "x".repeat(256) }, "a rack has at most 255 characters, found 256"],
  [{ metadataOffset: -1 }, "a metadata offset is 0 or more"],
  [{ previousBrokerEpoch: -2 }, "a broker epoch is 0 or more, or -1 for none"],
  [{ recordedBrokerEpoch: -1 }, "a recorded broker epoch is 0 or more"],
  [{ recordedBrokerEpoch: 2 ** 60 }, "a recorded broker epoch is 0 or more"],
];
test.each(cases)("%j does not", (part, why) => {
  expect(validateRegistration({ ...sound, ...part })).toContain(why);
});
