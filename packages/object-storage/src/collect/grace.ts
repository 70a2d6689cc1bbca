// A backup may take half of its own broker's grace period, and the periods differ while a rolling
// restart changes the setting. The broker that deletes objects therefore waits for the longest one.

import type { Millis } from "@sordini/base";
import { internalTimeoutMs, peerMethod } from "@sordini/broker/feature";
import { brokersOf } from "@sordini/metadata";
import * as v from "valibot";
import { callWithin } from "../call-within.ts";
import { quantity } from "../format/index.ts";
import type { CollectContext } from "./context.ts";

/** Returns the broker's `collectGraceMs`. */
export const readGrace = peerMethod({
  name: "readGrace",
  route: "stream",
  request: v.null(),
  response: quantity,
});

/**
 * Resolves to true if `elapsedMs` covers every broker's grace period. A broker that does not
 * respond may still be writing a backup, so it counts as having the longest possible period.
 */
export async function coversEveryGrace(
  context: CollectContext,
  elapsedMs: Millis,
): Promise<boolean> {
  const { view, limits } = context;
  if (elapsedMs >= limits.collectGraceMsMax) return true;
  const calls = brokersOf(view.image).map(({ brokerId: nodeId }) =>
    callWithin(context, readGrace, {
      nodeId,
      request: null,
      timeoutMs: internalTimeoutMs,
    }),
  );
  const replies = await Promise.all(calls);
  return replies.every((graceMs) => typeof graceMs === "number" && graceMs <= elapsedMs);
}
