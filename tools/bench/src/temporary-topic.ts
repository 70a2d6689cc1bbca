import { randomUUID } from "node:crypto";
import { errorName } from "@sordini/base";
import { apis } from "@sordini/wire";
import { type ExactConnectionOptions as Address, ExactConnection } from "@sordini/client/internal";

export interface TemporaryTopicOptions {
  readonly address: Address;
  /** Default: 3. */
  readonly partitions?: number;
  readonly replicationFactor: number;
  readonly topicConfig?: Readonly<Record<string, string>>;
}

/** Creates a topic on Kafka or Sordini. Disposing of it deletes it. */
export async function createTemporaryTopic(options: TemporaryTopicOptions) {
  const { address, partitions = 3, replicationFactor, topicConfig = {} } = options;
  const name = `perf-${randomUUID()}`;
  const timeoutMs = 60_000;
  const configs = Object.entries(topicConfig).map(([key, value]) => ({ name: key, value }));
  const topics = [{ name, numPartitions: partitions, replicationFactor, assignments: [], configs }];
  using connection = new ExactConnection(address);
  const created = await connection.request(apis.createTopics, 7, { topics, timeoutMs });
  throwOnError(name, created.topics);
  const remove = async (): Promise<void> => {
    using cleanupConnection = new ExactConnection(address);
    const deleted = await cleanupConnection.request(apis.deleteTopics, 5, {
      topicNames: [name],
      timeoutMs,
    });
    throwOnError(name, deleted.responses);
  };
  return { name, topicId: created.topics[0]?.topicId as string, [Symbol.asyncDispose]: remove };
}

function throwOnError(topic: string, responses: readonly { readonly errorCode: number }[]): void {
  const failed = responses.find(({ errorCode }) => errorCode !== 0);
  if (failed === undefined) return;
  throw new Error(`The request for topic ${topic} failed: ${errorName(failed.errorCode)}`);
}
