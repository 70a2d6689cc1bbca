import type { Output } from "../client/calls.ts";
import { type Query, useQuery } from "../client/hooks.ts";

/**
 * Reads the `target` of a `ChangeDialog`. Call it where the topics are shown. It is refreshed as
 * rarely as a page's slowest data, so that it does not get ahead of what the user sees.
 */
export function useTarget(topics: readonly string[]) {
  return useQuery("topics.identify", { topics: [...new Set(topics)] }, { refreshMs: 15_000 });
}

export type TopicTarget = Pick<Query<Output<"topics.identify">>, "data" | "error">;
