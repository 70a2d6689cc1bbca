import { adminService } from "@sordini/rpc";
import { inChunks } from "../cluster/chunks.ts";
import { toTopicPartition } from "../cluster/topic-partitions.ts";
import { errorOf } from "../errors.ts";
import { partitionsPerRequestMax } from "../limits.ts";
import { checkArray, checkOptionNames, checkTypes } from "../options.ts";
import type { Admin, ElectionResult } from "../types/admin.ts";
import type { AdminCalls } from "./calls.ts";

export type ElectionOptions = NonNullable<Parameters<Admin["electLeaders"]>[0]>;

/** See `Admin.electLeaders`. A long list of partitions is sent in several requests. */
export async function electLeaders(
  calls: AdminCalls,
  options: ElectionOptions,
): Promise<ElectionResult[]> {
  checkOptionNames(options, { subject: "electLeaders", known: ["partitions", "unclean"] });
  checkTypes(options, { unclean: "boolean" });
  const { partitions, unclean = false } = options;
  if (partitions !== undefined) checkArray(partitions, "partitions");
  const results = await inChunks(partitions ?? [], partitionsPerRequestMax, async (chunk) => {
    const request = {
      partitions: chunk.map(toTopicPartition),
      allPartitions: partitions === undefined,
      unclean,
    };
    return (await calls.change(adminService.electLeaders, request)).results;
  });
  return results.map(({ topic, partition, errorCode, errorMessage, leaderId }) => ({
    topic,
    partition,
    leader: errorCode === 0 ? leaderId : null,
    error: errorCode === 0 ? null : errorOf(errorCode, errorMessage, { topic, partition }),
  }));
}
