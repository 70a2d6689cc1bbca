import { errorCode, isFailure } from "@sordini/base";
import type { DirectoryDescription } from "@sordini/broker";
import { apis, type RequestOf } from "@sordini/wire";
import { type Context, handler } from "./handler.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { requireMetadata } from "../translate/brokers.ts";

type Topics = RequestOf<typeof apis.describeLogDirs>["topics"];

/**
 * DescribeLogDirs v1-5 lists the logs in each log directory of this broker, with their sizes.
 * Version 4 adds the size of each disk. The lag of a replica is always 0.
 */
export const describeLogDirs = handler({
  api: apis.describeLogDirs,
  versions: [1, 5],
  operations: ["describeLogDirs"],
  async handle({ topics }, context) {
    requireMetadata(context);
    const { broker } = context;
    const directories = await broker.describeLogDirs(null, context);
    if (isFailure<readonly DirectoryDescription[]>(directories)) {
      return { ...outcomeOf(directories), results: [] };
    }
    const results = directories.map((directory) => ({
      errorCode: directory.isOnline ? 0 : errorCode("KAFKA_STORAGE_ERROR"),
      logDir: directory.path,
      topics: topicsIn(directory, topics, broker),
      totalBytes: sizeOrUnknown(directory.space?.totalBytes),
      usableBytes: sizeOrUnknown(directory.space?.usableBytes),
    }));
    return { errorCode: 0, results };
  },
});

/** Elastic file systems report sizes of exabytes, which cannot be encoded. */
function sizeOrUnknown(bytes = -1): number {
  return Number.isSafeInteger(bytes) ? bytes : -1;
}

function topicsIn({ logs }: DirectoryDescription, topics: Topics, { metadata }: Context["broker"]) {
  const wanted =
    topics && new Map(topics.map(({ topic, partitions }) => [topic, new Set(partitions)]));
  return [...Map.groupBy(logs, ({ topicId }) => topicId)].flatMap(([topicId, ofTopic]) => {
    const name = metadata.topicName(topicId);
    if (name === undefined) return []; // The topic was deleted, but its log still exists.
    const partitions = ofTopic
      .filter(({ partition }) => wanted === null || wanted.get(name)?.has(partition))
      .map(({ partition: partitionIndex, sizeBytes: partitionSize }) => {
        return { partitionIndex, partitionSize, offsetLag: 0, isFutureKey: false };
      });
    return partitions.length === 0 ? [] : [{ name, partitions }];
  });
}
