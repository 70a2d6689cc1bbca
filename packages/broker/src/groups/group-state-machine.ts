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
  type Image,
  plan,
  type Plan,
  type PlanContext,
  replayAll,
  replayMarker,
  replayPending,
  rebuild,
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
  replay,
  keysOf: groupIdsOf,
  keyOf: ({ groupId }) => groupId,
  rebuild,
  plan: (state, command, context) => toCoordinatorPlan(plan(state, command, context)),
  wakeAt: ({ liveGroups }, groupId) => liveGroups.get(groupId)?.wakeAt ?? Number.POSITIVE_INFINITY,
  wakeCommand: (groupId) => ({ kind: "wakeGroup", groupId }),
  revalidateReply,
};

function replay(before: Image, batches: Iterable<LogBatch<CoordinatorRecord>>): Image {
  let image = before;
  // Consecutive plain batches are replayed together, which makes loading faster.
  const plain: CoordinatorRecord[] = [];
  for (const batch of batches) {
    if (batch.kind === "data" && !batch.isTransactional) {
      for (const { record } of batch.records) plain.push(record);
      continue;
    }
    image = replayAll(image, plain.splice(0));
    if (batch.kind === "marker") {
      image = replayMarker(image, batch);
      continue;
    }
    for (const { record } of batch.records) image = replayPending(image, record, batch.producerId);
  }
  return replayAll(image, plain);
}

function toCoordinatorPlan(planned: Plan): CoordinatorPlan<GroupTypes> {
  const { state, records, transaction, reply, deferredReplies, survivesFailedAppend } = planned;
  const isStepwise = reply !== null && !isFailure(reply) && reply.kind === "remaining";
  return {
    state,
    batch: records.length === 0 ? null : { kind: "data", records, transaction },
    reply: isStepwise ? done : reply,
    deferredReplies,
    events: planned.events,
    isPartial: isStepwise && reply.remaining > 0,
    survivesFailedAppend,
  };
}
