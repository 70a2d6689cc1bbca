import type { NodeId, TopicId } from "@sordini/base";
import type { ReadMetadata } from "@sordini/controller";
import { partitionOf } from "@sordini/metadata";
import { NodeFiles } from "@sordini/node-ports/files";
import { type LogId, parseLogDirectoryName } from "@sordini/storage";

/** A broker whose log directory was given to the recovery. */
export interface FoundBroker {
  readonly nodeId: NodeId;
  readonly directory: string;
}

/** A partition log in a broker's log directory. */
export interface FoundLog extends FoundBroker {
  readonly topicId: TopicId;
  readonly partition: number;
}

/**
 * A topic that has partitions on disk that are not in the metadata. They were either lost with the
 * metadata, or their topic was deleted while one of its brokers was down.
 */
export interface LostTopic<Log extends LogId = FoundLog> {
  readonly topicId: TopicId;
  readonly name: string;
  /** The first lost partition. It is 0 unless the metadata has the topic with fewer partitions. */
  readonly firstPartition: number;
  /** The number of partitions, including those in the metadata. */
  readonly partitionCount: number;
  readonly logs: readonly Log[];
}

/** Lists the partition logs in a broker's log directory. */
export async function findLogs({ nodeId, directory }: FoundBroker): Promise<FoundLog[]> {
  return (await new NodeFiles().list(directory)).flatMap(({ name, isDirectory }) => {
    const id = isDirectory ? parseLogDirectoryName(name) : undefined;
    return id === undefined ? [] : [{ nodeId, directory, ...id }];
  });
}

/**
 * Groups the logs that are not in the metadata by topic. The logs do not store topic names, so an
 * unknown name comes from `names` or is generated.
 */
export function lostTopicsOf<Log extends LogId>(
  logs: readonly Log[],
  { image }: ReadMetadata,
  names: ReadonlyMap<TopicId, string>,
): LostTopic<Log>[] {
  const lost = logs.filter((log) => partitionOf(image, log) === undefined);
  return [...Map.groupBy(lost, ({ topicId }) => topicId)].map(([topicId, ofTopic]) => ({
    topicId,
    name: image.topics.get(topicId)?.name ?? names.get(topicId) ?? `recovered-${topicId}`,
    firstPartition: image.topics.get(topicId)?.partitions.size ?? 0,
    partitionCount: Math.max(...ofTopic.map(({ partition }) => partition)) + 1,
    logs: ofTopic,
  }));
}
