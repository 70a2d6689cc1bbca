import { countsOf } from "@sordini/records";
import type {
  CursorResult,
  FetchPartition,
  FetchRound,
  ProduceDone,
  ProduceRequest,
} from "../api.ts";
import type { MeasureRule } from "./operation.ts";

// These are the values for the `measure` column of the operation table.

/** Reports the outcome of each partition of a produce request. */
export function producedPartitions<
  Request extends Pick<ProduceRequest, "partitions"> & { readonly onResult: ProduceDone },
>(): MeasureRule<Request, object> {
  return (request, measurement) => {
    const onResult: ProduceDone = (index, result) => {
      const topicId = request.partitions[index]?.topicId ?? "";
      const error = "error" in result ? result.error : null;
      measurement.onPartition({ topicId, error, fetchedBytes: 0, fetchedRecords: 0 });
      request.onResult(index, result);
    };
    return { request: { ...request, onResult } };
  };
}

/** Reports each partition of a fetch response, and leaves the wait for records out of its time. */
export function fetchedPartitions<Request extends { readonly round: FetchRound }>(): MeasureRule<
  Request,
  readonly CursorResult<FetchPartition>[]
> {
  return (request, measurement) => ({
    request: { ...request, round: { ...request.round, onWake: measurement.restart } },
    amend(results) {
      for (const { requested, result } of results) {
        const error = "error" in result ? result.error : null;
        const fetchedBytes = "error" in result ? 0 : result.sizeBytes;
        const fetchedRecords = "error" in result ? 0 : countsOf(result).records;
        measurement.onPartition({
          topicId: requested.topicId,
          error,
          fetchedBytes,
          fetchedRecords,
        });
      }
      return results;
    },
  });
}
