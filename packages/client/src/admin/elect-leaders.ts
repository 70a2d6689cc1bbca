import { apis } from "@sordini/wire";
import { inChunks } from "../cluster/chunks.ts";
import { indexByPartition, partitionName, toTopicPartition } from "../cluster/topic-partitions.ts";
import { errorOf } from "../errors.ts";
import { partitionsPerRequestMax } from "../limits.ts";
import * as is from "../options/option-schemas.ts";
import { checkArray, checkOptions } from "../options/options.ts";
import type { Admin } from "../types/admin.ts";
import type { ElectionResult } from "../types/topic-admin.ts";
import { change, type RequestContext } from "./requests.ts";
import { fetchPartitions } from "./topics.ts";

export type ElectionOptions = NonNullable<Parameters<Admin["electLeaders"]>[0]>;

/** See `Admin.electLeaders`. A long list of partitions is sent in several requests. */
export async function electLeaders(
  context: RequestContext,
  options: ElectionOptions = {},
): Promise<ElectionResult[]> {
  checkOptions(options, {
    subject: "electLeaders",
    fields: { partitions: is.anything, unclean: is.boolean },
  });
  const { partitions, unclean = false } = options;
  if (partitions !== undefined) checkArray(partitions, "partitions");
  const results = await inChunks(partitions ?? [], partitionsPerRequestMax, async (chunk) => {
    const byTopic = Map.groupBy(chunk.map(toTopicPartition), ({ topic }) => topic);
    const named = Array.from(byTopic, ([topic, ofTopic]) => ({
      topic,
      partitions: ofTopic.map(({ partition }) => partition),
    }));
    const body = { electionType: Number(unclean), topicPartitions: partitions ? named : null };
    const response = await change(context, { api: apis.electLeaders, body, minVersion: 1 });
    const elected = response.replicaElectionResults.flatMap(({ topic, partitionResult }) =>
      partitionResult.map((each) => ({ topic, partition: each.partitionId, ...each })),
    );
    if (partitions === undefined) return elected;
    const byName = indexByPartition(elected);
    return chunk.flatMap((each) => byName.get(partitionName(each)) ?? []);
  });
  // Kafka does not name the new leaders.
  const unnamed = results.filter((each) => each.errorCode === 0 && each.leaderId === undefined);
  const stateOf = await fetchPartitions(context, unnamed);
  return results.map(({ topic, partition, errorCode, errorMessage, leaderId }) => ({
    topic,
    partition,
    leader: errorCode === 0 ? (leaderId ?? stateOf({ topic, partition })?.leaderId ?? null) : null,
    error: errorCode === 0 ? null : errorOf(errorCode, errorMessage, { topic, partition }),
  }));
}
