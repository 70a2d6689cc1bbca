import { errorCode, type Failure, failure, isFailure } from "@sordini/base";
import type { ProducerIdentity } from "@sordini/broker";
import { apis, type RequestOf } from "@sordini/wire";
import { requestMsDefault } from "../limits.ts";
import { handler } from "./handler.ts";

/**
 * InitProducerId v0-5: names an idempotent producer, each time anew. The identity that it may bring
 * (v3+) is ignored, as Kafka does: @platformatic/kafka brings 0 and 0 where it has none, and two
 * producers of one name would take each other's records for repetitions.
 *
 * Not done: transactions. Their producers are refused already where they look for a coordinator.
 */
export const initProducerId = handler({
  api: apis.initProducerId,
  versions: [0, 5],
  async handle(request, { broker, caller }) {
    const call = { caller, timeoutMs: requestMsDefault };
    const named = checkRequest(request) ?? (await broker.initProducer(null, call));
    if (isFailure<ProducerIdentity>(named)) {
      return { errorCode: errorCode(named.error), producerId: -1, producerEpoch: -1 };
    }
    return { errorCode: 0, ...named };
  },
});

function checkRequest(request: RequestOf<typeof apis.initProducerId>): Failure | null {
  if (request.transactionalId !== null) {
    return failure("INVALID_REQUEST", "transactions are not supported yet");
  }
  if ((request.producerId === -1) !== (request.producerEpoch === -1)) {
    return failure("INVALID_REQUEST", "Send both the producer id and the epoch, or neither");
  }
  return null;
}
