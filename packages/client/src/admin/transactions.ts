import { assert, transactionStates } from "@sordini/base";
import { type ReceivedResponseOf, transactionService } from "@sordini/rpc";
import { callTransactionCoordinator } from "../cluster/coordinators.ts";
import { callLeaders, type LeadersContext } from "../cluster/leader-calls.ts";
import { sortPartitions, toTopicPartition } from "../cluster/topic-partitions.ts";
import { coordinatorCallMs } from "../limits.ts";
import { checkArray, checkOptionNames, checkTypes } from "../options.ts";
import type {
  TransactionDescription,
  TransactionFilter,
  TransactionState,
} from "../types/transaction-admin.ts";
import { internalPartitions } from "./internal-topics.ts";

const stateTopic = "__transaction_state";

/**
 * Lists transactional ids by querying the leader of each `__transaction_state` partition. Each
 * partition has its own request, so that no broker has to encode all of its ids at once.
 */
export async function listTransactions(
  context: LeadersContext,
  filter: TransactionFilter,
): Promise<TransactionDescription[]> {
  const states = statesOf(filter);
  const { listTransactions: method } = transactionService;
  const listed = await callLeaders(context, await internalPartitions(context, stateTopic), {
    send: (address, routed) => {
      const responses = routed.map(async ({ query }) => {
        const request = { partitions: [query.partition], states };
        const call = { method, request, ms: coordinatorCallMs };
        const response = await context.brokers.callAtLeader(address, call);
        const { errorCode, errorMessage, transactions } = response;
        return { errorCode, errorMessage, transactions, currentLeader: null };
      });
      return Promise.all(responses);
    },
    toResult: (_, { transactions }) => transactions.map(toDescription),
    onError: (_, error) => {
      throw error;
    },
  });
  return listed.flat().sort((a, b) => (a.transactionalId < b.transactionalId ? -1 : 1));
}

/** See `Admin.describeTransaction`. */
export async function describeTransaction(
  context: LeadersContext,
  transactionalId: string,
): Promise<TransactionDescription> {
  checkId(transactionalId);
  const { describeTransaction: method } = transactionService;
  const { transaction } = await callTransactionCoordinator(context, method, { transactionalId });
  assert(transaction !== null, "A successful DescribeTransaction response has a transaction");
  return toDescription(transaction);
}

/** See `Admin.abortTransaction`. */
export async function abortTransaction(
  context: LeadersContext,
  transactionalId: string,
): Promise<{ readonly wasOpen: boolean }> {
  checkId(transactionalId);
  const { abortTransaction: method } = transactionService;
  const { wasOpen } = await callTransactionCoordinator(context, method, { transactionalId });
  return { wasOpen };
}

function statesOf(filter: TransactionFilter): TransactionState[] {
  checkOptionNames(filter, { subject: "a transaction filter", known: ["states"] });
  const { states = [] } = filter;
  checkArray(states, "states");
  for (const state of states) checkTypes({ state }, { state: transactionStates });
  return [...states];
}

function checkId(transactionalId: unknown): void {
  checkTypes({ transactionalId: transactionalId ?? null }, { transactionalId: "string" });
}

type Listing = ReceivedResponseOf<typeof transactionService.listTransactions>;

function toDescription(message: Listing["transactions"][number]): TransactionDescription {
  const { transactionalId, state, producer, transactionTimeoutMs, startedAtMs } = message;
  assert(producer !== null, "Every transactional id has a producer");
  return {
    transactionalId,
    state: state as TransactionState,
    producerId: producer.producerId,
    producerEpoch: producer.producerEpoch,
    transactionTimeoutMs,
    startedAtMs: startedAtMs < 0 ? null : startedAtMs,
    partitions: sortPartitions(message.partitions.map(toTopicPartition)),
  };
}
