import { errorCode } from "@sordini/base";
import type { DirectoryDescription } from "@sordini/broker";
import { apis, type RequestOf } from "@sordini/wire";
import { type Context, handler } from "./handler.ts";

type Asked = RequestOf<typeof apis.describeLogDirs>["topics"];

/**
 * DescribeLogDirs v1-5: which logs lie where on this broker's disks, and how large they are.
 *
 * Not done: the size of the disks (v4+), which the operating system tells better; the lag of a
 * replica, which is told by the leader's high watermark.
 */
export const describeLogDirs = handler({
  api: apis.describeLogDirs,
  versions: [1, 5],
  handle: ({ topics }, { broker, caller }) => ({
    errorCode: 0,
    results: broker.describeDirectories(caller).map((directory) => ({
      errorCode: directory.isOnline ? 0 : errorCode("KAFKA_STORAGE_ERROR"),
      logDir: directory.path,
      topics: topicsIn(directory, topics, broker),
    })),
  }),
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
