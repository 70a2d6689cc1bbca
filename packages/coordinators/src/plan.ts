import { unreachable } from "@sordini/base";
import { planDeleteGroup } from "./admin/delete-group.ts";
import { planHeartbeat } from "./classic/heartbeat.ts";
import { planJoinGroup } from "./classic/join-group.ts";
import { planLeaveGroup } from "./classic/leave-group.ts";
import { planSyncGroup } from "./classic/sync-group.ts";
import type { GroupCommand, GroupReply } from "./commands.ts";
import { planConsumerHeartbeat, withMemberId } from "./consumer/heartbeat.ts";
import { checkKeyBytes } from "./consumer/key-bytes.ts";
import { Draft, type Plan, type PlanContext } from "./draft.ts";
import { checkRoom } from "./member-bytes.ts";
import { downgrade, isClassicAgain } from "./migration/downgrade.ts";
import { undoLostMigration } from "./migration/lost.ts";
import {
  planHeartbeatInMixedGroup,
  planJoinMixedGroup,
  planLeaveMixedGroup,
  planSyncMixedGroup,
} from "./migration/mixed-group.ts";
import { planUpgrade } from "./migration/upgrade.ts";
import { planCommitOffsets } from "./offsets/commit-offsets.ts";
import { planDeleteOffsets, planForgetTopic } from "./offsets/forget-offsets.ts";
import type { CoordinatorState } from "./state.ts";
import { planWakeGroup } from "./wake-group.ts";

/**
 * Decides what `command` does to `state`, and changes nothing. The state must hold every plan that
 * was made before. Reply and waking answers leave after the records have committed; if they do not,
 * everybody whom the plan answers is told so instead, and the group must be woken.
 */
export function plan(state: CoordinatorState, command: GroupCommand, context: PlanContext): Plan {
  const draft = new Draft(state, command.groupId, context);
  undoLostMigration(draft);
  const before = draft.consumerGroup?.members;
  const reply = decide(draft, command);
  const { consumerGroup } = draft;
  if (consumerGroup !== undefined && consumerGroup.members !== before) {
    if (isClassicAgain(consumerGroup)) downgrade(draft, consumerGroup);
  }
  const planned = draft.plan(reply);
  const refused =
    checkKeyBytes(draft, before) ??
    checkRoom(command, { before: state, after: planned.state }, context);
  return refused === null ? planned : new Draft(state, command.groupId, context).plan(refused);
}

function decide(draft: Draft, command: GroupCommand): GroupReply | null {
  // Its coordinator assigns, whichever protocol a member speaks.
  const isMixed = (draft.consumerGroup?.members.size ?? 0) > 0;
  switch (command.kind) {
    case "joinGroup":
      return isMixed ? planJoinMixedGroup(draft, command) : planJoinGroup(draft, command);
    case "syncGroup":
      return isMixed ? planSyncMixedGroup(draft, command) : planSyncGroup(draft, command);
    case "heartbeat":
      return isMixed ? planHeartbeatInMixedGroup(draft, command) : planHeartbeat(draft, command);
    case "leaveGroup":
      return isMixed ? planLeaveMixedGroup(draft, command) : planLeaveGroup(draft, command);
    case "consumerHeartbeat":
      return command.memberEpoch === 0 && draft.roster.members.size > 0
        ? planUpgrade(draft, withMemberId(draft, command))
        : planConsumerHeartbeat(draft, withMemberId(draft, command));
    case "commitOffsets":
      return planCommitOffsets(draft, command);
    case "deleteOffsets":
      return planDeleteOffsets(draft, command);
    case "forgetTopic":
      return planForgetTopic(draft, command);
    case "deleteGroup":
      return planDeleteGroup(draft);
    case "wakeGroup":
      return planWakeGroup(draft);
    default:
      return unreachable(command);
  }
}
