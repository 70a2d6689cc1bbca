import type { StartPosition } from "@sordini/client";

/**
 * Returns words such as " to 2026-11-01T08:00:00.000Z" if the position is a time, and otherwise "".
 * A plan includes them, so that the user sees which instant a date or an age stands for.
 */
export function instantOf(preposition: string, position: StartPosition | undefined): string {
  if (typeof position !== "object" || !("timestampMs" in position)) return "";
  return ` ${preposition} ${new Date(position.timestampMs).toISOString()}`;
}
