import { ConnectionError, type Serde, SordiniError, string } from "@sordini/client";
import { expect, test } from "vitest";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { single, start, tomorrow } from "./scheduler-cluster.ts";

const soon = { delayMs: 1 };
const fulfilled = { status: "fulfilled" };

/** Returns a topic whose serde needs a registry, which fails for as long as it has an error. */
function withRegistry(error: SordiniError = new ConnectionError("The registry is down")) {
  const registry = { error: error as SordiniError | null, callCount: 0 };
  const value: Serde<string> = {
    ...string,
    preparation: {
      async prepareFramer() {
        registry.callCount++;
        if (registry.error !== null) throw registry.error;
        return (bytes) => bytes;
      },
      schemaIdOf: () => null,
      prepareDecoder: () => Promise.reject(new Error("No value has a schema id")),
    },
  };
  return { registry, topic: { name: "jobs", value } };
}

test("delayed calls wait through an outage for deliveryTimeoutMs, as a send does", async () => {
  const { small, process, queue, run, values, coordinator } = await start(single);
  await run(queue.add({ value: "cancelled" }, { id: "a", ...tomorrow }));
  const node = coordinator();
  node.kill();
  const neverConnected = createSdk(small.cluster, process, { worksWithKafka: true }).queue("jobs");
  const calls = Promise.allSettled([
    queue.cancel("a"),
    neverConnected.add({ value: "first" }, { delayMs: 1 }),
    process.sleep(1_000).then(() => queue.add({ value: "queued" }, { delayMs: 1 })),
  ]);
  await small.pass(100_000);
  node.start();
  const added = { status: "fulfilled", value: { isDuplicate: false } };
  expect(await run(calls)).toMatchObject([{ value: true }, added, added]);
  await small.pass(1_000);
  expect((await values()).map(String).toSorted()).toEqual(["first", "queued"]);
});

test("a delayed job that is aborted between two attempts is not sent again", async () => {
  const { small, queue, run, values, coordinator } = await start(single);
  await run(queue.cancel("first"));
  const node = coordinator();
  node.kill();
  const aborting = new AbortController();
  const added = queue.add({ value: "aborted" }, { delayMs: 1, signal: aborting.signal });
  const outcome = Promise.allSettled([added]);
  await small.pass(10_000);
  node.start();
  await small.until(() => node.broker?.isFenced === false);
  aborting.abort();
  expect(await run(outcome)).toMatchObject([{ status: "rejected" }]);
  await small.pass(10_000);
  expect(await values()).toEqual([]);
});

test("a delayed job is not retried after its caller has aborted", async () => {
  const { small, process, queue, run, values, coordinator } = await start(single);
  await run(queue.cancel("first"));
  const node = coordinator();
  node.kill();
  const aborting = new AbortController();
  void process.sleep(1_000).then(() => aborting.abort());
  const added = queue.add({ value: "aborted" }, { delayMs: 1, signal: aborting.signal });
  expect(await run(Promise.allSettled([added]))).toMatchObject([{ status: "rejected" }]);
  await small.pass(40_000);
  node.start();
  await run(queue.add({ value: "later" }, { delayMs: 1 }));
  await small.pass(1_000);
  expect(await values()).toEqual(["later"]);
});

test("a delayed call that times out names the last error", async () => {
  const { small, sdk, run, coordinator } = await start(single);
  const queue = sdk.queue("jobs", { producer: { deliveryTimeoutMs: 45_000 } });
  await run(queue.cancel("a"));
  coordinator().kill();
  const calls = Promise.allSettled([queue.cancel("a"), queue.cancel("b")]);
  await small.pass(45_100);
  const reason = { name: "TimeoutError", message: expect.stringMatching(/within 45000 ms: \w/) };
  expect(await run(calls)).toMatchObject([{ reason }, { reason }]);
});

test("each delayed job waits for the registry for its own deliveryTimeoutMs", async () => {
  const { small, process, sdk, run, values } = await start(single);
  const { registry, topic } = withRegistry();
  const queue = sdk.queue(topic);
  const add = (value: string, afterMs: number) =>
    process.sleep(afterMs).then(() => queue.add({ value }, soon));
  const calls = Promise.allSettled([add("expired", 0), add("a", 30_000), add("b", 110_000)]);
  await small.pass(130_000);
  registry.error = null;
  const reason = { name: "TimeoutError", message: expect.stringContaining("registry is down") };
  expect(await run(calls)).toMatchObject([{ reason }, fulfilled, fulfilled]);
  await small.pass(1_000);
  expect(await values()).toEqual(["a", "b"]);
});

test("each forwarded job waits for its topic for its own deliveryTimeoutMs", async () => {
  const { small, process, sdk, run, values, coordinator } = await start(single);
  await run(sdk.producer().send("jobs", { value: "source" }));
  const consumer = sdk.consumer({ from: "earliest", stopAtEnd: true });
  const [record] = await run(
    Array.fromAsync(consumer.subscribe([{ name: "jobs", value: string }])),
  );
  await run(sdk.queue("jobs").cancel("first"));
  const node = coordinator();
  node.kill();
  const queue = createSdk(small.cluster, process).queue("jobs");
  const add = (value: string, afterMs: number) =>
    process.sleep(afterMs).then(() => queue.add({ ...record, value }, soon));
  const calls = Promise.allSettled([add("expired", 0), add("a", 30_000), add("b", 110_000)]);
  await small.pass(130_000);
  node.start();
  const reason = { message: expect.stringContaining("node-") };
  expect(await run(calls)).toMatchObject([{ reason }, fulfilled, fulfilled]);
  await small.pass(1_000);
  expect(await values()).toEqual(["source", "a", "b"]);
});

test("a cancellation does not wait for the registry behind an aborted job", async () => {
  const { small, process, sdk, queue: plain, run } = await start(single);
  await run(plain.add({ value: "old" }, { id: "a", ...tomorrow }));
  const queue = sdk.queue(withRegistry().topic);
  const aborting = new AbortController();
  const added = queue.add({ value: "new" }, { id: "a", ...tomorrow, signal: aborting.signal });
  void process.sleep(1_000).then(() => aborting.abort());
  const calls = Promise.allSettled([added, queue.cancel("a")]);
  const endMs = small.world.nowMs + 2_000;
  expect(await run(calls)).toMatchObject([{ reason: { name: "AbortError" } }, { value: true }]);
  expect(small.world.nowMs).toBeLessThan(endMs);
});

test("one refusal of a schema fails the waiting jobs, but not a cancellation", async () => {
  const { sdk, queue: plain, run } = await start(single);
  await run(plain.add({ value: "old" }, { id: "a", ...tomorrow }));
  const reason = new SordiniError("INCOMPATIBLE_SCHEMA", "The schema is incompatible");
  const { registry, topic } = withRegistry(reason);
  const queue = sdk.queue(topic);
  const add = () => queue.add({ value: "new" }, tomorrow);
  const results = await run(Promise.allSettled([add(), queue.cancel("a"), add()]));
  expect(results).toMatchObject([{ reason }, { value: true }, { reason }]);
  expect(registry.callCount).toBe(1);
  registry.error = null;
  await run(add());
});

test("calls that wait for the registry keep their order", async () => {
  const { small, sdk, run, values } = await start(single);
  const { registry, topic } = withRegistry();
  const queue = sdk.queue(topic);
  const add = (id: string) => queue.add({ value: id }, { id, delayMs: 1_000 });
  const calls = Promise.all([queue.cancel("a"), add("a"), add("b"), queue.cancel("b"), add("c")]);
  await small.pass(5_000);
  registry.error = null;
  expect(await run(calls)).toMatchObject([false, {}, {}, true, {}]);
  await small.pass(2_000);
  expect(await values()).toEqual(["a", "c"]);
});

test("closing one queue of a topic fails only its own calls", async () => {
  const { small, process, sdk, queue, run, values, coordinator } = await start(single);
  await run(queue.cancel("first"));
  const node = coordinator();
  node.kill();
  const closing = sdk.queue("jobs");
  const calls = Promise.allSettled([
    closing.add({ value: "sent" }, soon),
    process.sleep(100).then(() => queue.add({ value: "open" }, soon)),
    process.sleep(100).then(() => closing.add({ value: "unsent" }, soon)),
  ]);
  await small.pass(1_000);
  await run(closing.close({ timeoutMs: 0 }));
  await small.pass(60_000);
  node.start();
  const closed = { reason: { code: "CLIENT_CLOSED" } };
  expect(await run(calls)).toMatchObject([closed, fulfilled, closed]);
  await small.pass(1_000);
  expect(await values()).toEqual(["open"]);
});

test.each(["resumes", "is killed"])(
  "an aborted job does not overtake its cancellation if the frozen coordinator %s",
  async (ending) => {
    for (const frozenMs of [500, 3_000, 20_000]) {
      const { small, process, queue, run, coordinator } = await start({});
      await run(queue.cancel("first"));
      const node = coordinator();
      const machine = node.process as typeof process;
      machine.pause();
      const aborting = new AbortController();
      const added = queue.add({ value: "v" }, { id: "a", ...tomorrow, signal: aborting.signal });
      void process.sleep(100).then(() => aborting.abort());
      const calls = Promise.allSettled([added, added.catch(() => queue.cancel("a"))]);
      await small.pass(frozenMs);
      if (ending === "resumes") machine.resume();
      else node.kill();
      expect(await run(calls)).toMatchObject([{ status: "rejected" }, fulfilled]);
      await small.pass(5_000);
      expect(await run(queue.cancel("a"))).toBe(false);
    }
  },
);
