import { api } from "../api.ts";
import { array, int16, int32, int64, privateField, string } from "../schema.ts";
import { privateErrorMessage } from "./shared.ts";

export const listTransactions = api({
  key: 66,
  name: "ListTransactions",
  versions: [0, 2],
  flexibleSince: 0,
  request: {
    stateFilters: array(string),
    producerIdFilters: array(int64),
    durationFilter: int64({ since: 1, default: -1 }),
    transactionalIdPattern: string({ since: 2, nullable: true, default: null }),
    /** The partitions of `__transaction_state` to list, all of which the broker must lead. */
    partitions: privateField(1, array(int32)),
  },
  response: {
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    errorMessage: privateErrorMessage,
    unknownStateFilters: array(string),
    transactionStates: array({
      transactionalId: string(),
      producerId: int64(),
      transactionState: string(),
    }),
  },
});
