import { plaintextIdentity } from "@sordini/security";
import { apis } from "@sordini/wire";
import { expect, test } from "vitest";
import { GuardedCluster } from "./guarded-cluster.ts";

const groupId = "g";
/** The first generation has only the leader. */
const generationId = 2;
const join = {
  groupId,
  sessionTimeoutMs: 300_000,
  rebalanceTimeoutMs: 300_000,
  protocolType: "other",
  protocols: [{ name: "p" }],
};

/** Returns the member ids of a classic group that waits for its leader's assignment. */
async function joinMembers(guarded: GuardedCluster, count: number): Promise<string[]> {
  const memberIds: string[] = [];
  for (let i = 0; i < count; i++) {
    memberIds.push((await guarded.kafka(apis.joinGroup, 4, join))?.memberId ?? "");
  }
  for (const memberId of memberIds) {
    await guarded.abandon(apis.joinGroup, 4, { ...join, memberId });
  }
  const joined = await guarded.kafka(apis.joinGroup, 4, { ...join, memberId: memberIds[0] });
  expect(joined).toMatchObject({ generationId, leader: memberIds[0] });
  return memberIds;
}

test("S61: a request counts against its user until it ends, even after a close", async () => {
  const guarded = await GuardedCluster.start();
  const logIn = (principal: string): void => {
    guarded.identity = { ...plaintextIdentity, certificate: { principal, node: null } };
  };
  const isServed = async (principal: string): Promise<boolean> => {
    logIn(principal);
    return (await guarded.kafka(apis.findCoordinator, 0, { key: "k".repeat(5_000) })) !== null;
  };
  await guarded.kafka(apis.findCoordinator, 0, { key: groupId });
  await guarded.pass(2_000);
  const [leaderId, ...followerIds] = await joinMembers(guarded, 30);

  // The coordinator keeps each follower's request until the leader has sent its own.
  logIn("User:a");
  const assignments = Array.from({ length: 30_000 }, () => ({ memberId: "" }));
  for (const memberId of followerIds) {
    await guarded.abandon(apis.syncGroup, 0, { groupId, generationId, memberId, assignments });
  }
  expect([await isServed("User:a"), await isServed("User:b")]).toEqual([false, true]);

  // The user's small requests and its writes still start.
  logIn("User:a");
  expect(await guarded.kafka(apis.metadata, 9, { topics: [] })).not.toBeNull();
  const topicData = Array.from({ length: 1_000 }, (_, i) => ({ name: `t${i}`, partitionData: [] }));
  expect(await guarded.kafka(apis.produce, 9, { acks: 1, timeoutMs: 0, topicData })).not.toBeNull();

  const sync = { groupId, generationId, memberId: leaderId };
  expect(await guarded.kafka(apis.syncGroup, 0, sync)).toMatchObject({ errorCode: 0 });
  expect(await isServed("User:a")).toBe(true);
});
