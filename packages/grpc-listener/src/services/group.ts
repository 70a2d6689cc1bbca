import { failure, isFailure } from "@sordini/base";
import type { BrokerApi, Call } from "@sordini/broker";
import type { groupService, Handlers, Origin, ReceivedRequestOf, ResponseOf } from "@sordini/rpc";
import { groupCallMs } from "../limits.ts";
import { outcome } from "../translate/results.ts";
import { callersBy } from "./callers.ts";
import { GroupSession } from "./group-session.ts";

/** GroupService over the broker core. `listener` is the name under which clients find brokers. */
export function groupHandlers(broker: BrokerApi, listener: string): Handlers<typeof groupService> {
  const callerOf = callersBy(listener);
  const callOf = (origin: Origin): Call => ({ caller: callerOf(origin), timeoutMs: groupCallMs });
  return {
    findCoordinator: ({ groupId }, origin) => findCoordinator(broker, groupId, callOf(origin)),
    session: (stream) => void new GroupSession(broker, stream, callOf(stream)),
    fetchOffsets: (request, origin) => fetchOffsets(broker, request, callOf(origin)),
  };
}

async function findCoordinator(
  { groups, metadata }: BrokerApi,
  groupId: string,
  call: Call,
): Promise<ResponseOf<typeof groupService.findCoordinator>> {
  const nodeId = await groups.coordinatorOf(groupId, call);
  if (typeof nodeId !== "number") return outcome(nodeId);
  const { listener } = call.caller;
  const endpoint = metadata.endpointOf(nodeId, listener);
  if (endpoint !== undefined) return { nodeId, host: endpoint.host, port: endpoint.port };
  const message = `broker ${nodeId} coordinates the group, and has no listener ${listener}`;
  return outcome(failure("COORDINATOR_NOT_AVAILABLE", message));
}

async function fetchOffsets(
  { groups }: BrokerApi,
  { groupId, partitions: named }: ReceivedRequestOf<typeof groupService.fetchOffsets>,
  call: Call,
): Promise<ResponseOf<typeof groupService.fetchOffsets>> {
  const partitions = named.length === 0 ? null : named;
  const asked = { groupId, partitions, reader: null, requireStable: true };
  const [fetched = []] = await groups.fetchOffsets([asked], call);
  if (isFailure(fetched)) return outcome(fetched);
  const offsets = fetched.map(({ topic, topicId, partition, committed }) => ({
    topicId: topicId ?? "",
    topic,
    partition,
    offset: committed?.offset ?? -1,
    leaderEpoch: committed?.leaderEpoch ?? -1,
    metadata: committed?.metadata ?? "",
  }));
  return { offsets };
}
