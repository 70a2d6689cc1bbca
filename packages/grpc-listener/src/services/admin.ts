import type { BrokerApi } from "@sordini/broker";
import type { adminService, Handlers } from "@sordini/rpc";
import {
  toAlterConfigs,
  toCreatePartitions,
  toCreateTopics,
  toElectLeaders,
  toQuorumChange,
} from "../translate/admin-commands.ts";
import { toQuorumResponse, toAbbreviatedVoters } from "../translate/quorum.ts";
import { orThrow } from "../translate/refuse.ts";
import { outcome } from "../translate/results.ts";
import { describeCluster, describeConfigs, describeLogDirs } from "./describe.ts";
import { groupAdminHandlers } from "./group-admin.ts";
import { type ContextOf, contextsOn } from "./request-context.ts";

type AdminHandlers = Handlers<typeof adminService>;

/** Implements AdminService on one listener of a broker. */
export function brokerAdminHandlers(broker: BrokerApi, listener: string): AdminHandlers {
  const contextOf = contextsOn(listener);
  return {
    ...topicHandlers(broker, contextOf),
    ...clusterHandlers(broker, contextOf),
    ...groupAdminHandlers(broker, contextOf),
    describeCluster: (_, origin) => describeCluster(broker, contextOf(origin)),
    describeConfigs: (request, origin) => describeConfigs(broker, request, contextOf(origin)),
    describeLogDirs: (_, origin) => describeLogDirs(broker, contextOf(origin)),
  };
}

function topicHandlers(broker: BrokerApi, contextOf: ContextOf) {
  return {
    async createTopics(request, origin) {
      const context = contextOf(origin, request.timeoutMs);
      const { topics } = orThrow(await broker.createTopics(toCreateTopics(request), context));
      return { topics: topics.map((topic) => ({ ...topic, ...outcome(topic) })) };
    },
    async deleteTopics({ names, topicIds, timeoutMs }, origin) {
      const command = { kind: "deleteTopics", names, topicIds } as const;
      const { topics } = orThrow(await broker.deleteTopics(command, contextOf(origin, timeoutMs)));
      return { topics: topics.map((topic) => ({ ...topic, ...outcome(topic) })) };
    },
    async createPartitions(request, origin) {
      const context = contextOf(origin, request.timeoutMs);
      const reply = orThrow(await broker.createPartitions(toCreatePartitions(request), context));
      return { topics: reply.topics.map((topic) => ({ ...topic, ...outcome(topic) })) };
    },
    async alterConfigs(request, origin) {
      const context = contextOf(origin, request.timeoutMs);
      const { results } = orThrow(await broker.alterConfigs(toAlterConfigs(request), context));
      return { results: results.map((result) => ({ ...result, ...outcome(result) })) };
    },
    async electLeaders(request, origin) {
      const context = contextOf(origin, request.timeoutMs);
      const { results } = orThrow(await broker.electLeaders(toElectLeaders(request), context));
      return {
        results: results.map((result) => ({
          ...result,
          ...outcome(result),
          leaderId: "leader" in result ? result.leader : -1,
        })),
      };
    },
  } satisfies Partial<AdminHandlers>;
}

function clusterHandlers(broker: BrokerApi, contextOf: ContextOf) {
  return {
    async unregisterBroker({ brokerId, timeoutMs }, origin) {
      const command = { kind: "unregisterBroker", brokerId } as const;
      orThrow(await broker.unregisterBroker(command, contextOf(origin, timeoutMs)));
      return {};
    },
    async finalizeMetadataVersion({ level, validateOnly, timeoutMs }, origin) {
      const command = { kind: "finalizeMetadataVersion", level, validateOnly } as const;
      return orThrow(await broker.finalizeMetadataVersion(command, contextOf(origin, timeoutMs)));
    },
    async describeQuorum(_, origin) {
      return toQuorumResponse(orThrow(await broker.describeQuorum(null, contextOf(origin))));
    },
    async addQuorumVoter(request, origin) {
      const change = toQuorumChange("addVoter", request);
      const context = contextOf(origin, request.timeoutMs);
      return toAbbreviatedVoters(orThrow(await broker.changeQuorum(change, context)));
    },
    async removeQuorumVoter(request, origin) {
      const change = toQuorumChange("removeVoter", request);
      const context = contextOf(origin, request.timeoutMs);
      return toAbbreviatedVoters(orThrow(await broker.changeQuorum(change, context)));
    },
  } satisfies Partial<AdminHandlers>;
}
