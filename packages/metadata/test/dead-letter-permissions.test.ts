import { failure } from "@sordini/base";
import { expect, test } from "vitest";
import { alterConfigs } from "../src/admin/alter-configs.ts";
import type { PermissionChecks } from "../src/authorization.ts";

const denial = failure("TOPIC_AUTHORIZATION_FAILED", "The topic belongs to another tenant");
const permissions: PermissionChecks = {
  // The caller may read and write every topic, but owns only some.
  allows: (operation, { name }) => operation !== "alterConfigs" || name.startsWith("own"),
  check: (operation, resource) => (permissions.allows(operation, resource) ? null : denial),
  metadata: { queueTopicsOf: () => [], restoreSourceOf: () => undefined },
  checkTopicId: () => denial,
};

function directTo(value: string, key = "errors.deadletterqueue.topic.name") {
  const resource = { type: "group", name: "own-group" } as const;
  const changes = [
    { resource, key: "share.delivery.count.limit", value: "3" },
    { resource, key, value },
  ];
  return alterConfigs.authorize(
    { kind: "alterConfigs", changes, validateOnly: false },
    permissions,
  );
}

test("a group's dead letters cannot be directed to the topic of another tenant", () => {
  expect(directTo("own-failed")).toMatchObject({ request: { changes: [{}, {}] } });
  expect(directTo("other-failed")).toMatchObject({ response: { results: [denial] } });
});

test("a group cannot delay the retention of another tenant's topic", () => {
  const key = "sordini.share.queue.topics";
  expect(directTo("own-a, own-b", key)).toMatchObject({ request: { changes: [{}, {}] } });
  expect(directTo("own-a, other", key)).toMatchObject({ response: { results: [denial] } });
});
