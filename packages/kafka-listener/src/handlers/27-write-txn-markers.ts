import { type Failure, failure } from "@sordini/base";
import type { AbortRequest } from "@sordini/broker";
import { apis, type RequestOf } from "@sordini/wire";
import { outcomeOf } from "../translate/outcome.ts";
import { runForPartitions, topicIdOf } from "../translate/topic-ids.ts";
import { type Context, handler } from "./handler.ts";

type Marker = RequestOf<typeof apis.writeTxnMarkers>["markers"][number];

/**
 * WriteTxnMarkers v1-2 serves `kafka-transactions.sh abort`. Brokers exchange their markers over
 * gRPC, so a commit marker is refused: it could only expose records that no producer has committed.
 */
export const writeTxnMarkers = handler({
  api: apis.writeTxnMarkers,
  versions: [1, 2],
  operations: ["abortInPartitions"],
  async handle({ markers }, context) {
    const results = await runForPartitions(
      markers.flatMap((marker) => toRequests(marker, context)),
      (requests: readonly AbortRequest[]) => context.broker.abortInPartitions(requests, context),
    );
    return {
      markers: markers.map(({ producerId, topics }) => ({
        producerId,
        topics: topics.map(({ name, partitionIndexes }) => ({
          name,
          partitions: partitionIndexes.map((partitionIndex) => ({
            partitionIndex,
            errorCode: outcomeOf(results.next().value).errorCode,
          })),
        })),
      })),
    };
  },
});

function toRequests(marker: Marker, context: Context): (AbortRequest | Failure)[] {
  const { producerId, producerEpoch, coordinatorEpoch } = marker;
  return marker.topics.flatMap(({ name, partitionIndexes }) => {
    const topicId = marker.transactionResult
      ? onlyAborts
      : topicIdOf(context, { name }, "describe");
    return partitionIndexes.map((partition) =>
      typeof topicId === "string"
        ? { topicId, partition, producerId, producerEpoch, coordinatorEpoch }
        : topicId,
    );
  });
}

const onlyAborts = failure("INVALID_REQUEST", "Only a transaction coordinator can commit");
