import { failure } from "@sordini/base";
import { expect, test } from "vitest";
import { alterConfigs } from "../src/admin/alter-configs.ts";
import type { PermissionChecks } from "../src/authorization.ts";

const denial = failure("TOPIC_AUTHORIZATION_FAILED", "The topic belongs to another tenant");
const permissions: PermissionChecks = {
  allows: (_, { name }) => name.startsWith("own"),
  check: (_, { name }) => (name.startsWith("own") ? null : denial),
  checkTopicId: () => denial,
};

function directTo(value: string) {
  const resource = { type: "group", name: "own-group" } as const;
  const changes = [
    { resource, key: "share.delivery.count.limit", value: "3" },
    { resource, key: "errors.deadletterqueue.topic.name", value },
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
