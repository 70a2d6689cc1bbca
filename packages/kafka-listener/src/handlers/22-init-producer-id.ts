import { errorCode, failure, isFailure } from "@sordini/base";
import type { ProducerIdentity } from "@sordini/broker";
import { apis } from "@sordini/wire";
import { handler } from "./handler.ts";

/**
 * InitProducerId v0-5 gives an idempotent producer a new id. As in Kafka, the id that the producer
 * may send (v3+) is ignored. @platformatic/kafka sends id 0 and epoch 0 when it has none, and the
 * batches of two producers with the same id would be mistaken for duplicates.
 */
export const initProducerId = handler({
  api: apis.initProducerId,
  versions: [0, 5],
  operations: ["initProducer"],
  async handle({ transactionalId, producerId, producerEpoch }, context) {
    const identity =
      (producerId === -1) === (producerEpoch === -1)
        ? await context.broker.initProducer({ known: null, transactionalId }, context)
        : failure("INVALID_REQUEST", "Send both the producer id and the epoch, or neither");
    if (isFailure<ProducerIdentity>(identity)) {
      return { errorCode: errorCode(identity.error), producerId: -1, producerEpoch: -1 };
    }
    return { errorCode: 0, ...identity };
  },
});
