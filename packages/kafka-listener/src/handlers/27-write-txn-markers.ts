import { errorCode, isFailure } from "@sordini/base";
import type { AbortRequest } from "@sordini/broker";
import { apis, type RequestOf } from "@sordini/wire";
import { resultAt } from "../translate/outcome.ts";
import { checkTopicNameLengths } from "../translate/topic-names.ts";
import { handler } from "./handler.ts";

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
    checkTopicNameLengths(
      markers
        .flatMap(({ topics }) => topics)
        .map(({ name, partitionIndexes }) => ({ name, partitions: partitionIndexes })),
    );
    const aborts = markers.filter(({ transactionResult: isCommit }) => !isCommit);
    const outcomes = await context.broker.abortInPartitions(aborts.flatMap(toRequests), context);
    let next = 0;
    const nextError = () => resultAt(outcomes, next++)?.error ?? "NONE";
    const commitError = isFailure(outcomes) ? outcomes.error : "INVALID_REQUEST";
    return {
      markers: markers.map(({ producerId, transactionResult: isCommit, topics }) => ({
        producerId,
        topics: topics.map(({ name, partitionIndexes }) => ({
          name,
          partitions: partitionIndexes.map((partitionIndex) => ({
            partitionIndex,
            errorCode: errorCode(isCommit ? commitError : nextError()),
          })),
        })),
      })),
    };
  },
});

function toRequests({
  producerId,
  producerEpoch,
  coordinatorEpoch,
  topics,
}: Marker): AbortRequest[] {
  const producer = { producerId, producerEpoch, coordinatorEpoch };
  return topics.flatMap(({ name: topic, partitionIndexes }) =>
    partitionIndexes.map((partition) => ({ topic, partition, ...producer })),
  );
}
