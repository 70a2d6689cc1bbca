import { apis } from "@sordini/wire";
import { resultAt } from "../translate/outcome.ts";
import { checkTopicNameLengths } from "../translate/topic-names.ts";
import { transactionErrorCode } from "../translate/transaction-errors.ts";
import { handler } from "./handler.ts";

/** AddPartitionsToTxn v0-3 adds partitions to a version 1 transaction before they are written. */
export const addPartitionsToTxn = handler({
  api: apis.addPartitionsToTxn,
  versions: [0, 3],
  operations: ["addPartitionsToTransaction"],
  async handle(request, context) {
    const topics = request.v3AndBelowTopics;
    checkTopicNameLengths(topics);
    const outcomes = await context.broker.addPartitionsToTransaction(
      {
        transactionalId: request.v3AndBelowTransactionalId,
        producerId: request.v3AndBelowProducerId,
        producerEpoch: request.v3AndBelowProducerEpoch,
        partitions: topics.flatMap(({ name: topic, partitions }) =>
          partitions.map((partition) => ({ topic, partition })),
        ),
      },
      context,
    );
    let next = 0;
    const nextErrorCode = () =>
      transactionErrorCode(resultAt(outcomes, next++), context.version, errorVersions);
    return {
      resultsByTopicV3AndBelow: topics.map(({ name, partitions }) => ({
        name,
        resultsByPartition: partitions.map((partitionIndex) => ({
          partitionIndex,
          partitionErrorCode: nextErrorCode(),
        })),
      })),
    };
  },
});

const errorVersions = { fencedSince: 2, abortableSince: 5 };
