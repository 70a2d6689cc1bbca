import { isFailure, Prng } from "@sordini/base";
import { describe, expect, test } from "vitest";
import {
  type ConfigResource,
  describeConfigs,
  emptyImage,
  groupConfigValue,
  type Image,
  plan,
  replayAll,
  topicConfig,
} from "../src/index.ts";
import { contextWith } from "./histories.ts";

const group: ConfigResource = { type: "group", name: "billing" };

/** Returns the image after the change, or the error message if it was rejected. */
function alter(image: Image, resource: ConfigResource, values: Record<string, string>) {
  const changes = Object.entries(values).map(([key, value]) => ({ resource, key, value }));
  const command = { kind: "alterConfigs", changes, validateOnly: false } as const;
  const planned = plan(image, command, contextWith(new Prng(1)));
  if (isFailure(planned)) return planned.message;
  const [result = {}] = planned.reply.results;
  return isFailure(result) ? result.message : replayAll(image, planned.records);
}

/** Formats each setting as "value source synonym...". */
function summarize(image: Image, resource: ConfigResource, file: Record<string, string> = {}) {
  const staticConfigs = new Map(Object.entries(file));
  const entries = describeConfigs(image, resource, { staticConfigs });
  return Object.fromEntries(
    entries.map(({ key, value, source, synonyms }) => {
      const names = synonyms.map((synonym) => `${synonym.key}=${synonym.value}`);
      return [key, [String(value), source, ...names].join(" ")];
    }),
  );
}

describe("group configs", () => {
  const key = "consumer.session.timeout.ms";

  test("report the value that they override", () => {
    const overriddenIn = (image: Image) => {
      const entries = describeConfigs(image, group, { staticConfigs: new Map() });
      return entries.find((entry) => entry.key === key)?.overriddenValue;
    };
    expect(overriddenIn(emptyImage)).toBeUndefined();
    expect(overriddenIn(alter(emptyImage, group, { [key]: "50000" }) as Image)).toBe("45000");
  });

  test("apply to their own group and inherit from the broker", () => {
    const image = alter(emptyImage, group, { [key]: "+50000" }) as Image;
    expect(groupConfigValue(image, { groupId: "billing", key })).toBe(50_000);
    expect(groupConfigValue(image, { groupId: "other", key })).toBeNull();
    expect(summarize(image, group)).toMatchObject({
      [key]: `50000 group ${key}=50000 group.${key}=45000`,
      "consumer.heartbeat.interval.ms": "5000 default group.consumer.heartbeat.interval.ms=5000",
    });
  });

  test.each([
    [{ [key]: "100" }, "is not in the range from 45000 (group.consumer.min.session.timeout.ms)"],
    [{ "consumer.heartbeat.interval.ms": "15001" }, "to 15000"],
    [{ "consumer.session.timeout": "50000" }, `Did you mean ${key}?`],
  ])("refuse %j", (values, message) => {
    expect(alter(emptyImage, group, values)).toContain(message);
  });

  test("need a session that is longer than the heartbeat interval", () => {
    const cluster = { type: "cluster", name: "" } as const;
    const image = alter(emptyImage, cluster, { "group.consumer.min.session.timeout.ms": "1" });
    expect(alter(image as Image, group, { [key]: "5000" })).toContain("must be greater than");
  });

  test("need a group name", () => {
    expect(alter(emptyImage, { ...group, name: "" }, { [key]: "50000" })).toContain("group name");
  });
});

test("a broker describes each alias of a setting separately, as Kafka does", () => {
  const file = { "node.id": "1", "broker.id": "1", "log.retention.minutes": "5" };
  expect(summarize(emptyImage, { type: "broker", name: "1" }, file)).toMatchObject({
    "broker.id": "1 static broker.id=1",
    "log.retention.ms": "null default",
    "log.retention.minutes": "5 static log.retention.minutes=5",
    "log.retention.hours": "168 default log.retention.hours=168",
    "num.io.threads": "8 default num.io.threads=8",
    "delete.topic.enable": "true default delete.topic.enable=true",
  });
  expect(summarize(emptyImage, { type: "topic", name: "t" }, file)).toMatchObject({
    "retention.ms": "300000 static log.retention.minutes=5",
    "segment.ms": "604800000 default",
  });
});

test("a flush limit is honoured by syncing every batch", () => {
  const durabilityWith = (file: Record<string, string>) => {
    const all = { "sordini.log.durability": "page-cache", ...file };
    return topicConfig(emptyImage, "t", { staticConfigs: new Map(Object.entries(all)) }).durability;
  };
  expect(durabilityWith({})).toBe("page-cache");
  expect(durabilityWith({ "log.flush.interval.messages": "1000" })).toBe("fsync");
});

test("delete.topic.enable=false refuses to delete topics", () => {
  const staticConfigs = new Map([["delete.topic.enable", "false"]]);
  const context = { ...contextWith(new Prng(1)), staticConfigs };
  const planned = plan(emptyImage, { kind: "deleteTopics", names: ["t"], topicIds: [] }, context);
  expect(planned).toMatchObject({ error: "TOPIC_DELETION_DISABLED" });
});
