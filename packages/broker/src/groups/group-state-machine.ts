import { isFailure } from "@sordini/base";
import {
  type CoordinatorRecord,
  type CoordinatorState,
  decodeRecord,
  done,
  emptyState,
  encodeRecord,
  type GroupCommand,
  groupIdsOf,
  type GroupReply,
  plan,
  type Plan,
  type PlanContext,
  replayAll,
  restore,
  revalidateReply,
} from "@sordini/coordinators";
import type { LogBatch } from "../coordinator/batch-codec.ts";
import type { CoordinatorPlan, StateMachine } from "../coordinator/state-machine.ts";

export interface GroupTypes {
  readonly state: CoordinatorState;
  readonly command: GroupCommand;
  readonly reply: GroupReply;
  readonly record: CoordinatorRecord;
  readonly context: PlanContext;
}

/** The pure group logic of `@sordini/coordinators`, as a state machine keyed by group id. */
export const groupStateMachine: StateMachine<GroupTypes> = {
  emptyState,
  encodeRecord,
  decodeRecord,
  replay: (image, batches) => replayAll(image, recordsOf(batches)),
  keysOf: groupIdsOf,
  keyOf: ({ groupId }) => groupId,
  restore,
  plan: (state, command, context) => toCoordinatorPlan(plan(state, command, context)),
  wakeAt: ({ liveGroups }, groupId) => liveGroups.get(groupId)?.wakeAt ?? Number.POSITIVE_INFINITY,
  wakeCommand: (groupId) => ({ kind: "wakeGroup", groupId }),
  revalidateReply,
};

/** Groups do not support transactional offset commits, so replay ignores markers. */
function* recordsOf(batches: Iterable<LogBatch<CoordinatorRecord>>): Generator<CoordinatorRecord> {
  for (const batch of batches) {
    if (batch.kind === "data") for (const { record } of batch.records) yield record;
  }
}

function toCoordinatorPlan(planned: Plan): CoordinatorPlan<GroupTypes> {
  const { state, records, reply, deferredReplies, survivesFailedAppend } = planned;
  const isStepwise = reply !== null && !isFailure(reply) && reply.kind === "remaining";
  return {
    state,
    batch: records.length === 0 ? null : { kind: "data", records },
    reply: isStepwise ? done : reply,
    deferredReplies,
    isPartial: isStepwise && reply.remaining > 0,
    survivesFailedAppend,
  };
}
