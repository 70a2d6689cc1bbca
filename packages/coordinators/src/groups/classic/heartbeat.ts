import type { Failure } from "@sordini/base";
import { type Done, done, type Heartbeat } from "../commands.ts";
import type { Draft } from "../draft.ts";
import { rebalancing } from "../errors.ts";
import { checkGeneration, checkMember, renewSession } from "./membership.ts";

/** Renews a classic member's session. It writes no records and takes constant time. */
export function planHeartbeat(draft: Draft, command: Heartbeat): Done | Failure {
  const refused = checkMember(draft, command) ?? checkGeneration(draft, command.generation);
  if (refused !== null) return refused;
  renewSession(draft, command.memberId);
  return draft.membership.round?.kind === "join" ? rebalancing(draft.groupId) : done;
}
