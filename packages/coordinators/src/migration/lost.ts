import { beginRebalance } from "../classic/rebalance.ts";
import type { Draft } from "../draft.ts";
import { rosterOf } from "../take-over.ts";
import { disbandRoster } from "./upgrade.ts";

/**
 * A change of protocol whose records did not commit leaves the roster of one protocol beside the
 * log of the other, and whoever came next would get partitions that members still have (I39). The
 * log is right: the roster begins anew from it, as under a new coordinator.
 */
export function undoLostMigration(draft: Draft): void {
  const { roster, group, consumerGroup } = draft;
  if ((consumerGroup?.members.size ?? 0) > 0) {
    if (roster.members.size === 0) return;
    disbandRoster(draft);
    draft.wakeWithin(0); // members get their sessions then
    return;
  }
  const wasUpgraded = roster.members.size === 0 && roster.sessions.deadlines.size > 0;
  if (!wasUpgraded || group === undefined || group.members.size === 0) return;
  draft.enroll(rosterOf(group, draft.now));
  beginRebalance(draft); // they may have been called together before
}
