import { Prng } from "@sordini/base";
import { startCluster } from "@sordini/testing";
import { apis } from "@sordini/wire";
import { expect, test } from "vitest";
import { handlers } from "../src/handlers/handlers.ts";
import { Conversation } from "./conversation.ts";
import { OddRequests } from "./odd-requests.ts";

const requestsPerVersion = 10;

/** They take the one node out of its cluster, as they are meant to. */
const leftOut: ReadonlySet<number> = new Set([apis.unregisterBroker.key, apis.removeRaftVoter.key]);

test("every request that follows its schema is answered, in every version", async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const broker = await Conversation.open(cluster.bootstrap);
  const names = ["a", "b"];
  const { topics } = await broker.ask(apis.metadata, 12, {
    topics: names.map((name) => ({ name })),
  });
  await broker.ask(apis.findCoordinator, 1, { key: "a" });
  const odd = new OddRequests(new Prng(1), { names, ids: topics.map(({ topicId }) => topicId) });
  // The topics are of use to the others until they are deleted.
  const inOrder = [...handlers.values()].sort(
    (a, b) => Number(a.api === apis.deleteTopics) - Number(b.api === apis.deleteTopics),
  );
  for (const { api, versions } of inOrder.filter((each) => !leftOut.has(each.api.key))) {
    for (let version = versions[0]; version <= versions[1]; version++) {
      for (let i = 0; i < requestsPerVersion; i++) {
        const request = odd.of(api.request, version);
        if (request["acks"] === 0) continue; // which asks for no answer
        const answer = broker.ask(api, version, request);
        await expect(answer, `${api.name} v${version}, request ${i}`).resolves.toBeDefined();
      }
    }
  }
  broker.close();
  expect(cluster.node(1).isRunning).toBe(true);
});
