import { apis } from "@sordini/wire";
import { transactionErrorCode } from "../translate/transaction-errors.ts";
import { handler } from "./handler.ts";

/** AddOffsetsToTxn v0-4 prepares a version 1 transaction for a TxnOffsetCommit to a group. */
export const addOffsetsToTxn = handler({
  api: apis.addOffsetsToTxn,
  versions: [0, 4],
  operations: ["addOffsetsToTransaction"],
  async handle(request, context) {
    const result = await context.broker.addOffsetsToTransaction(request, context);
    return { errorCode: transactionErrorCode(result, context.version, errorVersions) };
  },
});

const errorVersions = { fencedSince: 2, abortableSince: 4 };
