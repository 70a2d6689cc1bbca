import { failure } from "@sordini/base";
import { describe, expect, test } from "vitest";
import { FetchSessions, type OpenSession } from "../src/fetch/fetch-sessions.ts";
import { FetchSessionCache } from "../src/fetch/session-cache.ts";
import { offsetFetch } from "../src/handlers/09-offset-fetch.ts";

describe.each([false, true])("if the permission to describe a topic is %s", (mayDescribe) => {
  const denial = failure("TOPIC_AUTHORIZATION_FAILED", "No permission on topic secret");
  const caller = { principal: "User:mallory" };
  const broker = {
    metadata: { topicName: () => "secret" },
    isAllowed: () => mayDescribe,
    resolveTopic: () => denial,
    openCursor: () => ({ hasCapacity: true, close: () => undefined }),
    fetchOffsets: async () => [[{ topic: "secret", partition: 0, failure: denial }]],
  };

  test("it decides whether a denied Fetch by id reveals the name", async () => {
    const sessions = new FetchSessions(
      broker as never,
      { caller } as never,
      new FetchSessionCache(),
    );
    const wanted = [
      { name: "", topicId: "id", partition: 0, leaderEpoch: -1, offset: 0, bytesMax: 1 },
    ];
    const request = { sessionId: 0, sessionEpoch: 0, usesTopicIds: true, rackId: "" };
    const { session } = sessions.open(request, { wanted, forgotten: [] }) as OpenSession;
    const { results } = await session.read(async () => []);
    expect(JSON.stringify(results).includes("secret")).toBe(mayDescribe);
  });

  test("it decides whether a denied OffsetFetch by id reveals the name", async () => {
    const topics = [{ name: "", topicId: "id", partitionIndexes: [0] }];
    const request = { groups: [{ groupId: "own", memberEpoch: -1, topics }] };
    const response = await offsetFetch.handle(request, { version: 10, broker, caller } as never);
    expect(JSON.stringify(response).includes("secret")).toBe(mayDescribe);
  });
});
