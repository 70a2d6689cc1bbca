import { errorCode } from "@sordini/base";
import { ProducerFencedError } from "@sordini/client";
import { apis } from "@sordini/wire";
import { expect, test } from "vitest";
import { SmallCluster } from "../cluster/small-cluster.ts";
import { GroupFixture, orders } from "../sdk-groups/fixture.ts";
import { FaultyClient } from "./faulty-client.ts";

const copies = { ...orders, name: "copies" } as const;
const transactionalId = "copier";

/** Like `withCluster`, but no transactional id expires, which would hide its last epoch. */
function withLastingIds(body: (f: GroupFixture) => Promise<void>) {
  return async (): Promise<void> => {
    const small = await SmallCluster.started({ expiresTransactionalIds: false });
    const fixture = new GroupFixture(small, 1);
    let isOver = false;
    const finished = body(fixture).finally(() => (isOver = true));
    await Promise.all([finished, small.until(() => isOver)]);
  };
}

/** Copies three records exactly once and returns the copies. The first one calls `interfere`. */
async function copy(f: GroupFixture, { sdk }: FaultyClient, interfere: () => unknown) {
  for (const { name } of [orders, copies]) await f.create(name);
  await f.send(3);
  let calls = 0;
  await sdk.consumer({ group: "copiers", from: "earliest", stopAtEnd: true }).run(
    orders,
    ({ value }, { tx }) => {
      if (calls++ === 0) interfere();
      tx.send(copies, { key: null, value });
    },
    { transactionalId, transactionTimeoutMs: 3_000 },
  );
  await f.process.sleep(1_000); // The markers follow the commit.
  const records = f.sdk.consumer({ from: "earliest", stopAtEnd: true }).subscribe(copies);
  const values = [];
  for await (const { value } of records) values.push(value);
  return values;
}

function loseNextEndTxn(client: FaultyClient): void {
  let count = 0;
  client.isLost = (apiKey) => apiKey === apis.endTxn.key && count++ === 0;
}

test(
  "on Kafka 3, a run continues if its EndTxn is lost and the transaction times out",
  withLastingIds(async (f) => {
    const client = new FaultyClient(f.small.cluster, { isKafka3: true });
    expect(await copy(f, client, () => loseNextEndTxn(client))).toEqual(["0", "1", "2"]);
  }),
);

test(
  "on Kafka 3, a run whose EndTxn is lost still gives way to a successor",
  withLastingIds(async (f) => {
    const client = new FaultyClient(f.small.cluster, { isKafka3: true });
    const copied = copy(f, client, async () => {
      loseNextEndTxn(client);
      await f.process.sleep(1_000);
      await f.sdk.producer({ transactionalId }).transaction();
    });
    await expect(copied).rejects.toThrow(ProducerFencedError);
  }),
);

test(
  "a commit in doubt is not repeated because the coordinator does not know the topic yet",
  withLastingIds(async (f) => {
    const client = new FaultyClient(f.small.cluster);
    let fetches = 0;
    const copied = await copy(f, client, () => {
      client.errorFor = (field) => {
        const hasGivenUp = client.warnings.some((each) => each.includes("Retrying a transaction"));
        if (field === "EndTxn.errorCode" && !hasGivenUp) return errorCode("REQUEST_TIMED_OUT");
        const isOffset = /^OffsetFetch.*partitions/.test(field);
        return isOffset && fetches++ === 0 ? errorCode("UNKNOWN_TOPIC_ID") : 0;
      };
    });
    expect(copied).toEqual(["0", "1", "2"]);
    expect(fetches).toBe(2);
  }),
);

test(
  "a commit is retried if the coordinator does not know the topic yet",
  withLastingIds(async (f) => {
    await f.create(orders.name);
    await f.send(1);
    const client = new FaultyClient(f.small.cluster);
    const consumer = client.sdk.consumer({ group: "billing", from: "earliest", stopAtEnd: true });
    let commits = 0;
    for await (const _ of consumer.subscribe(orders)) {
      client.errorFor = (field) =>
        field.startsWith("OffsetCommit") && commits++ === 0 ? errorCode("UNKNOWN_TOPIC_ID") : 0;
      await consumer.commit();
    }
    expect(commits).toBe(2);
  }),
);
