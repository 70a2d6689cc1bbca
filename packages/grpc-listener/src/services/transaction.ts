import { type Failure, isFailure } from "@sordini/base";
import type { ProducerIdentity } from "@sordini/model";
import { type BrokerApi, internalTimeoutMs, type TransactionDescription } from "@sordini/broker";
import type { Handlers, Origin, transactionService } from "@sordini/rpc";
import { requireProducer } from "../translate/producer.ts";
import { orThrow, requireDistinct } from "../translate/refuse.ts";
import { outcome } from "../translate/results.ts";
import { serveProducerSession } from "./producer-session.ts";
import { contextsOn } from "./request-context.ts";
import { commitOffsets } from "./transaction-offsets.ts";

/** Implements TransactionService on one listener of a broker. */
export function transactionHandlers(
  broker: BrokerApi,
  listener: string,
): Handlers<typeof transactionService> {
  const contextOn = contextsOn(listener);
  const contextOf = (origin: Origin) => contextOn(origin, internalTimeoutMs);
  return {
    async findCoordinator({ transactionalId: key }, origin) {
      const found = await broker.findCoordinator({ type: "transaction", key }, contextOf(origin));
      return isFailure(found) ? outcome(found) : found;
    },
    async initTransactions({ transactionalId, transactionTimeoutMs, known }, origin) {
      const request = {
        transactionalId,
        transactionTimeoutMs,
        known: known === null ? null : requireProducer(known),
        hasSession: true,
      };
      return identityResponse(await broker.initTransactions(request, contextOf(origin)));
    },
    session: (stream) => serveProducerSession(broker, stream, contextOf(stream)),
    commitOffsets: (request, origin) => commitOffsets(broker, request, contextOf(origin)),
    async endTransaction({ transactionalId, producer, commit }, origin) {
      const result = commit ? "commit" : "abort";
      const request = {
        transactionalId,
        ...requireProducer(producer),
        result,
        version: 2,
      } as const;
      return identityResponse(await broker.endTransaction(request, contextOf(origin)));
    },
    async listTransactions({ partitions, states }, origin) {
      requireDistinct(partitions.map((index) => `partition ${index}`));
      const request = partitions.length === 0 ? {} : { partitions };
      const listed = await broker.listTransactions(request, contextOf(origin));
      if (isFailure(listed)) return outcome(listed);
      const wanted = new Set(states);
      const selected = listed.filter(({ state }) => wanted.size === 0 || wanted.has(state));
      return { transactions: selected.map(toMessage) };
    },
    async describeTransaction({ transactionalId }, origin) {
      const results = await broker.describeTransactions([transactionalId], contextOf(origin));
      const [described] = orThrow(results) as [TransactionDescription | Failure];
      return isFailure(described) ? outcome(described) : { transaction: toMessage(described) };
    },
    async abortTransaction({ transactionalId }, origin) {
      const result = await broker.abortTransaction({ transactionalId }, contextOf(origin));
      return isFailure(result) ? outcome(result) : result;
    },
  };
}

function identityResponse(result: ProducerIdentity | Failure) {
  return isFailure<ProducerIdentity>(result) ? outcome(result) : { producer: result };
}

function toMessage({ producerId, producerEpoch, partitions, ...rest }: TransactionDescription) {
  return { ...rest, producer: { producerId, producerEpoch }, partitions: [...partitions] };
}
