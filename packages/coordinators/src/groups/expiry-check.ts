import type { Draft } from "./draft.ts";

/**
 * Schedules the group's next expiry check one interval from now. Call it when the group may have
 * lost its last member or offset: as in Kafka, it is listed as Empty until a check removes it.
 */
export function scheduleExpiryCheck(draft: Draft): void {
  const intervalMs = draft.context.settings.offsetsRetentionCheckIntervalMs;
  draft.setLive({ ...draft.live, expiryCheckAt: draft.now + intervalMs });
  draft.wakeWithin(intervalMs);
}
