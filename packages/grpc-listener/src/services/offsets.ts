import { isFailure } from "@sordini/base";
import {
  type BrokerApi,
  chunksOf,
  type Isolation,
  type ListedOffset,
  mapInSlices,
  type RequestContext,
} from "@sordini/broker";
import type { PartitionRef } from "@sordini/metadata";
import { type clientService, EncodedMessage, type ReceivedRequestOf, sordini } from "@sordini/rpc";
import { entriesPerStepMax } from "../limits.ts";
import { orThrow, requireDistinct } from "../translate/refuse.ts";
import { failureFields, success } from "../translate/results.ts";

const { DeleteRecordsResponse, ListOffsetsResponse } = sordini.client.v1;

/** Implements ListOffsets. A request may repeat a partition with different timestamps. */
export async function listOffsets(
  broker: BrokerApi,
  { partitions, readCommitted }: ReceivedRequestOf<typeof clientService.listOffsets>,
  context: RequestContext,
): Promise<EncodedMessage> {
  requireDistinct(partitions.map((each) => `${nameOf(each)} at ${each.timestampMs}`));
  const failed = failureFields(broker, context.caller.listener);
  const notFound = { offset: -1, timestampMs: -1, leaderEpoch: -1 };
  const isolation: Isolation = readCommitted ? "readCommitted" : "readUncommitted";
  const lookups = partitions.map(({ topicId, partition, leaderEpoch, timestampMs }) => ({
    topicId,
    partition,
    leaderEpoch,
    timestampMs,
    isolation,
  }));
  const parts = await broker.listOffsets(lookups, context, (results, pause) => {
    let next = 0;
    return mapInSlices(chunksOf(results, entriesPerStepMax), pause, (chunk) => {
      const offsets = chunk.map((result) => {
        const { topicId, partition } = partitions[next++] as PartitionRef;
        return isFailure<ListedOffset>(result)
          ? { topicId, partition, ...failed(result), ...notFound }
          : { topicId, partition, ...success, ...result };
      });
      return ListOffsetsResponse.encode({ offsets }).finish();
    });
  });
  return new EncodedMessage(orThrow(parts));
}

/** Implements DeleteRecords. */
export async function deleteRecords(
  broker: BrokerApi,
  { partitions }: ReceivedRequestOf<typeof clientService.deleteRecords>,
  context: RequestContext,
): Promise<EncodedMessage> {
  requireDistinct(partitions.map(nameOf));
  const failed = failureFields(broker, context.caller.listener);
  const results = orThrow(await broker.deleteRecords(partitions, context)).map((result, index) => {
    const { topicId, partition } = partitions[index] as PartitionRef;
    return isFailure<object>(result)
      ? { topicId, partition, ...failed(result), lowWatermark: -1 }
      : { topicId, partition, ...success, ...result };
  });
  return new EncodedMessage([DeleteRecordsResponse.encode({ partitions: results }).finish()]);
}

function nameOf({ topicId, partition }: PartitionRef): string {
  return `partition ${partition} of ${topicId}`;
}
