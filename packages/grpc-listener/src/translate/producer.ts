import { type Failure, failure } from "@sordini/base";
import { producerEpochMax, type ProducerIdentity } from "@sordini/model";
import { orThrow } from "./refuse.ts";

/** Validates a request's `producer` field, whose types are wider than those of a batch header. */
export function toProducer(producer: ProducerIdentity | null): ProducerIdentity | Failure {
  if (producer === null) return failure("INVALID_REQUEST", "The request must name its producer");
  const { producerId, producerEpoch } = producer;
  const isIdValid = Number.isSafeInteger(producerId) && producerId >= 0;
  if (isIdValid && producerEpoch >= 0 && producerEpoch <= producerEpochMax) {
    return { producerId, producerEpoch };
  }
  return failure(
    "INVALID_REQUEST",
    `Invalid producer id ${producerId} or epoch ${producerEpoch}: use those from InitTransactions`,
  );
}

/** Like `toProducer`, but throws the error that ends the call. */
export function requireProducer(producer: ProducerIdentity | null): ProducerIdentity {
  return orThrow(toProducer(producer));
}
