import { api } from "../api.ts";
import { bool, int16, int32, int64, privateField, string } from "../schema.ts";
import { privateErrorMessage } from "./shared.ts";

export const initProducerId = api({
  key: 22,
  name: "InitProducerId",
  versions: [0, 5],
  flexibleSince: 2,
  request: {
    transactionalId: string({ nullable: true }),
    transactionTimeoutMs: int32(),
    producerId: int64({ since: 3, default: -1 }),
    producerEpoch: int16({ since: 3, default: -1 }),
    /** Whether the producer will keep a ProducerSession while its transactions are open. */
    hasSession: privateField(0, bool()),
  },
  response: {
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    producerId: int64({ default: -1 }),
    producerEpoch: int16(),
    errorMessage: privateErrorMessage,
  },
});
