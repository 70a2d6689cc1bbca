import { setTimeout as sleep } from "node:timers/promises";
import { expect, test, vi } from "vitest";
import { Client } from "../src/index.ts";
import { systemRuntime } from "../src/runtime/system-runtime.ts";
import { FakeCluster } from "./fake/fake-cluster.ts";

// Users pass huge timeouts to mean "forever", but those overflow Node's timers and 32-bit fields.

const dayMs = 86_400_000;

test.each([25 * dayMs, 40 * dayMs, 2 ** 32, Number.MAX_SAFE_INTEGER])(
  "timeouts of %d ms do not overflow",
  async (ms) => {
    using cluster = await FakeCluster.start(1);
    cluster.onProduce = () => sleep(20, "append" as const);
    await using client = new Client({
      bootstrap: cluster.bootstrap,
      connectTimeoutMs: ms,
      requestTimeoutMs: ms,
      metadataMaxAgeMs: ms,
    });
    await client.admin().createTopics([{ name: "t", partitions: 1, replicationFactor: 1 }]);
    const times = { deliveryTimeoutMs: ms, topicTimeoutMs: ms };
    const producer = client.producer({ lingerMs: ms, ...times });
    const sent = producer.send("t", { value: "x" });
    await producer.ready("t");
    await producer.close({ timeoutMs: ms });
    expect(await sent).toMatchObject({ offset: 0 });
    const consumer = client.consumer({ from: 0, stopAtEnd: true, maxWaitMs: ms });
    const values: unknown[] = [];
    for await (const { value } of consumer.subscribe(["t"])) values.push(String(value));
    expect(values).toEqual(["x"]);
  },
);

test("close with an infinite timeout delivers buffered records", async () => {
  using cluster = await FakeCluster.start(1);
  cluster.createTopic("t", 1);
  cluster.onProduce = () => sleep(20, "append" as const);
  await using client = new Client({ bootstrap: cluster.bootstrap });
  const producer = client.producer();
  const sent = producer.send("t", { value: "x" });
  await producer.close({ timeoutMs: Number.POSITIVE_INFINITY });
  expect(await sent).toMatchObject({ offset: 0 });
});

test("the SDK's timers support a delay of 40 days", async () => {
  const { timers } = systemRuntime({ connectTimeoutMs: 1 });
  const onTime = vi.fn<() => void>();
  const timer = timers.after(40 * dayMs, onTime);
  // Node fires a timer that overflows after 1 ms.
  await new Promise<void>((resolve) => timers.after(5, resolve));
  timer.cancel();
  expect(onTime).not.toHaveBeenCalled();
});

test("a send completes under fake timers", async () => {
  using cluster = await FakeCluster.start(1);
  cluster.createTopic("t", 1);
  vi.useFakeTimers();
  try {
    await using client = new Client({ bootstrap: cluster.bootstrap });
    const producer = client.producer({ lingerMs: 5 });
    expect(await producer.send("t", { value: "x" })).toMatchObject({ offset: 0 });
  } finally {
    vi.useRealTimers();
  }
});
