import { errorName } from "@sordini/base";
import { BrokerConnection } from "@sordini/client/internal";
import { type Api, apis, awaitMemberUpdate, type Draft, openMemberSession } from "@sordini/wire";
import { expect, test } from "vitest";
import { simulatedSockets } from "../../src/network/sdk-sockets.ts";
import { type GroupFixture, orders, withCluster } from "./fixture.ts";

const member = { groupId: "billing", memberId: "m" };

async function connect(fixture: GroupFixture) {
  await fixture.committed();
  const { process, small, coordinator } = fixture;
  const endpointOf = () => coordinator.kafkaEndpoint();
  const sockets = simulatedSockets({ network: small.cluster.network, process, endpointOf });
  const runtime = { clock: process, timers: process, sockets };
  const address = { host: "coordinator", port: coordinator.nodeId };
  const connection = new BrokerConnection({ runtime, address, clientId: "test" });
  return <A extends Api>(api: A, body: Draft<A["request"]>) =>
    connection.request({ api, body, timeoutMs: 20_000 });
}

test(
  "a connection has one session, and cannot commit after the member has opened another",
  withCluster(1, async (fixture) => {
    const [old, next] = [await connect(fixture), await connect(fixture)];
    expect(errorName((await old(awaitMemberUpdate, {})).errorCode)).toBe("INVALID_REQUEST");
    await old(openMemberSession, member);
    const poll = old(awaitMemberUpdate, {});
    expect(errorName((await old(openMemberSession, member)).errorCode)).toBe("INVALID_REQUEST");
    expect(await poll).toMatchObject({ errorCode: 0, hasUpdate: false });
    await next(openMemberSession, member);
    const topicId = fixture.small.cluster.image.topicIds.get(orders.name) ?? "";
    const partitions = [{ partitionIndex: 0, committedOffset: 1, committedMetadata: "" }];
    const { errorMessage } = await old(apis.offsetCommit, {
      ...member,
      topics: [{ topicId, partitions }],
    });
    expect(errorMessage).toBe("The member has opened another session");
  }),
);

test(
  "a poll ends without an update, so that a silent connection becomes idle",
  withCluster(1, async (fixture) => {
    const send = await connect(fixture);
    await send(openMemberSession, member);
    expect(await send(awaitMemberUpdate, {})).toMatchObject({ errorCode: 0, hasUpdate: false });
  }),
);
