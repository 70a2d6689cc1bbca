import type { Budget } from "@sordini/base";
import { callerIdOf } from "../admission/caller.ts";
import type { ProduceDone, ProduceRequest } from "../api.ts";
import { pooledBufferBytesMax } from "../limits.ts";

/**
 * Runs `produce`, and charges the part of the request's buffer that no waiting partition pays for.
 * All batches are views of that buffer, so a single small one that waits keeps everything alive:
 * the batches that have been refused or completed, and any padding.
 */
export function withRequestMemory(
  { budget, request }: { readonly budget: Budget; readonly request: ProduceRequest },
  done: ProduceDone,
  produce: (done: ProduceDone) => void,
): void {
  const { partitions, caller } = request;
  let bufferBytes = 0;
  let waitingBytes = 0;
  for (const { batches } of partitions) {
    bufferBytes = Math.max(bufferBytes, batches.buffer.byteLength);
    waitingBytes += batches.length;
  }
  if (bufferBytes <= pooledBufferBytesMax) return produce(done);

  let waitingCount = partitions.length;
  let chargedBytes = 0;
  let hasStarted = false;
  const updateCharge = (): void => {
    const bytes = waitingCount === 0 ? 0 : Math.max(0, bufferBytes - waitingBytes);
    const change = bytes - chargedBytes;
    chargedBytes = bytes;
    if (change < 0) budget.release(callerIdOf(caller), -change);
    else budget.acquire(callerIdOf(caller), change);
  };
  produce((index, result) => {
    waitingCount -= 1;
    waitingBytes -= partitions[index]?.batches.length ?? 0;
    if (hasStarted) updateCharge();
    done(index, result);
  });
  // The charge starts only now, so that it does not make this request exceed the budget itself.
  hasStarted = true;
  updateCharge();
}
