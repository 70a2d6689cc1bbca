import { isFailure } from "@sordini/base";
import type { ShareResponse } from "@sordini/queues";
import { apis } from "@sordini/wire";
import { outcomeOf } from "../translate/outcome.ts";
import { PartitionErrors } from "../translate/partition-errors.ts";
import {
  byTopicId,
  messageOf,
  noPartitionError,
  shareSubstitutes,
  staleRecordsOf,
  toShareRequest,
} from "../translate/share-requests.ts";
import { handler } from "./handler.ts";

/** ShareAcknowledge v1-2 is a ShareFetch that fetches nothing and cannot open a session. */
export const shareAcknowledge = handler({
  api: apis.shareAcknowledge,
  versions: [1, 2],
  operations: ["shareFetch"],
  async handle(request, context) {
    const response = await context.broker.shareFetch(toShareRequest(request, null), context);
    if (isFailure<ShareResponse>(response)) {
      return { ...outcomeOf(response), responses: [], nodeEndpoints: [] };
    }
    const errors = new PartitionErrors(shareSubstitutes);
    return {
      errorCode: 0,
      acquisitionLockTimeoutMs: response.lockDurationMs,
      responses: byTopicId(response.partitions, (result) => {
        const error = result.acknowledgeError;
        return {
          partitionIndex: result.partition,
          ...(error === null ? noPartitionError : errors.fields(error)),
          errorMessage: messageOf(error),
          staleRecords: staleRecordsOf(result),
        };
      }),
      nodeEndpoints: errors.nodeEndpoints(context),
    };
  },
});
