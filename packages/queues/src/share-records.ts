import type { TopicId } from "@sordini/base";
import { onGroup, operation } from "@sordini/broker/feature";
import type { ShareRequest, ShareResponse } from "./share/api.ts";
import type { QueueCore } from "./core.ts";

/** Acknowledges and acquires the records of a share group. See `SharePath.serve`. */
export const shareFetch = operation<ShareRequest, ShareResponse, QueueCore>({
  // A session outlives changes of the ACLs, so each acquisition checks them again.
  authorize(request, permissions) {
    const checkGroup = () => onGroup("read")(request, permissions);
    const checkAccess = (topicId: TopicId) => {
      permissions.clearCache();
      return checkGroup() ?? permissions.checkTopicId("read", topicId);
    };
    return checkGroup() ?? { request: { ...request, checkAccess } };
  },
  quota: {
    key: "consumer_byte_rate",
    apply(request, account) {
      const { fetch } = request;
      if (fetch === null || fetch.recordsMax === 0) return null;
      // A throttled request still acknowledges. Small responses keep the pauses short.
      const recordsMax = account.pauseIfInDebt() ? 0 : fetch.recordsMax;
      const bytesMax = Math.min(fetch.bytesMax, Math.ceil(account.burst() / 2));
      return {
        request: { ...request, fetch: { ...fetch, recordsMax, bytesMax } },
        amend(response) {
          account.charge(
            response.partitions.reduce((sum, each) => sum + each.records.sizeBytes, 0),
          );
          return response;
        },
      };
    },
  },
  measure: (request, measurement) => ({
    request: {
      ...request,
      fetch: request.fetch && { ...request.fetch, onWake: measurement.restart },
    },
    amend(response) {
      for (const { topicId, fetchError, records } of response.partitions) {
        measurement.onPartition({
          topicId,
          error: fetchError?.error ?? null,
          fetchedBytes: records.sizeBytes,
          fetchedRecords: records.ranges.reduce((sum, { from, to }) => sum + to - from, 0),
        });
      }
      return response;
    },
  }),
  handle: (request, { core, context }) => core.share.serve(request, context),
});
