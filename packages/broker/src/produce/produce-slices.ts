import { type FairScheduler, int32At } from "@sordini/base";
import { batchLengthAtByte, batchLengthEndsAtByte } from "@sordini/records";
import type { ProduceDone, ProducePartition, ProduceRequest } from "../api.ts";
import { bytesPerCost, entriesPerStepMax } from "../limits.ts";
import type { ProducePath } from "./produce.ts";
import { callerIdOf } from "../admission/caller.ts";

export interface ProduceTarget {
  readonly scheduler: FairScheduler;
  readonly path: Pick<ProducePath, "produce">;
}

/**
 * Appends a request immediately if it fits into the current event-loop tick, as nearly all do. A
 * request with very many partitions or batches is split into slices for later ticks. Later requests
 * of the same connection queue behind those slices, which keeps their order (I27). The listeners
 * bound that queue by limiting the requests in flight.
 */
export function scheduleProduce(
  { scheduler, path }: ProduceTarget,
  request: ProduceRequest,
  done: ProduceDone,
): void {
  const { caller, partitions } = request;
  const totalCost = partitions.reduce((sum, partition) => sum + costOf(partition), 0);
  if (totalCost <= scheduler.remainingCost && scheduler.tryStart(callerIdOf(caller), totalCost)) {
    path.produce(request, done);
    return;
  }
  for (const { start, end, cost } of slicesOf(partitions)) {
    scheduler.enqueue(callerIdOf(caller), () => {
      scheduler.charge(cost);
      const slice = { ...request, partitions: partitions.slice(start, end) };
      path.produce(slice, (index, result) => done(start + index, result));
    });
  }
}

function* slicesOf(partitions: readonly ProducePartition[]) {
  for (let start = 0, end = 0; start < partitions.length; start = end) {
    let cost = 0;
    for (; end < partitions.length && cost < entriesPerStepMax; end++) {
      cost += costOf(partitions[end] as ProducePartition);
    }
    yield { start, end, cost };
  }
}

/**
 * Returns 1 for the partition and 1 for each of its batches, plus a cost for their bytes. Counting
 * stops at a malformed length, because such a partition is cheap to reject.
 */
function costOf({ batches }: ProducePartition): number {
  let count = 1;
  for (let position = 0; position + batchLengthEndsAtByte <= batches.length;) {
    const length = int32At(batches, position + batchLengthAtByte);
    count += 1;
    if (length <= 0) break;
    position += batchLengthEndsAtByte + length;
  }
  return count + batches.length / bytesPerCost;
}
