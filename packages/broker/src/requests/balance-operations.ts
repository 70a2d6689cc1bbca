import { failure, type NodeId } from "@sordini/base";
import {
  clusterResource,
  type PlanBalanceReply,
  registeredBrokersMax,
  topicResource,
} from "@sordini/metadata";
import { operation } from "./operation.ts";

export interface PlanBalanceRequest {
  /** The brokers to drain. Without any, the plan is that of a balancing run. */
  readonly drain?: readonly NodeId[];
}

/**
 * Returns the moves that a drain or a balancing run has yet to start, and what stands in their way.
 * It changes nothing. It omits the topics that the caller may not describe.
 */
export const planBalance = operation<PlanBalanceRequest, PlanBalanceReply>({
  authorize(request, permissions) {
    const amend = (plan: PlanBalanceReply): PlanBalanceReply => {
      const moves = plan.moves.filter(({ topic }) =>
        permissions.allows("describe", topicResource(topic)),
      );
      return { ...plan, moves, omittedCount: plan.omittedCount + plan.moves.length - moves.length };
    };
    return permissions.check("describe", clusterResource) ?? { request, amend };
  },
  cost: "query",
  handle({ drain = [] }, { core, context }) {
    if (drain.length > registeredBrokersMax) {
      const message = `A request can name at most ${registeredBrokersMax} brokers`;
      return failure("INVALID_REQUEST", message);
    }
    return core.client.planBalance({ kind: "planBalance", drain }, context);
  },
});
