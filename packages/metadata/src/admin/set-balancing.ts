import type { Failure } from "@sordini/base";
import { auditedCluster } from "../audited-changes.ts";
import { clusterResource } from "../authorization.ts";
import { type Image, isBalancing } from "../image.ts";
import { Draft, type Plan } from "../plan/draft.ts";
import { boolean } from "../command-schemas.ts";
import type { AdminCommandDefinition } from "./definition.ts";

/**
 * Starts or stops a balancing run. The active controller moves replicas until its plan is empty,
 * and then stops the run itself. Moves that have started continue after a stop.
 */
export interface SetBalancing {
  readonly kind: "setBalancing";
  readonly enabled: boolean;
}

export interface SetBalancingReply {
  readonly kind: "setBalancing";
  /** Whether a run was in progress before the command. */
  readonly wasEnabled: boolean;
}

export const setBalancing: AdminCommandDefinition<SetBalancing, SetBalancingReply> = {
  fields: { enabled: boolean },
  authorize: (_, permissions) => permissions.check("alter", clusterResource),
  audit: ({ enabled }) => [
    { resource: auditedCluster, detail: enabled ? "start balancing" : "stop balancing" },
  ],
  plan: planSetBalancing,
  awaitsReplay: true,
};

function planSetBalancing(
  image: Image,
  { enabled }: SetBalancing,
): Plan<SetBalancingReply> | Failure {
  const draft = new Draft(image);
  const wasEnabled = isBalancing(image);
  if (enabled !== wasEnabled) draft.add({ kind: "balancingSet", v: 1, enabled });
  return draft.plan({ kind: "setBalancing", wasEnabled });
}
