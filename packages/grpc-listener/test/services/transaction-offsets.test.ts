import { errorName } from "@sordini/base";
import type { BrokerApi, RequestContext } from "@sordini/broker";
import { expect, test } from "vitest";
import { commitOffsets } from "../../src/services/transaction-offsets.ts";

/** Sends an offset of an unknown topic. The broker learns `laterName` during the request. */
async function commitUnknownTopic(
  member: { memberId: string; memberEpoch: number },
  laterName?: string,
) {
  let name: string | undefined;
  const broker = {
    metadata: { topicName: () => name },
    commitOffsets: () => {
      name = laterName;
      return Promise.resolve({ kind: "commitOffsets", offsets: [] });
    },
  } as unknown as BrokerApi;
  const request = {
    ...member,
    transactionalId: "payments",
    producer: { producerId: 7, producerEpoch: 0 },
    groupId: "billing",
    offsets: [{ topicId: "unknown", partition: 0, offset: 5, metadata: "", leaderEpoch: -1 }],
  };
  const { errorCode } = await commitOffsets(broker, request, {} as RequestContext);
  return errorName(errorCode ?? 0);
}

test("an offset is not dropped if its topic may be newer than the broker's metadata", async () => {
  expect(await commitUnknownTopic({ memberId: "", memberEpoch: -1 })).toBe("UNKNOWN_TOPIC_ID");
});

test("a member's offset is not dropped by a broker that was still catching up", async () => {
  const member = { memberId: "member", memberEpoch: 1 };
  expect(await commitUnknownTopic(member, "orders")).toBe("UNKNOWN_TOPIC_ID");
});

test("a member's offset of a deleted topic does not fail its transaction", async () => {
  expect(await commitUnknownTopic({ memberId: "member", memberEpoch: 1 })).toBe("NONE");
});
