import { type Failure, failure, type NodeId, type Steps } from "@sordini/base";
import { clusterResource } from "../authorization.ts";
import type { Progress } from "../broker-commands.ts";
import { type Image, replicaCountOf } from "../image.ts";
import { notRegistered } from "../plan/brokers.ts";
import { Draft, type Plan, type PlanContext } from "../plan/draft.ts";
import { endProcess, removeFromIsrs } from "../plan/leadership.ts";
import { int32 } from "../command-schemas.ts";
import type { AdminCommandDefinition } from "./definition.ts";

/** Removes a fenced broker permanently. Its replicas stay assigned to its id. */
export interface UnregisterBroker {
  readonly kind: "unregisterBroker";
  readonly brokerId: NodeId;
}

export interface UnregisterBrokerReply extends Progress {
  readonly kind: "unregisterBroker";
  /** The number of replicas that are still assigned to the id, and should be moved away. */
  readonly replicasLeft: number;
}

export const unregisterBroker: AdminCommandDefinition<UnregisterBroker, UnregisterBrokerReply> = {
  fields: { brokerId: int32 },
  authorize: (_, permissions) => permissions.check("alter", clusterResource),
  audit: ({ brokerId }) => [{ resource: `broker:${brokerId}` }],
  plan: planUnregisterBroker,
  awaitsReplay: false,
};

/**
 * Removes a broker permanently. Its replicas are neither in sync nor eligible afterwards, because
 * the id may return with any disk (I72). Returns BROKER_ID_NOT_REGISTERED for an unknown broker,
 * and INVALID_REQUEST for one that is not fenced.
 */
function* planUnregisterBroker(
  image: Image,
  { brokerId }: UnregisterBroker,
  context: PlanContext,
): Steps<Plan<UnregisterBrokerReply> | Failure> {
  const broker = image.brokers.get(brokerId);
  if (broker === undefined) return notRegistered(brokerId);
  if (!broker.fenced) {
    return failure("INVALID_REQUEST", `Broker ${brokerId} is running: stop it first`);
  }
  const draft = new Draft(image);
  const remaining =
    (yield* removeFromIsrs(draft, brokerId, context)) ||
    (yield* endProcess(draft, { brokerId, end: "lostDirectory" }, context));
  if (remaining === 0) {
    draft.add({
      kind: "brokerUnregistered",
      v: 1,
      brokerId,
      brokerEpoch: broker.brokerEpoch,
    });
  }
  const replicasLeft = replicaCountOf(draft.image, brokerId);
  return draft.plan({ kind: "unregisterBroker", remaining, replicasLeft });
}
