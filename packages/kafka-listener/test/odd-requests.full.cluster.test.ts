import { Prng } from "@sordini/base";
import { startCluster } from "@sordini/testing";
import { apis } from "@sordini/wire";
import { expect, test } from "vitest";
import { handlers } from "../src/handlers/handlers.ts";
import { Conversation } from "./conversation.ts";
import { OddRequests } from "./odd-requests.ts";
import { initProducer } from "./transactions.ts";

const requestsPerVersion = 10;

/** These APIs would remove the only node from its cluster. */
const excluded: ReadonlySet<number> = new Set([
  apis.unregisterBroker.key,
  apis.removeRaftVoter.key,
]);

test("every request that matches its schema gets a response, in every version", async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const broker = await Conversation.open(cluster.bootstrap);
  const names = ["a", "b"];
  const { topics } = await broker.send(apis.metadata, 12, {
    topics: names.map((name) => ({ name })),
  });
  for (const keyType of [0, 1]) await broker.send(apis.findCoordinator, 1, { key: "a", keyType });
  // These get producer ids 0 and 1, which the generated requests often use.
  for (const name of names) await initProducer(broker, name);
  const odd = new OddRequests(new Prng(1), { names, ids: topics.map(({ topicId }) => topicId) });
  // DeleteTopics comes last, because the other APIs need the topics.
  const inOrder = [...handlers.values()].sort(
    (a, b) => Number(a.api === apis.deleteTopics) - Number(b.api === apis.deleteTopics),
  );
  for (const { api, versions } of inOrder.filter((each) => !excluded.has(each.api.key))) {
    for (let version = versions[0]; version <= versions[1]; version++) {
      for (let i = 0; i < requestsPerVersion; i++) {
        const request = odd.of(api.request, version);
        if (request["acks"] === 0) continue; // Such a request has no response.
        const response = broker.send(api, version, request);
        await expect(response, `${api.name} v${version}, request ${i}`).resolves.toBeDefined();
      }
    }
  }
  broker.close();
  expect(cluster.node(1).isRunning).toBe(true);
});
