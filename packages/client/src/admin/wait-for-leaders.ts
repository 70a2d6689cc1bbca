import { Backoff, readinessWaitMsMax } from "@sordini/base";
import type { LeadersContext } from "../cluster/leader-calls.ts";
import { withinDeadline } from "../retries/waiting.ts";
import type { Outcome } from "./items.ts";

/**
 * Waits until every partition of the topics has a leader, so that the caller's next request need
 * not retry. Brokers learn of a topic shortly after the controller commits it. The wait is bounded
 * because a partition may have no live replica.
 */
export async function waitForLeaders(
  { metadata, runtime }: Pick<LeadersContext, "metadata" | "runtime">,
  topics: readonly Outcome<unknown>[],
): Promise<void> {
  const names = topics.filter(({ error }) => error === null).map(({ name }) => name);
  if (names.length === 0) return;
  const backoff = new Backoff(runtime);
  const endMs = runtime.clock.monotonicMs() + readinessWaitMsMax;
  while (runtime.clock.monotonicMs() < endMs) {
    const haveLeaders = metadata.haveLeaders(names);
    if (!(await withinDeadline(runtime, haveLeaders, readinessWaitMsMax)) || (await haveLeaders))
      return;
    await backoff.pause();
  }
}
