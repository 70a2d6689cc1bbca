import { apis, namesPerRequestMax } from "@sordini/wire";
import { consumerAssignment } from "@sordini/wire/data";
import { beforeAll, expect, test } from "vitest";
import {
  enlargeTargets,
  errorsIn,
  type Filling,
  type RequestList,
  requestLists,
  type Targets,
} from "../../src/authorization/index.ts";
import { MatrixCluster, superUser, userWithoutAcls } from "./matrix-cluster.ts";

// These tests fill each list of each request and call. `npm run bench -- hostile` measures the
// time and the memory that the same requests cost.

let cluster: MatrixCluster;
beforeAll(async () => {
  cluster = await MatrixCluster.start();
});

function send(list: RequestList, targets: Targets, filling: Filling): Promise<unknown> {
  const request = list.request(targets, filling);
  return cluster.guarded.asSdk((exchange) => list.send(exchange, request, targets));
}

/** Counts the entries of all lists. Each 300 bytes of a long value count as an entry too. */
function sizeOf(value: unknown): number {
  if (typeof value === "string" || value instanceof Uint8Array) {
    return Math.floor(value.length / 300);
  }
  if (typeof value !== "object" || value === null) return 0;
  const own = Array.isArray(value) ? value.length : 0;
  return Object.values(value).reduce((sum: number, each) => sum + sizeOf(each), own);
}

test("S59: repeating an entry does not repeat the broker's state in the response", async () => {
  const shared = await cluster.createTargets();
  await cluster.guarded.asSdk((exchange) => enlargeTargets(exchange, shared));
  const readsFirst = requestLists.toSorted((a, b) => Number(a.isWrite) - Number(b.isWrite));
  const inflated: string[] = [];
  for (const list of readsFirst) {
    const growthOf = async (length: number) => {
      const targets = list.isWrite ? await cluster.createTargets() : shared;
      cluster.guarded.identity = superUser;
      const response = await send(list, targets, { length });
      return sizeOf(response) - sizeOf(list.request(targets, { length }));
    };
    // A response may have one result for each entry of the request, and the state once.
    const allowed = list.isWrite ? 0 : Math.max(0, await growthOf(1));
    if ((await growthOf(30)) > allowed + 10) inflated.push(list.name);
  }
  expect(inflated).toEqual([]);
});

test("S60: no list makes the broker check the permissions of too many names", async () => {
  const targets = await cluster.createTargets();
  cluster.guarded.identity = userWithoutAcls;
  const distinct = { nameLength: 0 };
  const denialCount = () =>
    cluster.guarded.audited.filter(({ type }) => type === "authorization").length;
  const checked: string[] = [];
  for (const list of requestLists) {
    await send(list, targets, { length: 30, distinct });
    if (denialCount() < 30) continue;
    checked.push(list.name);
    await send(list, targets, { length: namesPerRequestMax + 1_000, distinct });
    expect.soft(denialCount(), list.name).toBe(0);
  }
  expect(checked).toContain("FindCoordinator v6: coordinatorKeys");
});

test("S60: a ShareFetch cannot combine a very long group id with many partitions", async () => {
  const targets = { ...(await cluster.createTargets()), shareGroupId: "g".repeat(10_000) };
  const list = requestLists.find(({ name }) => name === "ShareFetch v2: topics.partitions");
  const filling = { length: 3_000, distinct: { nameLength: 0 } };
  expect(errorsIn(await send(list as RequestList, targets, filling))).toEqual(["INVALID_REQUEST"]);
});

test("S59: a group's progress omits the topics that a member has invented", async () => {
  const { groupId, topic } = await cluster.createTargets();
  const assignedPartitions = [topic, "invented", "\u0001".repeat(30_000)].map((name) => ({
    topic: name,
    partitions: [0],
  }));
  const assignment = consumerAssignment.encode({ assignedPartitions, userData: null });
  const joined = await cluster.guarded.kafka(apis.joinGroup, 0, {
    groupId,
    sessionTimeoutMs: 30_000,
    protocolType: "consumer",
    protocols: [{ name: "range" }],
  });
  const assignments = [{ memberId: joined?.memberId, assignment }];
  await cluster.guarded.kafka(apis.syncGroup, 0, { ...joined, groupId, assignments });
  const progress = await cluster.guarded.call("describeGroupProgress", { groupIds: [groupId] });
  expect(progress).toMatchObject([{ members: { count: 1, topics: [topic] } }]);
});
