import { expireClassicDeadlines } from "./classic/deadlines.ts";
import { type Done, done } from "./commands.ts";
import { updateConsumerGroup } from "./consumer/update.ts";
import type { Draft } from "./draft.ts";
import { expireOffsets } from "./offsets/expire-offsets.ts";
import { nextDeadline } from "./live-group.ts";

/** Handles the group's expired deadlines and offsets, and computes when to wake it next. */
export function planWakeGroup(draft: Draft): Done {
  updateConsumerGroup(draft);
  switch (draft.live.type) {
    case "classic":
      expireClassicDeadlines(draft);
      break;
    case "consumer":
      break; // The update above has handled its deadlines.
  }
  const wakeAt = Math.min(nextDeadline(draft.live), expireOffsets(draft));
  draft.setLive({ ...draft.live, wakeAt });
  return done;
}
