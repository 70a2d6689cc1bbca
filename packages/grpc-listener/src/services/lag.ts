import { isFailure, quoted } from "@sordini/base";
import {
  type Backlog,
  type BrokerApi,
  chunksOf,
  internalTimeoutMs,
  mapInSlices,
  type RequestContext,
} from "@sordini/broker";
import { groupResource } from "@sordini/metadata";
import {
  EncodedMessage,
  type Handlers,
  type lagService,
  type ReceivedRequestOf,
  sordini,
} from "@sordini/rpc";
import { entriesPerStepMax } from "../limits.ts";
import { invalidRequest, orThrow } from "../translate/refuse.ts";
import { failureFields } from "../translate/results.ts";
import { fetchOffsets } from "./group.ts";
import { describeGroup } from "./group-admin.ts";
import { contextsOn } from "./request-context.ts";

const { DescribeBacklogsResponse } = sordini.operations.v1;

/** Implements LagService on one listener. */
export function lagHandlers(broker: BrokerApi, listener: string): Handlers<typeof lagService> {
  const contextOf = contextsOn(listener);
  return {
    describeBacklogs: (request, origin) =>
      describeBacklogs(broker, request, contextOf(origin, request.timeoutMs)),
    async describeGroupProgress({ groupIds }, origin) {
      const context = contextOf(origin, internalTimeoutMs);
      refuseRepeats(broker, groupIds, context);
      const groups = groupIds.map(async (groupId) => {
        const [description, committed] = await Promise.all([
          describeGroup(broker, groupId, context),
          fetchOffsets(broker, { groupId, partitions: [], requireStable: false }, context),
        ]);
        return { description, committed };
      });
      return { groups: await Promise.all(groups) };
    },
  };
}

/** Throws if a group is named twice, because the response would repeat all of its offsets. */
function refuseRepeats(broker: BrokerApi, groupIds: readonly string[], context: RequestContext) {
  const repeated = groupIds.find((groupId, index) => groupIds.indexOf(groupId) !== index);
  if (repeated === undefined) return;
  // As in other requests, a missing permission takes precedence over invalid input.
  orThrow(broker.checkPermission(context.caller, "describe", groupResource(repeated)) ?? {});
  throw invalidRequest(`The request names the group ${quoted(repeated)} more than once`);
}

async function describeBacklogs(
  broker: BrokerApi,
  { positions }: ReceivedRequestOf<typeof lagService.describeBacklogs>,
  context: RequestContext,
): Promise<EncodedMessage> {
  const failed = failureFields(broker, context.caller.listener);
  const parts = await broker.describeBacklogs(positions, context, (results, pause) =>
    mapInSlices(chunksOf(results, entriesPerStepMax), pause, (chunk) => {
      const backlogs = chunk.map((each) => (isFailure<Backlog>(each) ? failed(each) : each));
      return DescribeBacklogsResponse.encode({ backlogs }).finish();
    }),
  );
  return new EncodedMessage(orThrow(parts));
}
