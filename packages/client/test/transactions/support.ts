import type { Method } from "@sordini/rpc";
import { vi } from "vitest";
import { ClusterClient } from "../../src/cluster-client.ts";
import { type ClientApi, type ConsumerOptions, string } from "../../src/index.ts";
import { systemRuntime } from "../../src/runtime/system-runtime.ts";
import type { Transport } from "../../src/runtime/transport.ts";

let topicCount = 0;

export type TextTopic = Awaited<ReturnType<typeof createTopic>>;

/** Creates a topic with a new name, whose keys and values are text. */
export async function createTopic(client: ClientApi, partitions = 1) {
  const name = `topic-${++topicCount}`;
  await client.admin().createTopics([{ name, partitions }]);
  return { name, key: string, value: string };
}

/** Creates a topic with the values "0", "1" and so on, under seven keys. */
export async function createInput(client: ClientApi, count: number, partitions = 1) {
  const topic = await createTopic(client, partitions);
  const values = Array.from({ length: count }, (_, index) => String(index));
  await using producer = client.producer({ batchBytes: 512 });
  await producer.sendMany(
    topic,
    values.map((value, index) => ({ key: `k${index % 7}`, value })),
  );
  return { topic, values };
}

/** Returns the values that a consumer can read now. */
export async function read(client: ClientApi, topic: TextTopic, options: ConsumerOptions = {}) {
  await using consumer = client.consumer({ from: "earliest", stopAtEnd: true, ...options });
  const values: (string | null)[] = [];
  for await (const { value } of consumer.subscribe(topic)) values.push(value);
  return values;
}

/** Like `read`, but first waits until no transaction is open in the topic. */
export async function readSettled(client: ClientApi, topic: TextTopic) {
  const ends = await client.admin().listOffsets([topic.name], "latest");
  const values: (string | null)[] = [];
  for (const { partition, offset: end } of ends) {
    await using consumer = client.consumer({ from: "earliest" });
    const topicPartition = { topic: topic.name, partition };
    const reading = (async () => {
      for await (const { value } of consumer.subscribe({ topic, partition })) values.push(value);
    })();
    await until(() => (consumer.position(topicPartition) ?? -1) >= (end ?? 0));
    await consumer.close();
    await reading;
  }
  return values;
}

/** Waits for a condition. Unlike `expect.poll`, it also works in concurrent tests. */
export async function until(condition: () => boolean): Promise<void> {
  await vi.waitUntil(condition, { timeout: 60_000, interval: 10 });
}

export function sorted(values: readonly (string | null)[]): (string | null)[] {
  return values.toSorted((a, b) => Number(a) - Number(b));
}

/** Replaces a unary call. `send` passes it on to the broker. */
export type Interceptor = (method: Method, send: () => Promise<unknown>) => Promise<unknown>;

/** Creates a client that passes unary calls to `intercept` and stream messages to `edit`. */
export function interceptedClient(
  bootstrap: string,
  intercept: Interceptor,
  edit: <Message>(method: Method, message: Message) => Message = (_, message) => message,
): ClientApi {
  const real = systemRuntime({ clientId: "test", connectTimeoutMs: 3_000 });
  const transport: Transport = {
    connect(address) {
      const connection = real.transport.connect(address);
      return {
        unary: (method, request, options) =>
          intercept(method, () => connection.unary(method, request, options)) as never,
        openStream: (method, handlers) =>
          connection.openStream(method, {
            ...handlers,
            onMessage: (message) => handlers.onMessage(edit(method, message)),
          }),
        close: () => connection.close(),
      };
    },
  };
  return new ClusterClient({ bootstrap }, { ...real, transport });
}
