import { errorCode } from "@sordini/base";
import type { DirectoryDescription } from "@sordini/broker";
import { apis, type RequestOf } from "@sordini/wire";
import { type Context, handler } from "./handler.ts";

type Asked = RequestOf<typeof apis.describeLogDirs>["topics"];

/**
 * DescribeLogDirs v1-5: which logs lie where on this broker's disks, and how large they are.
 *
 * Version 4 adds the size of each disk. The lag of a replica is always 0.
 */
export const describeLogDirs = handler({
  api: apis.describeLogDirs,
  versions: [1, 5],
  async handle({ topics }, { broker, caller }) {
    const directories = await broker.describeDirectories(caller);
    const results = directories.map((directory) => ({
      errorCode: directory.isOnline ? 0 : errorCode("KAFKA_STORAGE_ERROR"),
      logDir: directory.path,
      topics: topicsIn(directory, topics, broker),
      totalBytes: directory.space?.totalBytes ?? -1,
      usableBytes: directory.space?.usableBytes ?? -1,
    }));
    return { errorCode: 0, results };
  },
});

function topicsIn({ logs }: DirectoryDescription, asked: Asked, { metadata }: Context["broker"]) {
  const wanted =
    asked && new Map(asked.map(({ topic, partitions }) => [topic, new Set(partitions)]));
  return [...Map.groupBy(logs, ({ topicId }) => topicId)].flatMap(([topicId, ofTopic]) => {
    const name = metadata.topicName(topicId);
    if (name === undefined) return []; // It was deleted, and its log goes soon.
    const partitions = ofTopic
      .filter(({ partition }) => wanted === null || wanted.get(name)?.has(partition))
      .map(({ partition: partitionIndex, sizeBytes: partitionSize }) => {
        return { partitionIndex, partitionSize, offsetLag: 0, isFutureKey: false };
      });
    return partitions.length === 0 ? [] : [{ name, partitions }];
  });
}
