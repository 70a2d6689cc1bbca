import { operation } from "@sordini/broker/feature";
import {
  type ChangeResult,
  contentBytesOf,
  type ScheduleCounts,
} from "@sordini/coordinators/scheduler";
import { clusterResource, topicResource } from "@sordini/metadata";
import type { AlterScheduleRequest } from "./scheduler/types.ts";
import type { QueueCore } from "./core.ts";

/** Schedules, replaces and cancels records. It is authorized and charged like a produce request. */
export const alterSchedule = operation<AlterScheduleRequest, readonly ChangeResult[], QueueCore>({
  authorize: ({ topic, isImport = false }, permissions) =>
    permissions.check("write", topicResource(topic)) ??
    (isImport ? permissions.check("alter", clusterResource) : null),
  quota: {
    key: "producer_byte_rate",
    apply({ changes }, account) {
      account.charge(changes.reduce((sum, each) => sum + each.id.length + contentBytesOf(each), 0));
      return null;
    },
  },
  cost: ({ changes }) => changes.length,
  handle(request, { core, context, releaseSlot }) {
    releaseSlot();
    return core.scheduler.alter(request, context);
  },
});

/** Counts the scheduled records of a topic. */
export const describeSchedule = operation<{ readonly topic: string }, ScheduleCounts, QueueCore>({
  authorize: ({ topic }, permissions) => permissions.check("describe", topicResource(topic)),
  handle: ({ topic }, { core, context }) => core.scheduler.describe(topic, context),
});
