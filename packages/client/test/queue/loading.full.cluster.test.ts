import { errorCode } from "@sordini/base";
import { isKafka, startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Client } from "../../src/index.ts";
import { createQueue } from "./support.ts";

let cluster: TestCluster;
beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 });
});
afterAll(() => cluster.close());

const loading = { errorCode: errorCode("COORDINATOR_LOAD_IN_PROGRESS"), errorMessage: null };

/** Lets `change` replace each response that the client receives. */
function intercept(client: Client, change: (apiName: string, response: object) => object): void {
  const { connections } = client.leadersContext().brokers;
  const send = connections.request.bind(connections);
  connections.request = async (to, request) =>
    change(request.api.name, (await send(to, request)) as object) as never;
}

test.skipIf(isKafka)("a queue's calls wait while its coordinator loads", async () => {
  await using client = new Client({ bootstrap: cluster.bootstrap });
  await using jobs = (await createQueue(client)).open();
  await jobs.add({ value: 1 }, { delayMs: 3_600_000 });
  const endMs = performance.now() + 2 * client.leadersContext().brokers.surveyTimeoutMs;
  intercept(client, (apiName, response) =>
    /Schedule|^Call$/.test(apiName) && performance.now() < endMs
      ? { ...response, ...loading }
      : response,
  );
  const calls = [jobs.counts(), jobs.list("scheduled"), jobs.retryAll(), jobs.cancel("x")];
  const changes = [jobs.retry("x"), jobs.promote("x"), jobs.remove("x")];
  expect(await Promise.all([...calls, ...changes])).toMatchObject([
    { scheduled: 1 },
    { jobs: [{ value: 1 }] },
    0,
    false,
    ...changes.map(() => false),
  ]);
});

test.skipIf(isKafka)("counts waits while the state of a partition loads", async () => {
  await using client = new Client({ bootstrap: cluster.bootstrap });
  await using jobs = (await createQueue(client)).open();
  await jobs.add({ value: 1 });
  await new Promise((resolve, reject) => void jobs.run(resolve).catch(reject));
  let failuresLeft = 2;
  intercept(client, (apiName, response) => {
    if (apiName !== "DescribeShareGroupOffsets" || failuresLeft-- <= 0) return response;
    const { groups } = response as { groups: { topics: { partitions: object[] }[] }[] };
    Object.assign(groups[0]?.topics[0]?.partitions[0] ?? {}, loading);
    return response;
  });
  expect(await jobs.counts()).toMatchObject({ dead: 0 });
  expect(failuresLeft).toBeLessThan(0);
});
