import { assert } from "@sordini/base";
import { transactionStates } from "@sordini/model";
import { type ReceivedResponseOf, transactionService } from "@sordini/rpc";
import { callTransactionCoordinator } from "../cluster/coordinators.ts";
import type { LeadersContext } from "../cluster/leader-calls.ts";
import { sortPartitions, toTopicPartition } from "../cluster/topic-partitions.ts";
import { coordinatorCallMs } from "../limits.ts";
import { checkArray, checkOptionNames, checkTypes } from "../options.ts";
import type { Address } from "../runtime/address.ts";
import type {
  TransactionDescription,
  TransactionFilter,
  TransactionState,
} from "../types/transaction-admin.ts";
import { listFromCoordinators } from "./coordinator-lists.ts";

const stateTopic = "__transaction_state";

/** See `Admin.listTransactions`. */
export async function listTransactions(
  context: LeadersContext,
  filter: TransactionFilter,
): Promise<TransactionDescription[]> {
  const states = statesOf(filter);
  const { listTransactions: method } = transactionService;
  const list = async (broker: Address, partitions: number[]) => {
    const call = { method, request: { partitions, states }, ms: coordinatorCallMs };
    const response = await context.brokers.callAtLeader(broker, call);
    const { errorCode, errorMessage, transactions } = response;
    return { errorCode, errorMessage, items: transactions.map(toDescription) };
  };
  const { lists, error } = await listFromCoordinators<TransactionDescription>(context, {
    topic: stateTopic,
    async send(broker, partitions) {
      if (partitions.length === 0) return [await list(broker, [])];
      // Each partition has its own request, so that no broker has to encode all of its ids at once.
      return Promise.all(partitions.map((partition) => list(broker, [partition])));
    },
    idOf: ({ transactionalId }) => transactionalId,
  });
  if (error !== null) throw error;
  const listed = lists.flatMap(({ items }) => items);
  return listed.sort((a, b) => (a.transactionalId < b.transactionalId ? -1 : 1));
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
