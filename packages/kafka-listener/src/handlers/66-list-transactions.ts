import { isFailure } from "@sordini/base";
import { transactionStates } from "@sordini/model";
import type { TransactionDescription } from "@sordini/broker";
import { apis } from "@sordini/wire";
import { handler } from "./handler.ts";
import { outcomeOf } from "../translate/outcome.ts";

/**
 * ListTransactions v0-2 lists the transactional ids that this broker coordinates, so clients send
 * it to every broker. An empty filter matches everything.
 */
export const listTransactions = handler({
  api: apis.listTransactions,
  versions: [0, 2],
  operations: ["listTransactions"],
  async handle(request, context) {
    const { stateFilters, producerIdFilters, durationFilter, transactionalIdPattern } = request;
    const query = {
      idPattern: transactionalIdPattern || undefined,
      olderThanMs: durationFilter < 0 ? undefined : durationFilter,
      ...(request.partitions?.length ? { partitions: [...new Set(request.partitions)] } : {}),
    };
    const listed = await context.broker.listTransactions(query, context);
    if (isFailure<readonly TransactionDescription[]>(listed)) {
      return { ...outcomeOf(listed), unknownStateFilters: [], transactionStates: [] };
    }
    const isInState = oneOf(stateFilters);
    const isOfProducer = oneOf(producerIdFilters);
    return {
      errorCode: 0,
      unknownStateFilters: stateFilters.filter((name) => !kafkaStates.has(name)),
      transactionStates: listed
        .filter(({ state, producerId }) => isInState(state) && isOfProducer(producerId))
        .map(({ transactionalId, producerId, state }) => ({
          transactionalId,
          producerId,
          transactionState: state,
        })),
    };
  },
});

/** The last two are valid filters, although they never match anything here. */
const kafkaStates: ReadonlySet<string> = new Set([
  ...transactionStates,
  "PrepareEpochFence",
  "Dead",
]);

function oneOf<T>(values: readonly T[]): (value: T) => boolean {
  const wanted = new Set(values);
  return (value) => wanted.size === 0 || wanted.has(value);
}
