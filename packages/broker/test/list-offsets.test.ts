import { createHook } from "node:async_hooks";
import { describe, expect, test } from "vitest";
import type { ListedOffset, PartitionFailure } from "../src/api.ts";
import {
  clientFraction,
  slowRequestsRunningMax,
  timeLookupRequestsMax,
  timeLookupsPerStepMax,
} from "../src/limits.ts";
import { callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";

type Listed = readonly (ListedOffset | PartitionFailure)[];

/** Starts a broker whose timestamp lookups block until the test releases them. */
async function slowLookups() {
  const cluster = await TestCluster.start([1]);
  const flights = await cluster.topic("flights");
  await cluster.at(1).produce(flights, ["a"]);
  cluster.inspector.isLarge = () => true;
  const responses: { readonly caller: string; readonly listed: Listed }[] = [];
  const send = (caller: string, { lookups = 1, timeoutMs = 60_000 } = {}): void => {
    const partitions = Array.from({ length: lookups }, () => {
      return { ...flights, timestampMs: -3, leaderEpoch: -1 };
    });
    void cluster
      .at(1)
      .listOffsets(partitions, callFrom(caller, timeoutMs))
      .then((listed) => responses.push({ caller, listed }));
  };
  /** Releases the blocked lookups until none remain. */
  const finish = async (): Promise<void> => {
    for (await cluster.time.settle(); cluster.inspector.heldCount > 0;) {
      cluster.inspector.release();
      await cluster.time.settle();
    }
  };
  return { cluster, responses, send, finish };
}

test.each([
  { timestampMs: -1, offset: 1 },
  { timestampMs: -2, offset: 0 },
])("timestamp $timestampMs needs no timer, and no promise for each partition", async (wanted) => {
  const cluster = await TestCluster.start([1]);
  const flights = await cluster.topic("flights");
  await cluster.at(1).produce(flights, ["a"]);
  const partition = { ...flights, timestampMs: wanted.timestampMs, leaderEpoch: -1 };
  const partitions = Array.from({ length: 1_000 }, () => partition);
  let promises = 0;
  const hook = createHook({ init: (_, type) => void (promises += type === "PROMISE" ? 1 : 0) });
  hook.enable();
  const listed = cluster.at(1).listOffsets(partitions, callFrom("exporter", 60_000));
  await cluster.time.settle();
  hook.disable();
  expect(await listed).toMatchObject(partitions.map(() => ({ offset: wanted.offset })));
  expect(promises).toBeLessThan(200);
});

describe("timestamp lookups", () => {
  test("of one caller do not block other callers", async () => {
    const { cluster, responses, send } = await slowLookups();
    for (let i = 0; i < timeLookupRequestsMax; i++) send("greedy");
    send("modest");
    await cluster.time.settle();
    expect(responses.filter(({ caller }) => caller === "modest")).toEqual([]);
    expect(cluster.inspector.heldCount).toBe(2);
    cluster.inspector.release(1);
    await cluster.time.settle();
    expect(responses.at(-1)).toMatchObject({ caller: "modest", listed: [{ offset: 0 }] });
  });

  test("are throttled when too many are queued", async () => {
    const { responses, send, finish } = await slowLookups();
    for (let i = 0; i < timeLookupRequestsMax * clientFraction + 2; i++) send("greedy");
    await finish();
    const refused = responses.filter(({ listed }) => "error" in listed[0]!);
    expect(refused).toHaveLength(2);
    expect(refused[0]?.listed).toMatchObject([{ error: "THROTTLING_QUOTA_EXCEEDED" }]);
    expect(responses).toHaveLength(timeLookupRequestsMax * clientFraction + 2);
  });

  test("of large requests yield their slots to other requests", async () => {
    const { responses, send, finish } = await slowLookups();
    for (let i = 0; i < slowRequestsRunningMax; i++) {
      send(`greedy ${i}`, { lookups: 10 * timeLookupsPerStepMax });
    }
    send("modest");
    await finish();
    expect(responses.map(({ caller }) => caller)[0]).toBe("modest");
    expect(responses).toHaveLength(slowRequestsRunningMax + 1);
    expect(responses.at(-1)?.listed).toHaveLength(10 * timeLookupsPerStepMax);
  });

  test("are skipped if their request has timed out", async () => {
    const { cluster, responses, send, finish } = await slowLookups();
    send("patient");
    send("patient", { timeoutMs: 1_000 });
    await cluster.time.advance(2_000);
    expect(cluster.inspector.heldCount).toBe(1);
    await finish();
    expect(responses.map(({ listed }) => listed[0])).toMatchObject([
      { offset: 0 },
      { error: "REQUEST_TIMED_OUT" },
    ]);
  });

  test("run a few at a time, round robin between callers, and all complete", async () => {
    const { cluster, responses, send, finish } = await slowLookups();
    const callers = ["a", "b", "c", "d", "e", "f"];
    for (const caller of callers) for (let i = 0; i < 3; i++) send(caller);
    await cluster.time.settle();
    expect(cluster.inspector.heldCount).toBe(slowRequestsRunningMax);
    await finish();
    const first = responses.slice(0, 10).map(({ caller }) => caller);
    expect([...new Set(first)]).toEqual(callers);
    expect(responses).toHaveLength(18);
  });
});
