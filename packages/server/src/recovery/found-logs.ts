import type { NodeId, TopicId } from "@sordini/base";
import type { ReadMetadata } from "@sordini/controller";
import { parseLogDirectoryName } from "@sordini/storage";
import { NodeFiles } from "../files-node.ts";

/** A partition log in a broker's log directory. */
export interface FoundLog {
  readonly nodeId: NodeId;
  /** The broker's log directory. */
  readonly directory: string;
  readonly topicId: TopicId;
  readonly partition: number;
}

/**
 * A topic that has logs on disk but is not in the metadata. It was either lost with the metadata or
 * deleted while one of its brokers was down.
 */
export interface LostTopic {
  readonly topicId: TopicId;
  readonly name: string;
  readonly partitionCount: number;
  readonly logs: readonly FoundLog[];
}

/** Lists the partition logs in a broker's log directory. */
export async function findLogs(directory: string, nodeId: NodeId): Promise<FoundLog[]> {
  return (await new NodeFiles().list(directory)).flatMap(({ name, isDirectory }) => {
    const id = isDirectory ? parseLogDirectoryName(name) : undefined;
    return id === undefined ? [] : [{ nodeId, directory, ...id }];
  });
}

/** Topic names are not stored with the logs, so they come from `names` or are generated. */
export function lostTopicsOf(
  logs: readonly FoundLog[],
  { image }: ReadMetadata,
  names: ReadonlyMap<TopicId, string>,
): LostTopic[] {
  const unnamed = logs.filter(({ topicId }) => image.topics.get(topicId) === undefined);
  return [...Map.groupBy(unnamed, ({ topicId }) => topicId)].map(([topicId, ofTopic]) => ({
    topicId,
    name: names.get(topicId) ?? `recovered-${topicId}`,
    partitionCount: Math.max(...ofTopic.map(({ partition }) => partition)) + 1,
    logs: ofTopic,
  }));
}
