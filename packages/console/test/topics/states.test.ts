import { expect, test } from "vitest";
import type { CallContext } from "../../src/api/endpoint.ts";
import { topicEndpoints } from "../../src/api/endpoints/topics.ts";

test.each([
  { isSordini: true, isCurrent: false },
  { isSordini: false, isCurrent: true },
])("only Sordini names no controller because it has none: %o", async ({ isSordini, isCurrent }) => {
  const admin = {
    isSordini: async () => isSordini,
    describeCluster: async () => ({ controllerId: null }),
  };
  const context = { admin } as unknown as CallContext;
  expect(await topicEndpoints["topics.areStatesCurrent"].handle({}, context)).toBe(isCurrent);
});
