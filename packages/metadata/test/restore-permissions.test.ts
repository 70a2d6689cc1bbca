import { failure } from "@sordini/base";
import { restorePendingKey as key } from "@sordini/model";
import { expect, test } from "vitest";
import { alterConfigs } from "../src/admin/alter-configs.ts";
import { createTopics } from "../src/admin/create-topics.ts";
import type { PermissionChecks } from "../src/authorization.ts";

const denial = failure("CLUSTER_AUTHORIZATION_FAILED", "A tenant may not alter the cluster");
const tenant: PermissionChecks = {
  allows: (operation) => operation !== "alter",
  check: (operation) => (operation === "alter" ? denial : null),
  metadata: { queueTopicsOf: () => [], restoreSourceOf: () => undefined },
  checkTopicId: () => null,
};

test.each(["true", null])("a tenant cannot set the restore flag to %s", (value) => {
  const changes = [{ resource: { type: "topic", name: "a" }, key, value }] as const;
  const command = { kind: "alterConfigs", changes, validateOnly: false } as const;
  const decision = alterConfigs.authorize(command, tenant);
  expect(decision).toMatchObject({ response: { results: [denial] } });
});

test("a tenant cannot create a topic with the restore flag", () => {
  const plain = { name: "a", partitions: 1, replicationFactor: 1, assignments: [], configs: [] };
  const topics = [plain, { ...plain, name: "b", configs: [{ key, value: "true" }] }];
  const command = { kind: "createTopics", topics, validateOnly: false } as const;
  expect(createTopics.authorize(command, tenant)).toMatchObject({ request: { topics: [plain] } });
});
