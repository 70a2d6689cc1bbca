import { failure, isFailure, Prng } from "@sordini/base";
import { restorePendingKey as pending, restoreSourceKey as source } from "@sordini/model";
import { expect, test } from "vitest";
import { alterConfigs } from "../src/admin/alter-configs.ts";
import { createTopics } from "../src/admin/create-topics.ts";
import type { PermissionChecks } from "../src/authorization.ts";
import { configsOf, describeConfigs, emptyImage, plan, replayAll } from "../src/index.ts";
import { contextWith } from "./histories.ts";

type Values = Record<string, string | null>;

const resource = { type: "topic", name: "a" } as const;
const mirror = { [pending]: "true", [source]: "mirror:c/t" };
const promoted = { [source]: "mirror:c/t@5" };
const promotion = { ...promoted, [pending]: null };
const pairsOf = (values: Values) =>
  Object.entries(values).map(([key, value]) => ({ resource, key, value }));
const altering = (values: Values) =>
  ({ kind: "alterConfigs", changes: pairsOf(values), validateOnly: false }) as const;

function creating(values: Values) {
  const topic = { name: "a", partitions: 1, replicationFactor: 1, assignments: [] };
  const topics = [{ ...topic, configs: pairsOf(values) }];
  return { kind: "createTopics", topics, validateOnly: false } as const;
}

/** Returns the topic's settings after the change, or the error message. */
function alter(before: Values, change: Values, replaced: (typeof resource)[] = []) {
  const image = replayAll(emptyImage, [
    { kind: "topic", v: 1, topicId: "id", name: "a", internal: false },
    ...pairsOf(before).map((pair) => ({ kind: "configSet", v: 1, ...pair }) as const),
  ]);
  const planned = plan(image, { ...altering(change), replaced }, contextWith(new Prng(1)));
  if (isFailure(planned)) throw new Error(planned.message);
  const [result = {}] = planned.reply.results;
  if (isFailure(result)) return result.message;
  return Object.fromEntries(configsOf(replayAll(image, planned.records), resource));
}

test("a promotion can be repeated, and its mark can be deleted", () => {
  expect(alter(mirror, promotion)).toEqual(promoted);
  expect(alter(promoted, promotion)).toEqual(promoted);
  expect(alter(promoted, { [source]: null })).toEqual({});
});

test.each<[Values, Values, string]>([
  [{}, mirror, "Only a new topic"],
  [{}, promotion, "Only a new topic"],
  [{ ...mirror, [source]: "backup/t" }, mirror, "Only a new topic"],
  [promoted, { [pending]: "TRUE" }, "already been promoted"],
  [promoted, { ...promotion, [source]: "mirror:c/t@6" }, "already been promoted"],
  [mirror, { ...promotion, [source]: "mirror:c/other@5" }, "must keep"],
  [mirror, { [source]: null }, "must keep"],
  [mirror, { [source]: "mirror:c/t@x" }, "must have the form"],
])("a topic with %o refuses %o", (before, change, message) => {
  expect(alter(before, change)).toEqual(expect.stringContaining(message));
});

const restored = { [source]: "backup/t", "sordini.restore.time.ms": "9" };

test.each([mirror, promoted, restored])("%o are described as defaults", (marks) => {
  const image = replayAll(emptyImage, [
    { kind: "topic", v: 1, topicId: "id", name: resource.name, internal: false },
    ...Object.entries(marks).map(([key, value]) => {
      return { kind: "configSet", v: 1, resource, key, value } as const;
    }),
  ]);
  const described = describeConfigs(image, resource, { staticConfigs: new Map() });
  expect(described.filter((each) => each.source !== "default")).toEqual([]);
  expect(Object.fromEntries(described.map(({ key, value }) => [key, value]))).toMatchObject(marks);
});

test.each([mirror, promoted, restored])("replacing all settings keeps %o", (marks) => {
  expect(alter({ ...marks, "retention.ms": "1" }, {}, [resource])).toEqual(marks);
});

test("a topic cannot be created with a malformed mark", () => {
  const command = creating({ ...mirror, [source]: " mirror:c" });
  expect(plan(emptyImage, command, contextWith(new Prng(1)))).toMatchObject({
    reply: { topics: [{ error: "INVALID_CONFIG" }] },
  });
});

test("a tenant may repeat a mirror's mark, but not create, change or delete it", () => {
  const denial = failure("CLUSTER_AUTHORIZATION_FAILED", "A tenant may not alter the cluster");
  const tenant: PermissionChecks = {
    allows: (operation) => operation !== "alter",
    check: (operation) => (operation === "alter" ? denial : null),
    metadata: { queueTopicsOf: () => [], restoreSourceOf: () => promoted[source] },
    checkTopicId: () => null,
  };
  for (const value of [null, "other", "mirror:c/t@6"]) {
    const decision = alterConfigs.authorize(altering({ [source]: value }), tenant);
    expect(decision).toMatchObject({ response: { results: [denial] } });
  }
  expect(alterConfigs.authorize(altering(promoted), tenant)).toHaveProperty("request");
  for (const value of ["mirror:c/t@5", "\u0001 mirror:c/t@5"]) {
    const decision = createTopics.authorize(creating({ [source]: value }), tenant);
    expect(decision).toMatchObject({ response: { topics: [denial] } });
  }
});
