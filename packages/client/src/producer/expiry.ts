import { SordiniError, TimeoutError } from "../errors.ts";
import { silentBrokerMs } from "../limits.ts";
import type { PartitionQueue } from "./partition-queue.ts";

export interface ExpiryTimes {
  /** The time on the `RunningClock`. */
  readonly now: number;
  readonly deliveryTimeoutMs: number;
  readonly topicTimeoutMs: number;
}

/**
 * Fails batches that have timed out or whose topic was deleted. A batch in flight gets a little
 * longer, because its leader responds at the deadline unless it is silent or throttles the client.
 */
export function expireBatches(queue: PartitionQueue, times: ExpiryTimes): void {
  const { now, deliveryTimeoutMs, topicTimeoutMs } = times;
  const { unknownSinceMs, topicPartition } = queue;
  const inFlight = queue.firstInFlight?.batch;
  if (inFlight !== undefined) {
    if (now - inFlight.createdMs <= deliveryTimeoutMs + silentBrokerMs) return;
    queue.failed(queue.lastError ?? new TimeoutError("The leader has not responded"));
    queue.requeueInFlight();
  }
  if (unknownSinceMs !== null && now - unknownSinceMs >= topicTimeoutMs) {
    queue.failWaiting(
      () => topicGone(queue),
      () => true,
    );
    queue.unknownSinceMs = null;
    return;
  }
  queue.failWaiting(
    () => {
      const reason = queue.lastError === null ? "" : `; last error: ${queue.lastError.message}`;
      const message = `Not acknowledged within ${deliveryTimeoutMs} ms, but possibly stored`;
      return new TimeoutError(message + reason, { ...topicPartition, cause: queue.lastError });
    },
    ({ createdMs }) => now - createdMs >= deliveryTimeoutMs,
  );
}

function topicGone({ topicPartition, lastError }: PartitionQueue): SordiniError {
  const message = `Topic "${topicPartition.topic}" no longer exists`;
  return new SordiniError("UNKNOWN_TOPIC_OR_PARTITION", message, {
    ...topicPartition,
    cause: lastError,
  });
}
