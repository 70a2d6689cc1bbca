import { bounded, type Failure, failure, isFailure } from "@sordini/base";
import { onGroup, operation } from "@sordini/broker/feature";
import { topicResource } from "@sordini/metadata";
import {
  type HandledOffsets,
  type JobChange,
  type JobEntries,
  type JobQuery,
  type LetterQuery,
  parseJobId,
  type TopicQueues,
} from "@sordini/model";
import type { QueueCore } from "./core.ts";
import { entryBytesOf } from "./jobs/entries.ts";
import { demandedPrefixOf } from "./share/dead-letter-topic.ts";

type CheckedQuery = JobQuery & { readonly checkRead?: (topic: string) => Failure | null };

/** Lists a queue's jobs with their contents. It is charged like a fetch. */
export const listJobs = operation<CheckedQuery, JobEntries, QueueCore>({
  authorize(request, permissions) {
    const checkRead = (topic: string) => permissions.check("read", topicResource(topic));
    const denial = onGroup("describe")(request, permissions) ?? checkRead(request.topic);
    return denial ?? { request: { ...request, checkRead } };
  },
  quota: {
    key: "consumer_byte_rate",
    apply: (request, account) => ({
      request,
      amend(page) {
        account.charge(page.jobs.reduce((sum, job) => sum + entryBytesOf(job), 0));
        return page;
      },
    }),
  },
  cost: "query",
  async handle(request, { core, context }) {
    const page = await core.jobs.list(request, context);
    if (isFailure<JobEntries>(page)) return retriable(page);
    // A letter may be in an earlier dead-letter topic of the group, so only the result names it.
    for (const job of page.jobs.map(({ id }) => parseJobId(id))) {
      const denial = job.kind === "dead" ? request.checkRead?.(job.letter.topic) : null;
      if (denial) return denial;
    }
    return page;
  },
});

/** Needs the permissions of a worker. A retry may append a record, so it also needs Write. */
export const changeJob = operation<JobChange, { readonly isChanged: boolean }, QueueCore>({
  authorize(request, permissions) {
    const topic = topicResource(request.topic);
    const denial = onGroup("read")(request, permissions) ?? permissions.check("read", topic);
    return denial ?? (request.action === "retry" ? permissions.check("write", topic) : null);
  },
  audit: ({ groupId, topic, action, id }) => [
    {
      resource: `group:${bounded(groupId)}`,
      detail: `${action} job ${bounded(id)} of topic ${bounded(topic)}`,
    },
  ],
  handle: (request, { core, context }) => core.jobs.change(request, context).then(retriable),
});

/** Tells a redrive what to skip. It reveals only offsets in the dead-letter topic. */
export const listHandledJobs = operation<LetterQuery, HandledOffsets, QueueCore>({
  authorize: ({ letter }, permissions) => permissions.check("read", topicResource(letter.topic)),
  handle: (request, { core, context }) => core.jobs.listHandled(request, context).then(retriable),
});

/** These effects count as settings of the topic, so its owner also sees other teams' groups. */
export const describeTopicQueues = operation<{ readonly topic: string }, TopicQueues, QueueCore>({
  authorize: ({ topic }, permissions) => permissions.check("describeConfigs", topicResource(topic)),
  async handle({ topic }, { core }) {
    const repeating = retriable(await core.jobs.listRepeating(topic));
    if (isFailure(repeating)) return repeating;
    const retentionDelayMs = core.view.setting("sordini.queue.retention.delay.ms");
    return { retainingGroups: core.retention.groupsOf(topic), retentionDelayMs, ...repeating };
  },
});

/** Lets a worker name its dead-letter topic without the permission to read a broker's configs. */
export const findDeadLetterPrefix = operation<object, { readonly prefix: string }, QueueCore>({
  authorize: () => null,
  handle: (_, { core }) => ({ prefix: demandedPrefixOf(core.view) }),
});

/** Makes the client retry if another broker was unreachable, because a successor will take over. */
function retriable<Result extends object>(result: Result | Failure): Result | Failure {
  if (!isFailure(result) || result.error !== "BROKER_NOT_AVAILABLE") return result;
  const message = `A broker that has the queue's state is unavailable: ${result.message}`;
  return failure("LEADER_NOT_AVAILABLE", message);
}
