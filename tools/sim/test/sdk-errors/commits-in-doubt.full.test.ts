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

/** Makes the coordinator lack the topic once, and then the next broker that is asked for it. */
function lagOnce(offsetField: RegExp) {
  let lookups = 0;
  const lag = {
    requests: 0,
    errorFor: (field: string): number => {
      if (offsetField.test(field)) return lag.requests++ === 0 ? errorCode("UNKNOWN_TOPIC_ID") : 0;
      const lags = lag.requests > 0 && field === "Metadata.topics.errorCode" && lookups++ === 0;
      return lags ? errorCode("UNKNOWN_TOPIC_OR_PARTITION") : 0;
    },
  };
  return lag;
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
  "a commit in doubt is not repeated because two brokers do not know the topic yet",
  withLastingIds(async (f) => {
    const client = new FaultyClient(f.small.cluster);
    const lag = lagOnce(/^OffsetFetch.*partitions/);
    const copied = await copy(f, client, () => {
      client.errorFor = (field) => {
        const hasGivenUp = client.warnings.some((each) => each.includes("Retrying a transaction"));
        if (field === "EndTxn.errorCode" && !hasGivenUp) return errorCode("REQUEST_TIMED_OUT");
        return lag.errorFor(field);
      };
    });
    expect(copied).toEqual(["0", "1", "2"]);
    expect(lag.requests).toBe(2);
  }),
);

test(
  "a commit is retried if two brokers do not know the topic yet",
  withLastingIds(async (f) => {
    await f.create(orders.name);
    await f.send(1);
    const client = new FaultyClient(f.small.cluster);
    const consumer = client.sdk.consumer({
      group: "billing",
      autoCommitMs: 1_000,
      from: "earliest",
      stopAtEnd: true,
    });
    const lag = lagOnce(/^OffsetCommit/);
    for await (const _ of consumer.subscribe(orders)) {
      client.errorFor = lag.errorFor;
      await consumer.commit();
    }
    expect(lag.requests).toBe(2);
  }),
);

test(
  "a transaction keeps its offsets if two brokers do not know the topic yet",
  withLastingIds(async (f) => {
    const client = new FaultyClient(f.small.cluster);
    const lag = lagOnce(/^TxnOffsetCommit/);
    expect(await copy(f, client, () => (client.errorFor = lag.errorFor))).toEqual(["0", "1", "2"]);
    expect(lag.requests).toBe(2);
  }),
);
