import { type ConsumerOptions, RetryAfter } from "@sordini/client";
import { describe, expect, test, vi } from "vitest";
import { sessionMs } from "../../src/cluster/shape.ts";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { type GroupFixture, type Order, orders, type Service, withCluster } from "./fixture.ts";

/** Blocks the service's event loop. No timer or response runs before the caller continues. */
async function block(fixture: GroupFixture, { process }: Pick<Service, "process">, ms: number) {
  process.pause();
  await fixture.process.sleep(ms);
  process.resume();
}

/** Gives the group Kafka's default session timeout instead of the simulator's short one. */
function withDefaultSession(partitions: number, body: (fixture: GroupFixture) => Promise<void>) {
  const configured = async (fixture: GroupFixture) => {
    const change = { key: "consumer.session.timeout.ms", value: "45000" };
    await fixture.sdk
      .admin()
      .alterConfigs([{ resource: { type: "group", name: "billing" }, ...change }]);
    await body(fixture);
  };
  return withCluster(partitions, configured, 300_000);
}

describe.each(["consumer", "classic"] as const)("a %s member", (groupProtocol) => {
  test(
    "keeps its partition through slow responses, blocking handlers and a failover",
    withDefaultSession(1, async (fixture) => {
      const { cluster } = fixture.small;
      await fixture.send(3);
      const member = fixture.service({ groupProtocol });
      for (const id of cluster.brokerIds) {
        cluster.network.delay(id, member.process.nodeId, { maxMs: 3_000, isResponsesOnly: true });
      }
      const running = member.consumer.run(orders, async ({ offset, value }) => {
        if (offset === 1) cluster.kill(fixture.coordinator);
        if (offset < 2) await block(fixture, member, offset === 0 ? 30_000 : 15_000);
        fixture.seen.push(value);
      });
      await Promise.race([running, fixture.until(() => fixture.seen.length === 3, 200_000)]);
      await member.consumer.close();
      expect(member.hookCalls).toEqual(["assigned 1", "revoked 1"]);
      expect(await fixture.committed()).toEqual([3]);
    }),
  );

  test(
    "does not declare itself dead when its coordinator's responses stop for a while",
    withDefaultSession(1, async (fixture) => {
      const { network } = fixture.small.cluster;
      const member = fixture.reader({ groupProtocol });
      await fixture.untilEachHas(1, member);
      // Like real TCP, the connection outlasts the outage.
      vi.spyOn(network, "abortMs").mockReturnValue(900_000);
      network.block(fixture.coordinator.nodeId, member.process.nodeId);
      await fixture.process.sleep(20_000);
      network.unblockAll();
      await fixture.send(1);
      await fixture.until(() => fixture.seen.length === 1);
      expect(member.hookCalls).toEqual(["assigned 1"]);
    }),
  );

  test(
    "is replaced within a second when it is killed",
    withDefaultSession(2, async (fixture) => {
      const [dying, other] = [fixture.reader({ groupProtocol }), fixture.reader({ groupProtocol })];
      await fixture.untilEachHas(1, dying, other);
      fixture.kill(dying);
      expect(await fixture.untilEachHas(2, other)).toBeLessThan(1_000);
    }),
  );
});

describe("after a block beyond the session timeout", () => {
  interface Case {
    readonly options?: ConsumerOptions;
    readonly runOptions?: object;
    /** Whether the handler is still running when the member learns of the loss. */
    readonly isLate?: boolean;
    readonly readsSignal?: boolean;
    /** Whether the handler seeks to get its record again, and survives the error as in NestJS. */
    readonly seeks?: boolean;
  }
  test.each<[string, Case, string]>([
    ["finished work is kept", {}, "012"],
    [
      "a classic member keeps it too",
      { options: { groupProtocol: "classic", sessionTimeoutMs: sessionMs } },
      "012",
    ],
    ["a static member keeps it too", { options: { instanceId: "a" } }, "012"],
    ["a handler that returns after the loss runs again", { isLate: true }, "0112"],
    ["a freeze is not a hang", { isLate: true, options: { maxProcessingMs: 2_000 } }, "0112"],
    ["a handler may have obeyed its signal", { isLate: true, readsSignal: true }, "0112"],
    ["a handler may have obeyed onLost", { isLate: true, options: { onLost() {} } }, "0112"],
    ["a seek that comes too late skips nothing", { isLate: true, seeks: true }, "0112"],
    ["manual commits keep nothing", { options: { autoCommitMs: false } }, "01012"],
    ["startAt decides instead", { options: { startAt: () => 0 } }, "01012"],
    ["transactions keep nothing", { runOptions: { transactionalId: "t" } }, "01012"],
  ])("%s", (_, { options, runOptions, isLate, readsSignal, seeks }, expected) =>
    withCluster(1, async (fixture) => {
      await fixture.send(3);
      const process = fixture.small.cluster.newClient();
      const sdk = createSdk(fixture.small.cluster, process);
      const consumer = sdk.consumer({ group: "billing", from: "earliest", ...options });
      const running = consumer.run(
        orders,
        async ({ topic, partition, offset, value }, context) => {
          if (fixture.seen.push(value) !== 2) return;
          await block(fixture, { process }, 2 * sessionMs);
          if (isLate) await process.sleep(500);
          if (seeks) await Promise.allSettled([consumer.seek({ topic, partition, to: offset })]);
          if (readsSignal && !context.signal.aborted) throw new Error("The loss came too late");
        },
        runOptions,
      );
      await Promise.race([running, fixture.until(() => fixture.seen.includes("2"))]);
      expect(fixture.seen.join("")).toBe(expected);
    })(),
  );
});

describe.each(["consumer", "classic"] as const)("a %s member that returns", (groupProtocol) => {
  const session = groupProtocol === "classic" ? { sessionTimeoutMs: sessionMs } : {};
  const options = { groupProtocol, autoCommitMs: 60_000, ...session };

  test.each([
    ["key", "joins later", "dies"],
    ["partition", "joins later", "dies"],
    ["partition", "is a member already", "dies"],
    ["partition", "is a member already", "stays"],
  ] as const)("repeats its work by %s if another one %s, takes over and %s", (orderBy, at, end) =>
    withCluster(1, async (fixture) => {
      const [first, other] = [fixture.service(options), fixture.service(options)];
      const handle = ({ value }: Order) => void fixture.seen.push(value);
      // The other member repeats the first record, and never commits.
      const startOther = () =>
        void other.consumer.run(orders, (record) => {
          handle(record);
          throw new RetryAfter(60_000);
        });
      void first.consumer.run(orders, handle, { orderBy });
      await fixture.untilEachHas(1, first);
      if (at === "is a member already") startOther();
      await fixture.process.sleep(2_000);
      await fixture.send(2, () => "k");
      await fixture.until(() => fixture.seen.length === 2);
      first.process.pause();
      if (at === "joins later") startOther();
      await fixture.until(() => fixture.seen.length === 3);
      if (end === "dies") fixture.kill(other);
      await fixture.process.sleep(2 * sessionMs);
      first.process.resume();
      await fixture.process.sleep(2_000);
      if (end === "stays") await other.consumer.close();
      await fixture.untilEachHas(1, first);
      await fixture.send(1, () => "k");
      await fixture.until(() => fixture.seen.includes("2"));
      expect(fixture.seen.join("")).toBe("01012");
    })(),
  );

  test(
    "progresses beside another one if a record always blocks both beyond the session timeout",
    withCluster(
      1,
      async (fixture) => {
        const services = [fixture.service(options), fixture.service(options)];
        await fixture.send(4, () => "k");
        for (const service of services) {
          void service.consumer.run(orders, async ({ value }) => {
            fixture.seen.push(value);
            if (value === "2") await block(fixture, service, 1.5 * sessionMs);
          });
        }
        await fixture.until(() => fixture.seen.includes("3") || fixture.seen.length > 30);
        expect(fixture.seen.slice(-2)).toEqual(["2", "3"]);
      },
      600_000,
    ),
  );
});
