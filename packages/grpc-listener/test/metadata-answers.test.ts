import { failure } from "@sordini/base";
import { type BrokerApi, createLargeRequestLimits, type TopicState } from "@sordini/broker";
import { bytesOf, clientService } from "@sordini/rpc";
import { expect, test } from "vitest";
import { MetadataAnswers } from "../src/services/metadata-answers.ts";

type Request = Parameters<MetadataAnswers["answer"]>[0];

/** A broker's metadata of some topics, which counts how often partitions are described. */
class ScriptedMetadata {
  readonly states = new Map<string, TopicState>();
  version: object = {};
  described = 0;
  readonly #answers: MetadataAnswers;

  constructor(topics: Readonly<Record<string, number>>) {
    for (const [name, partitions] of Object.entries(topics)) this.set(name, partitions);
    const metadata = {
      clusterId: "C".repeat(22),
      controllerId: 1,
      metadataOffset: 7,
      brokers: () => [{ nodeId: 1, rack: null, fenced: false, endpoints: [] }],
      topics: () => [...this.states.values()],
      topicState: (name: string) =>
        this.states.get(name) ?? failure("UNKNOWN_TOPIC_OR_PARTITION", `there is no "${name}"`),
      partitionsOf: (topic: TopicState) => this.#describe(topic),
    };
    const view = Object.defineProperty(metadata, "version", { get: () => this.version });
    const wide = createLargeRequestLimits({ clock: realClock, timers: realTimers });
    const broker = { metadata: view, wide } as unknown as BrokerApi;
    this.#answers = new MetadataAnswers(broker, "PLAINTEXT");
  }

  set(name: string, partitions: number): void {
    this.states.set(name, { name, topicId: `${name}-id`, partitions: { size: partitions } });
    this.version = {};
  }

  async ask(request: Partial<Request>, caller = "test") {
    const message = { topics: [], allTopics: false, ...request };
    const encoded = await this.#answers.answer(message, caller);
    const bytes = bytesOf(clientService.getMetadata.responseSerialize(encoded));
    return clientService.getMetadata.responseDeserialize(bytes);
  }

  #describe({ partitions: { size } }: TopicState) {
    this.described += 1;
    const [replicas, isr] = [[1, 2], [1]];
    const leader = { leader: 1, leaderEpoch: 0 };
    return Array.from({ length: size }, (_, partition) => ({
      ...{ partition, ...leader, replicas, isr },
    }));
  }
}

const realClock = { monotonicMs: () => performance.now(), wallMs: () => Date.now() };
const realTimers = {
  after: (delayMs: number, callback: () => void) => {
    const timer = setTimeout(callback, delayMs);
    return { cancel: () => clearTimeout(timer) };
  },
  soon: (callback: () => void) => void setImmediate(callback),
};

test("each topic that is asked for, with its partitions, in order", async () => {
  const metadata = new ScriptedMetadata({ a: 2, b: 1 });
  const { topics, controllerId } = await metadata.ask({ topics: ["b", "none", "a"] });
  expect(controllerId).toBe(1);
  expect(topics).toMatchObject([
    { name: "b", topicId: "b-id", partitions: [{ leaderId: 1, replicas: [1, 2], isr: [1] }] },
    { name: "none", errorCode: 3, errorMessage: 'there is no "none"' },
    { name: "a", partitions: [{ partition: 0 }, { partition: 1 }] },
  ]);
});

test("a topic is encoded once for all who ask, and again when it has changed", async () => {
  const metadata = new ScriptedMetadata({ a: 2, b: 2 });
  for (let i = 0; i < 3; i++) await metadata.ask({ allTopics: true });
  await metadata.ask({ topics: ["a", "b"] });
  expect(metadata.described).toBe(2);
  metadata.set("b", 3);
  const { topics } = await metadata.ask({ allTopics: true });
  expect([topics[1]?.partitions.length, metadata.described]).toEqual([3, 3]);
});

test("many who ask for everything at once are given the same", async () => {
  const metadata = new ScriptedMetadata({ a: 3000, b: 10 });
  const answers = await Promise.all(
    Array.from({ length: 50 }, () => metadata.ask({ allTopics: true })),
  );
  expect(answers.every(({ topics }) => topics[0]?.partitions.length === 3000)).toBe(true);
  expect(metadata.described).toBe(2);
});

test("a topic named twice is refused, an empty name has no topic", async () => {
  const metadata = new ScriptedMetadata({ a: 1 });
  await expect(metadata.ask({ topics: ["a", "a"] })).rejects.toThrow("a twice");
  const { topics } = await metadata.ask({ topics: [""] });
  expect(topics).toMatchObject([{ name: "", errorCode: 17 }]);
});

test("a large answer is made in turns", async () => {
  const metadata = new ScriptedMetadata({ wide: 100_000 });
  let turns = 0;
  const timer = setInterval(() => (turns += 1), 1);
  const { topics } = await metadata.ask({ topics: ["wide"] });
  clearInterval(timer);
  expect(topics[0]?.partitions.length).toBe(100_000);
  expect(turns).toBeGreaterThan(3);
});

test("known topics and new ones in one request, several at a time", async () => {
  const metadata = new ScriptedMetadata({ known: 1, wide: 3000 });
  await metadata.ask({ topics: ["known"] });
  const request = { topics: ["known", "wide"] };
  const answers = await Promise.all(Array.from({ length: 10 }, () => metadata.ask(request)));
  expect(answers.every(({ topics }) => topics[1]?.partitions.length === 3000)).toBe(true);
});
