import { MalformedError, type NodeId, partitionKey, type TopicId } from "@sordini/base";
import type { FoundPartition, FoundTopic, ReadMetadata } from "@sordini/controller";
import { parseLogDirectoryName, parseSegmentName } from "@sordini/storage";
import { type DurableEnd, readDurableEnds } from "@sordini/storage/journal-readers";
import { dumpLogFile } from "@sordini/storage/log-dump";
import { NodeFiles } from "../files-node.ts";
import { systemCrc32c } from "../ports/crc.ts";

/** A partition log in a broker's log directory, described by its last batch. */
export interface FoundLog extends DurableEnd {
  readonly nodeId: NodeId;
}

/**
 * Returns the partition logs in a broker's log directory. The journal may be ahead of the segments
 * after a power loss. The segments may be ahead after a crash, or if the journal is corrupt.
 */
export async function findLogs(directory: string, nodeId: NodeId): Promise<FoundLog[]> {
  const files = new NodeFiles();
  const ends = await readDurableEnds({ files, crc32c: systemCrc32c, directory });
  for (const { name, isDirectory } of await files.list(directory)) {
    const id = parseLogDirectoryName(name);
    if (!isDirectory || id === undefined) continue;
    ends.push({ ...id, ...(await endOf(`${directory}/${name}`)) });
  }
  const latestEnds = new Map(ends.toSorted(compareEnds).map((end) => [partitionKey(end), end]));
  return [...latestEnds.values()].map((end) => ({ ...end, nodeId }));
}

/** Orders logs from the least to the most advanced, as a Raft election would. */
function compareEnds(a: DurableEnd, b: DurableEnd): number {
  return a.leaderEpoch - b.leaderEpoch || a.endOffset - b.endOffset;
}

/** Reads the end of a log from the newest segment that contains a complete batch. */
async function endOf(path: string): Promise<{ leaderEpoch: number; endOffset: number }> {
  const ports = { files: new NodeFiles(), crc32c: systemCrc32c };
  const names = (await ports.files.list(path)).map(({ name }) => name);
  const segments = names.filter((name) => parseSegmentName(name)?.kind === "log");
  for (const name of segments.toSorted().toReversed()) {
    const end = { leaderEpoch: -1, endOffset: 0 };
    try {
      for await (const batch of dumpLogFile(ports, `${path}/${name}`)) {
        if (!batch.crcValid) break;
        end.leaderEpoch = batch.leaderEpoch;
        end.endOffset = batch.lastOffset + 1;
      }
    } catch (error) {
      // A malformed batch marks the end of the log.
      if (!(error instanceof MalformedError)) throw error;
    }
    if (end.leaderEpoch >= 0) return end;
  }
  return { leaderEpoch: -1, endOffset: 0 };
}

/**
 * Returns the topics that have logs on disk but are not in the metadata. They were either lost with
 * the metadata or deleted while their broker was down. Topic names are not stored with the logs, so
 * they come from `names` or are generated.
 */
export function topicsOf(
  logs: readonly FoundLog[],
  { image }: ReadMetadata,
  names: ReadonlyMap<TopicId, string>,
): FoundTopic[] {
  const unnamed = logs.filter(({ topicId }) => image.topics.get(topicId) === undefined);
  const byTopic = [...Map.groupBy(unnamed, ({ topicId }) => topicId)];
  return byTopic.map(([topicId, ofTopic]) => {
    const count = Math.max(...ofTopic.map(({ partition }) => partition)) + 1;
    const partitions = Array.from({ length: count }, (_, partition) =>
      partitionOf(
        partition,
        ofTopic.filter((log) => log.partition === partition),
        ofTopic[0] as FoundLog,
      ),
    );
    return { topicId, name: names.get(topicId) ?? `recovered-${topicId}`, partitions };
  });
}

/** A partition that has no log starts empty on a broker that has another partition of the topic. */
function partitionOf(
  partition: number,
  logs: readonly FoundLog[],
  other: FoundLog,
): FoundPartition {
  const longest = logs.toSorted((a, b) => compareEnds(b, a) || a.nodeId - b.nodeId);
  const best = (longest[0] ?? other).nodeId;
  const replicas = longest.length === 0 ? [best] : longest.map(({ nodeId }) => nodeId);
  return { partition, replicas, best, leaderEpoch: Math.max(longest[0]?.leaderEpoch ?? 0, 0) };
}
