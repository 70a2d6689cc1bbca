import { type Failure, failure } from "@sordini/base";
import { apis } from "@sordini/wire";
import { requestMsDefault } from "../limits.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { type Context, handler } from "./handler.ts";

/**
 * FindCoordinator v0-6: returns the coordinator of each group. Before v4 it takes only one group.
 *
 * Not done: transactions, whose clients are told so at once.
 */
export const findCoordinator = handler({
  api: apis.findCoordinator,
  versions: [0, 6],
  async handle({ key, keyType, coordinatorKeys }, context) {
    const keys = context.version < batchedSince ? [key] : coordinatorKeys;
    const coordinators = await Promise.all(
      keys.map(async (each) => ({ key: each, ...(await find(each, keyType, context)) })),
    );
    return { ...nowhere(noTransactions), ...coordinators[0], coordinators };
  },
});

const batchedSince = 4;
const group = 0;
const transaction = 1;
/**
 * librdkafka asks again until its time is over, after any error but a refused authorization. Of
 * those this is the one whose message the Java client shows as well.
 */
const noTransactions = failure(
  "CLUSTER_AUTHORIZATION_FAILED",
  "transactions are not supported yet: remove transactional.id",
);

async function find(groupId: string, keyType: number, { broker, caller }: Context) {
  if (keyType === transaction) return nowhere(noTransactions);
  if (keyType !== group) {
    return nowhere(failure("INVALID_REQUEST", `key type ${keyType}: that of groups is ${group}`));
  }
  const call = { caller, timeoutMs: requestMsDefault };
  const nodeId = await broker.groups.coordinatorOf(groupId, call);
  if (typeof nodeId !== "number") return nowhere(nodeId);
  const place = broker.metadata.endpointOf(nodeId, caller.listener);
  if (place === undefined) return nowhere(notHere);
  return { nodeId, host: place.host, port: place.port, errorCode: 0, errorMessage: null };
}

const notHere = failure(
  "COORDINATOR_NOT_AVAILABLE",
  "the group's coordinator does not listen under the name of this listener",
);

function nowhere(why: Failure) {
  return { nodeId: -1, host: "", port: -1, ...outcomeOf(why) };
}
