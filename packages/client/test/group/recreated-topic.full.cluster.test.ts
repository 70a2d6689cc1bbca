import { startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { apis } from "@sordini/wire";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Client, type ClientApi } from "../../src/index.ts";
import type { Response } from "../../src/connection/request.ts";
import { createInput, interceptedClient, read } from "../transactions/support.ts";

let cluster: TestCluster;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 });
});

afterAll(() => cluster.close());

const lastVersionsWithNames = new Map<number, number>([
  [apis.offsetCommit.key, 9],
  [apis.txnOffsetCommit.key, 5],
]);

/** Returns a client whose commits name their topics, as they do on older Kafka brokers. */
function clientWithoutTopicIds(beforeCommit: () => Promise<void>): ClientApi {
  return interceptedClient(
    cluster.bootstrap,
    async (api, send) => {
      if (api !== apis.apiVersions) return beforeCommit().then(send);
      const announced = (await send()) as Response<typeof apis.apiVersions>;
      const apiKeys = announced.apiKeys.map((each) => ({
        ...each,
        maxVersion: Math.min(each.maxVersion, lastVersionsWithNames.get(each.apiKey) ?? Infinity),
      }));
      return { ...announced, apiKeys };
    },
    [apis.apiVersions, apis.offsetCommit, apis.txnOffsetCommit],
  );
}

test.each([
  ["commit", "before"],
  ["commit", "after"],
  ["transaction", "before"],
  ["transaction", "after"],
])(
  "a %s skips nothing in a topic that is recreated %s the check of its id",
  async (kind, moment) => {
    const group = `${kind}-${moment}`;
    let isDue = false;
    const recreateIfDue = async () => {
      if (!isDue) return;
      isDue = false;
      await other.admin().deleteTopics([topic.name]);
      await other.admin().createTopics([{ name: topic.name, partitions: 1 }]);
    };
    await using other = new Client({ bootstrap: cluster.bootstrap });
    await using client = clientWithoutTopicIds(recreateIfDue);
    const { topic, values } = await createInput(other, 5);
    const offsets = [{ topic: topic.name, partition: 0, offset: 3 }];
    const options = { group, groupProtocol: "classic", from: "earliest" } as const;
    const consumer = client.consumer({ ...options, autoCommitMs: false });
    await using producer = client.producer({ transactionalId: group });
    const tx = await producer.transaction();
    for await (const record of consumer.subscribe(topic)) {
      // A paused consumer gets no fetch error from which it could learn of the deletion.
      consumer.pause([record]);
      isDue = true;
      if (moment === "before") await recreateIfDue();
      // Only the stored offset matters here, and not whether the commit is refused or dropped.
      await Promise.allSettled([
        kind === "commit"
          ? consumer.commit(offsets)
          : tx.sendOffsets(consumer, offsets).then(() => tx.commit()),
      ]);
      break;
    }
    await consumer.close();
    await using writer = other.producer();
    await writer.sendMany(
      topic,
      values.map((value) => ({ value })),
    );
    expect(await read(other, topic, options)).toEqual(values);
  },
);
