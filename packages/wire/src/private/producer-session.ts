import { api } from "../api.ts";
import { firstPrivateNumber, int16, int64, string } from "../schema.ts";

/**
 * Tells the coordinator that a transactional producer is alive
 * (docs/design/transactions.md#fencing). The first request binds the producer to the connection.
 * Each later one waits a few seconds, or until the session ends with an error. The session also
 * ends when the connection closes.
 */
export const producerSession = api({
  key: firstPrivateNumber + 3,
  name: "ProducerSession",
  versions: [0, 0],
  flexibleSince: 0,
  request: { transactionalId: string(), producerId: int64(), producerEpoch: int16() },
  response: { errorCode: int16(), errorMessage: string({ nullable: true, default: null }) },
});
