import { type Failure, isFailure } from "@sordini/base";
import type { TransactionDescription } from "@sordini/broker";
import { apis } from "@sordini/wire";
import { outcomeOf, resultAt } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

/** DescribeTransactions v0 returns the state of transactional ids that this broker coordinates. */
export const describeTransactions = handler({
  api: apis.describeTransactions,
  versions: [0, 0],
  operations: ["describeTransactions"],
  async handle({ transactionalIds }, context) {
    const results = await context.broker.describeTransactions(transactionalIds, context);
    return {
      transactionStates: transactionalIds.map((transactionalId, index) => ({
        transactionalId,
        ...fieldsOf(resultAt(results, index)),
      })),
    };
  },
});

function fieldsOf(result: TransactionDescription | Failure) {
  if (isFailure<TransactionDescription>(result)) {
    return { ...outcomeOf(result), topics: [] };
  }
  const byTopic = Map.groupBy(result.partitions, ({ topic }) => topic);
  return {
    errorCode: 0,
    transactionState: result.state,
    transactionTimeoutMs: result.transactionTimeoutMs,
    transactionStartTimeMs: result.startedAtMs,
    producerId: result.producerId,
    producerEpoch: result.producerEpoch,
    topics: Array.from(byTopic, ([topic, partitions]) => ({
      topic,
      partitions: partitions.map(({ partition }) => partition),
    })),
  };
}
