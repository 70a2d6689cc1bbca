import { anonymousPrincipal, failure } from "@sordini/base";
import { createBrokerApi, type TopicState } from "@sordini/broker";
import { bytesOf, clientService } from "@sordini/rpc";
import { expect, test } from "vitest";
import { MetadataResponses } from "../../src/services/metadata-responses.ts";

type Request = Parameters<MetadataResponses["respond"]>[0];

const caller = {
  address: "a:1",
  listener: "PLAINTEXT",
  clientId: "",
  principal: anonymousPrincipal,
};

/** The metadata of a broker. It counts how often the partitions of a topic are read. */
class ScriptedMetadata {
  readonly states = new Map<string, TopicState>();
  described = 0;
  readonly #responses: MetadataResponses;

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
    const core = {
      view: metadata,
      quotas: { isEmpty: true },
      clock: realClock,
      timers: realTimers,
    };
    this.#responses = new MetadataResponses(createBrokerApi(core as never, {}));
  }

  set(name: string, partitions: number): void {
    this.states.set(name, { name, topicId: `${name}-id`, partitions: { size: partitions } });
  }

  async request(request: Partial<Request>) {
    const message = { topics: [], allTopics: false, autoCreate: false, ...request };
    const encoded = await this.#responses.respond(message, { caller, timeoutMs: 30_000 });
    const bytes = bytesOf(clientService.getMetadata.responseSerialize(encoded));
    return clientService.getMetadata.responseDeserialize(bytes);
  }

  #describe({ partitions: { size } }: TopicState) {
    this.described += 1;
    const [replicas, isr] = [[1, 2], [1]];
    const leader = { leader: 1, leaderEpoch: 0 };
    return Array.from({ length: size }, (_, partition) => ({
      partition,
      ...leader,
      replicas,
      isr,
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

test("returns the requested topics in order, with their partitions", async () => {
  const metadata = new ScriptedMetadata({ a: 2, b: 1 });
  const { topics, controllerId } = await metadata.request({ topics: ["b", "none", "a"] });
  expect(controllerId).toBe(1);
  expect(topics).toMatchObject([
    { name: "b", topicId: "b-id", partitions: [{ leaderId: 1, replicas: [1, 2], isr: [1] }] },
    { name: "none", errorCode: 3, errorMessage: 'there is no "none"' },
    { name: "a", partitions: [{ partition: 0 }, { partition: 1 }] },
  ]);
});

test("encodes a topic once, and again only after it has changed", async () => {
  const metadata = new ScriptedMetadata({ a: 2, b: 2 });
  for (let i = 0; i < 3; i++) await metadata.request({ allTopics: true });
  await metadata.request({ topics: ["a", "b"] });
  expect(metadata.described).toBe(2);
  metadata.set("b", 3);
  const { topics } = await metadata.request({ allTopics: true });
  expect([topics[1]?.partitions.length, metadata.described]).toEqual([3, 3]);
});

test("concurrent requests for all topics share one encoding", async () => {
  const metadata = new ScriptedMetadata({ a: 3000, b: 10 });
  const responses = await Promise.all(
    Array.from({ length: 50 }, () => metadata.request({ allTopics: true })),
  );
  expect(responses.every(({ topics }) => topics[0]?.partitions.length === 3000)).toBe(true);
  expect(metadata.described).toBe(2);
});

test("refuses a repeated topic, and reports an empty name as invalid", async () => {
  const metadata = new ScriptedMetadata({ a: 1 });
  await expect(metadata.request({ topics: ["a", "a"] })).rejects.toThrow("a twice");
  const { topics } = await metadata.request({ topics: [""] });
  expect(topics).toMatchObject([{ name: "", errorCode: 17 }]);
});

test("encodes a large response over several event-loop ticks", async () => {
  const metadata = new ScriptedMetadata({ large: 100_000 });
  let ticks = 0;
  const timer = setInterval(() => (ticks += 1), 1);
  const { topics } = await metadata.request({ topics: ["large"] });
  clearInterval(timer);
  expect(topics[0]?.partitions.length).toBe(100_000);
  expect(ticks).toBeGreaterThan(3);
});

test("serves concurrent requests that mix cached and new topics", async () => {
  const metadata = new ScriptedMetadata({ known: 1, large: 3000 });
  await metadata.request({ topics: ["known"] });
  const request = { topics: ["known", "large"] };
  const responses = await Promise.all(Array.from({ length: 10 }, () => metadata.request(request)));
  expect(responses.every(({ topics }) => topics[1]?.partitions.length === 3000)).toBe(true);
});
