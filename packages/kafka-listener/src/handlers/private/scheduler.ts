import { isFailure } from "@sordini/base";
import type { SchedulerFailure } from "@sordini/queues";
import { alterSchedule, describeSchedule } from "@sordini/wire";
import { outcomeOf } from "../../translate/outcome.ts";
import { handler } from "../handler.ts";

/** AlterSchedule schedules, replaces and cancels the delayed records of one topic. */
export const alterScheduleHandler = handler({
  api: alterSchedule,
  versions: [0, 0],
  operations: ["alterSchedule"],
  async handle(request, context) {
    const { timeoutMs } = request;
    const reply = await context.broker.alterSchedule(request, { ...context, timeoutMs });
    if (isFailure(reply)) return { ...refusalOf(reply), results: [] };
    const results = reply.map((result) => {
      const { errorCode, errorMessage } = outcomeOf(result);
      return { errorCode, errorMessage, ...(isFailure(result) ? { isRemoved: false } : result) };
    });
    return { errorCode: 0, results };
  },
});

/** DescribeSchedule counts the delayed records of one topic. */
export const describeScheduleHandler = handler({
  api: describeSchedule,
  versions: [0, 0],
  operations: ["describeSchedule"],
  async handle(request, context) {
    const counts = await context.broker.describeSchedule(request, context);
    if (isFailure(counts)) return refusalOf(counts);
    return { errorCode: 0, ...counts, nextDueMs: counts.nextDueMs ?? -1 };
  },
});

function refusalOf(reason: SchedulerFailure) {
  return { ...outcomeOf(reason), coordinatorId: reason.coordinatorId ?? -1 };
}
