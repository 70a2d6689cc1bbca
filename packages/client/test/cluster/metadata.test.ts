import { errorCode } from "@sordini/base";
import { expect, test, vi } from "vitest";
import type { Brokers } from "../../src/cluster/brokers.ts";
import { Metadata } from "../../src/cluster/metadata.ts";
import { systemRuntime } from "../../src/runtime/system-runtime.ts";

/** Brokers whose answers wait for the test; every topic that is asked for has one led partition. */
class HeldBrokers {
  readonly asked: (readonly string[])[] = [];
  readonly #answers: (() => void)[] = [];

  call(_method: unknown, { topics }: { readonly topics: readonly string[] }): Promise<unknown> {
    this.asked.push(topics);
    const partitions = [{ partition: 0, leaderId: 0, leaderEpoch: 0 }];
    const described = topics.map((name) => {
      return { name, topicId: `id-of-${name}`, partitions, errorCode: 0, errorMessage: "" };
    });
    const answer = { brokers: [], topics: described, metadataOffset: 1 };
    return new Promise((resolve) => this.#answers.push(() => resolve(answer)));
  }

  answerNext(): void {
    this.#answers.shift()?.();
  }

  learn(): void {}
}

// Whoever creates topics one after the other would else ask, pause and ask again, each time beside
// the question of somebody else, which does not name his topic.
test("who asks about a topic beside another question hears of it from the next one", async () => {
  const brokers = new HeldBrokers();
  const metadata = new Metadata({
    brokers: brokers as unknown as Brokers,
    runtime: systemRuntime({ clientId: "test", connectTimeoutMs: 1_000 }),
    maxAgeMs: 1_000,
  });
  const first = metadata.haveLeaders(["first"]);
  await expect.poll(() => brokers.asked.length).toBe(1);
  const others = ["second", "third"].map((name) => metadata.haveLeaders([name]));
  brokers.answerNext();
  expect(await first).toBe(true);
  await expect.poll(() => brokers.asked.length).toBe(2);
  brokers.answerNext();
  expect(await Promise.all(others)).toEqual([true, true]);
  expect(brokers.asked).toEqual([["first"], ["second", "third"]]);
});

// Who creates a topic and then uses it has it in the cache already: its new leaders must be heard
// of all the same.
test("a topic that was known in passing is asked for again once somebody uses it", async () => {
  const brokers = new HeldBrokers();
  const metadata = new Metadata({
    brokers: brokers as unknown as Brokers,
    runtime: systemRuntime({ clientId: "test", connectTimeoutMs: 1_000 }),
    maxAgeMs: 1_000,
  });
  const created = metadata.haveLeaders(["t"]);
  await expect.poll(() => brokers.asked.length).toBe(1);
  brokers.answerNext();
  await created;
  await metadata.lookUp("t", { topicTimeoutMs: 1_000, timeoutMs: 1_000 });
  metadata.refreshSoon();
  expect(brokers.asked).toEqual([["t"], ["t"]]);
});

/** What is known of topic "t" after these answers; one without a topic id denies it. */
async function knownAfter(
  answers: readonly { metadataOffset: number; topicId?: string; leaderEpoch?: number }[],
) {
  const responses = answers.map(({ metadataOffset, topicId = "", leaderEpoch = 0 }) => {
    const partitions = [{ partition: 0, leaderId: leaderEpoch, leaderEpoch }];
    const code = topicId === "" ? errorCode("UNKNOWN_TOPIC_OR_PARTITION") : 0;
    const topic = { name: "t", topicId, partitions, errorCode: code, errorMessage: "" };
    return { brokers: [], topics: [topic], metadataOffset };
  });
  const brokers = { call: () => Promise.resolve(responses.shift()), learn: () => {} };
  const runtime = systemRuntime({ clientId: "test", connectTimeoutMs: 1_000 });
  const metadata = new Metadata({
    brokers: brokers as unknown as Brokers,
    runtime: { ...runtime, clock: { monotonicMs: () => 0, wallMs: () => 0 } },
    maxAgeMs: 1_000,
  });
  await metadata.lookUp("t", { topicTimeoutMs: 10_000, timeoutMs: 10_000 });
  while (responses.length > 0) await metadata.refresh();
  return metadata.topic("t");
}

// A deposed leader says that offsets are out of range which its successor has served.
test("a lagging broker brings back no deposed leader of a topic that was denied", async () => {
  const topic = await knownAfter([
    { metadataOffset: 20, topicId: "first", leaderEpoch: 2 },
    { metadataOffset: 30 },
    { metadataOffset: 10, topicId: "first", leaderEpoch: 0 },
  ]);
  expect(topic?.partitions).toMatchObject([{ leaderId: 2, leaderEpoch: 2 }]);
});

test("after a denial a later topic of the name is believed, and no earlier one", async () => {
  const denied = [{ metadataOffset: 20, topicId: "second" }, { metadataOffset: 30 }];
  expect(await knownAfter([...denied, { metadataOffset: 10, topicId: "first" }])).toBeUndefined();
  const later = await knownAfter([...denied, { metadataOffset: 40, topicId: "third" }]);
  expect(later?.topicId).toBe("third");
});

test.each([
  { count: 3, afterMs: 0, isAsked: true },
  { count: 10_000, afterMs: 100, isAsked: false },
  { count: 10_000, afterMs: 250, isAsked: true },
])("$count partitions are asked for again after $afterMs ms: $isAsked", async (row) => {
  const partitions = Array.from({ length: row.count }, (_, partition) => ({ partition }));
  const topics = [{ name: "t", topicId: "id", partitions, errorCode: 0 }];
  const call = vi.fn(async () => ({ brokers: [], topics, metadataOffset: 1 }));
  const runtime = systemRuntime({ clientId: "test", connectTimeoutMs: 1_000 });
  let nowMs = 0;
  const metadata = new Metadata({
    brokers: { call, learn: () => {} } as unknown as Brokers,
    runtime: { ...runtime, clock: { monotonicMs: () => nowMs, wallMs: () => 0 } },
    maxAgeMs: 1_000,
  });
  await metadata.lookUp("t", { topicTimeoutMs: 10_000, timeoutMs: 10_000 });
  nowMs += row.afterMs;
  metadata.refreshSoon();
  expect(call).toHaveBeenCalledTimes(row.isAsked ? 2 : 1);
});
