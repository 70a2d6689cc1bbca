import { failure, quoted } from "@sordini/base";
import { operation } from "@sordini/broker/feature";
import {
  type ChangeResult,
  contentBytesOf,
  type ScheduleCounts,
} from "@sordini/coordinators/scheduler";
import { clusterResource, topicResource } from "@sordini/metadata";
import type { AlterScheduleRequest } from "./scheduler/types.ts";
import type { QueueCore } from "./core.ts";

/**
 * Schedules, replaces and cancels records. It is authorized and charged like a produce request. A
 * repeating job outlives its author's permissions and quota, so it also needs AlterConfigs.
 */
export const alterSchedule = operation<AlterScheduleRequest, readonly ChangeResult[], QueueCore>({
  authorize(request, permissions) {
    const topic = topicResource(request.topic);
    const denial = permissions.check("write", topic);
    if (denial !== null) return denial;
    if (request.isImport) return permissions.check("alter", clusterResource);
    // `check` audits a denial, which an ordinary delayed job must not cause.
    const mayRepeat = request.changes.some(({ cron }) => cron)
      ? permissions.check("alterConfigs", topic) === null
      : permissions.allows("alterConfigs", topic);
    if (mayRepeat) return null;
    const repeatDenial = failure(
      "TOPIC_AUTHORIZATION_FAILED",
      `Creating, changing or removing a repeating job needs the alterConfigs permission on topic ` +
        `${quoted(request.topic)}. Grant it, or let the topic's owner make the same call once.`,
    );
    return { request: { ...request, repeatDenial } };
  },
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
