import { expect, test } from "vitest";
import { orders, withCluster } from "./fixture.ts";

const classic = { groupProtocol: "classic", sessionTimeoutMs: 10_000 } as const;

test.each([
  ["uniform", ["assigned 4", "revoked 2"]],
  ["range", ["assigned 4", "revoked 4", "assigned 2"]],
] as const)("%s processes each record once during a rebalance", (assignor, hookCalls) =>
  withCluster(4, async (fixture) => {
    await fixture.send(200);
    const first = fixture.reader({ ...classic, assignor }, 20);
    await fixture.untilEachHas(4, first);
    await fixture.untilEachHas(2, first, fixture.reader({ ...classic, assignor }));
    await fixture.until(() => new Set(fixture.seen).size === 200);
    expect([fixture.seen.length, first.hookCalls]).toEqual([200, hookCalls]);
  })(),
);

test(
  "a member reads and commits while its JoinGroup waits for a silent member",
  withCluster(2, async (fixture) => {
    const [member, dead] = [fixture.reader(classic), fixture.reader(classic)];
    await fixture.untilEachHas(1, member, dead);
    dead.process.pause();
    const next = fixture.reader(classic);
    await fixture.process.sleep(7_000);
    await fixture.send(2);
    await fixture.until(() => fixture.seen.length === 1);
    await member.consumer.commit();
    expect(next.hookCalls).toEqual([]);
    await fixture.untilEachHas(1, member, next);
  }),
);

test(
  "a revocation may take longer than the session timeout",
  withCluster(2, async (fixture) => {
    await fixture.send(1);
    const slow = fixture.reader({ ...classic, assignor: "range" }, 15_000);
    await fixture.untilEachHas(2, slow);
    await fixture.untilEachHas(1, slow, fixture.reader(classic));
    expect(slow.hookCalls).toEqual(["assigned 2", "revoked 2", "assigned 1"]);
  }),
);

test(
  "a member keeps its partitions when its coordinator is killed",
  withCluster(2, async (fixture) => {
    const member = fixture.reader(classic);
    await fixture.untilEachHas(2, member);
    fixture.small.cluster.kill(fixture.coordinator);
    await fixture.send(2);
    await fixture.until(() => fixture.seen.length === 2);
    await member.consumer.commit();
    expect(member.hookCalls).toEqual(["assigned 2"]);
  }),
);

test(
  "a member loses its partitions when the group switches to an eager assignor",
  withCluster(2, async (fixture) => {
    const member = fixture.reader(classic);
    await fixture.untilEachHas(2, member);
    await fixture.untilEachHas(1, member, fixture.reader({ ...classic, assignor: "range" }));
    expect(member.hookCalls).toEqual(["assigned 2", "lost 2", "assigned 1"]);
  }),
);

test(
  "a static member is fenced by its successor",
  withCluster(1, async (fixture) => {
    const member = fixture.reader({ ...classic, instanceId: "a" });
    await fixture.untilEachHas(1, member);
    fixture.reader({ ...classic, instanceId: "a" });
    await expect(member.ended).rejects.toMatchObject({ code: "FENCED_INSTANCE_ID" });
  }),
);

test(
  "a recreated topic is read from its beginning",
  withCluster(1, async (fixture) => {
    await fixture.send(5);
    fixture.reader({ ...classic, autoCommitMs: 60_000 });
    await fixture.until(() => fixture.seen.length === 5);
    await fixture.sdk.admin().deleteTopics([orders.name]);
    await fixture.create(orders.name);
    await fixture.send(7);
    await fixture.until(() => fixture.seen.includes("11"));
    expect(fixture.seen).toHaveLength(12);
  }),
);
