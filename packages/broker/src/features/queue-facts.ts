import type { Clock } from "@sordini/base";
import { scheduleOverdueMs } from "@sordini/model/health";
import type { Groups } from "../groups/groups.ts";
import { type HealthScope, sampleItems } from "../health-source.ts";
import type { Scheduler } from "../scheduler/scheduler.ts";

/** Counts the queues that this broker coordinates, and finds its overdue scheduled records. */
export async function queueFacts(
  { groups, scheduler, clock }: { groups: Groups; scheduler: Scheduler; clock: Clock },
  scope: HealthScope,
) {
  let queueCount = 0;
  for (const { image } of groups.committedStates()) {
    for (const { type } of image.groups.values()) {
      if (type === "share") queueCount += 1;
      await scope.pause();
    }
  }
  const overdueSchedules = await sampleItems(scope, scheduler.localCounts(), (counts) => {
    const { topic, overdue, nextDueMs } = counts;
    const isOverdue = nextDueMs !== null && clock.wallMs() - nextDueMs > scheduleOverdueMs;
    return isOverdue && { topic, text: `${topic} (${overdue} due)` };
  });
  return { queueCount, overdueSchedules };
}
