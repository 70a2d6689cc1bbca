import { isFailure } from "@sordini/base";
import type { ProducerIdentity } from "@sordini/model";
import { apis } from "@sordini/wire";
import { transactionErrorCode } from "../translate/transaction-errors.ts";
import { handler } from "./handler.ts";

/**
 * EndTxn v0-5 commits or aborts a transaction. Since v5 it speaks protocol version 2, and returns
 * the producer id and epoch for the next one (KIP-890).
 */
export const endTxn = handler({
  api: apis.endTxn,
  versions: [0, 5],
  operations: ["endTransaction"],
  async handle({ committed, ...producer }, context) {
    const result = committed ? "commit" : "abort";
    const version = context.version >= transactionVersion2Since ? 2 : 1;
    const next = await context.broker.endTransaction({ ...producer, result, version }, context);
    const errorCode = transactionErrorCode(next, context.version, errorVersions);
    return isFailure<ProducerIdentity>(next)
      ? { errorCode, errorMessage: next.message }
      : { errorCode, ...next };
  },
});

const transactionVersion2Since = 5;
const errorVersions = { fencedSince: 2, abortableSince: 4 };
