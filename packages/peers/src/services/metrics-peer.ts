import { failure, quoted, type Uuid } from "@sordini/base";
import type { BrokerStatistics } from "@sordini/broker";
import type { Handlers, metricsPeerService } from "../rpc/index.ts";
import { requestTimeoutMsMax } from "../limits.ts";
import { orThrow } from "../translate/refuse.ts";

/** Implements MetricsPeerService. It checks no ACLs, so it must be served only to other nodes. */
export function metricsPeerHandlers(
  statistics: Pick<BrokerStatistics, "reportGroups" | "describeBacklogs">,
  clusterId: Uuid,
): Handlers<typeof metricsPeerService> {
  const requireCluster = (given: string): void => {
    if (given === clusterId) return;
    const message = `This is cluster ${clusterId}, but the broker belongs to ${quoted(given)}`;
    orThrow(failure("INCONSISTENT_CLUSTER_ID", message));
  };
  return {
    async reportGroups(request) {
      requireCluster(request.clusterId);
      const { groups, queues = [], omittedCount } = await statistics.reportGroups();
      return {
        omittedCount,
        queues: queues.map((queue) => ({
          ...queue,
          topics: queue.topics.map((topic) => ({ ...topic, partitions: [...topic.partitions] })),
        })),
        groups: groups.map((group) => ({
          ...group,
          lastCommitAgeMs: group.lastCommitAgeMs ?? -1,
          topics: group.topics.map(({ topicId, offsets }) => ({ topicId, offsets: [...offsets] })),
        })),
      };
    },
    async reportBacklogs(request) {
      requireCluster(request.clusterId);
      const searchMs = Math.min(request.searchMs, requestTimeoutMsMax);
      const backlogs = await statistics.describeBacklogs(request.queries, searchMs);
      return {
        backlogs: backlogs.map((backlog) =>
          backlog === null ? {} : { ...backlog, isKnown: true, ageMs: backlog.ageMs ?? -1 },
        ),
      };
    },
  };
}
