import { type Failure, failure, isFailure } from "@sordini/base";
import type { ProducerIdentity } from "@sordini/model";
import { transactionalIdResource } from "@sordini/metadata";
import { apis, type RequestOf } from "@sordini/wire";
import { denialOf } from "../translate/denials.ts";
import { transactionErrorCode } from "../translate/transaction-errors.ts";
import { type Context, handler } from "./handler.ts";

/**
 * InitProducerId v0-5 gives an idempotent producer a new id, or a transactional producer the next
 * epoch of its transactional id.
 */
export const initProducerId = handler({
  api: apis.initProducerId,
  versions: [0, 5],
  operations: ["initProducer", "initTransactions"],
  async handle(request, context) {
    const result = await init(request, context);
    const errorCode = transactionErrorCode(result, context.version, errorVersions);
    if (!isFailure<ProducerIdentity>(result)) return { errorCode, ...result };
    return { errorCode, errorMessage: result.message, ...noIdentity };
  },
});

const errorVersions = { fencedSince: 4, abortableSince: 5 };
const incompleteIdentity = failure(
  "INVALID_REQUEST",
  "Send both the producer id and the epoch, or neither",
);
const noIdentity = { producerId: -1, producerEpoch: -1 };

async function init(
  request: RequestOf<typeof apis.initProducerId>,
  context: Context<"initProducer" | "initTransactions">,
): Promise<ProducerIdentity | Failure> {
  const { transactionalId, transactionTimeoutMs, producerId, producerEpoch } = request;
  const isIncomplete = (producerId === -1) !== (producerEpoch === -1);
  // As in Kafka, the id that an idempotent producer sends is ignored. @platformatic/kafka sends id
  // 0 when it has none, and the batches of two such producers would be mistaken for duplicates.
  if (transactionalId === null) {
    const result = await context.broker.initProducer({ known: null }, context);
    // The operation runs first, so that a denial takes precedence over the validation.
    return isIncomplete && !isFailure<ProducerIdentity>(result) ? incompleteIdentity : result;
  }
  if (isIncomplete) {
    return (
      denialOf(context, "write", transactionalIdResource(transactionalId)) ?? incompleteIdentity
    );
  }
  const known = producerId === -1 ? null : { producerId, producerEpoch };
  return context.broker.initTransactions(
    { transactionalId, transactionTimeoutMs, known, hasSession: request.hasSession === true },
    context,
  );
}
