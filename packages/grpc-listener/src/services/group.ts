import { isFailure } from "@sordini/base";
import { type BrokerApi, internalTimeoutMs, type RequestContext } from "@sordini/broker";
import type { groupService, Handlers, ReceivedRequestOf, ResponseOf } from "@sordini/rpc";
import { outcome } from "../translate/results.ts";
import { GroupSession } from "./group-session.ts";
import { contextsOn } from "./request-context.ts";

/** Implements GroupService on one listener of a broker. */
export function groupHandlers(broker: BrokerApi, listener: string): Handlers<typeof groupService> {
  const contextOf = contextsOn(listener);
  return {
    async findCoordinator({ groupId: key }, origin) {
      const context = contextOf(origin, internalTimeoutMs);
      const found = await broker.findCoordinator({ type: "group", key }, context);
      return isFailure(found) ? outcome(found) : found;
    },
    session: (stream) =>
      void new GroupSession(broker, stream, contextOf(stream, internalTimeoutMs)),
    fetchOffsets: (request, origin) =>
      fetchOffsets(broker, request, contextOf(origin, internalTimeoutMs)),
  };
}

/** Implements FetchOffsets. */
export async function fetchOffsets(
  broker: BrokerApi,
  request: ReceivedRequestOf<typeof groupService.fetchOffsets>,
  context: RequestContext,
): Promise<ResponseOf<typeof groupService.fetchOffsets>> {
  const { groupId, partitions: named, requireStable } = request;
  const partitions = named.length === 0 ? null : named;
  const query = { groupId, partitions, member: null, requireStable };
  const results = await broker.fetchOffsets([query], context);
  const [fetched = []] = isFailure(results) ? [results] : results;
  if (isFailure(fetched)) return outcome(fetched);
  // The response has no error field for a single partition.
  const failed = fetched.find((each) => each.failure !== undefined)?.failure;
  if (failed !== undefined) return outcome(failed);
  const offsets = fetched.map(({ topic, topicId, partition, committed }) => ({
    topicId: topicId ?? "",
    topic,
    partition,
    offset: committed?.offset ?? -1,
    leaderEpoch: committed?.leaderEpoch ?? -1,
    metadata: committed?.metadata ?? "",
    committedAtMs: committed?.committedAt ?? 0,
  }));
  return { offsets };
}
