import { type Millis, quoted } from "@sordini/base";
import { unattendedMs } from "../stuck.ts";
import type { BrokerReport, FeatureFacts, QueueFacts } from "./facts.ts";
import { type Finding, finding } from "./findings.ts";
import type { SkippedHealthChecks } from "./types.ts";
import { listed, merged, sampleAbout } from "./wording.ts";

/** A scheduled record counts as overdue this long after its time, which outlasts a failover. */
export const scheduleOverdueMs: Millis = 60_000;

/** Jobs are about to expire once a backlog has reached this fraction of a retention limit. */
const expiringFraction = 0.8;

/**
 * Says so if the facts do not cover all queues. The brokers' own counts are only a fallback,
 * because they are read later and may include a queue that was created in between.
 */
export function skippedQueues(
  { queues = [], queueCount }: FeatureFacts,
  reports: readonly BrokerReport[],
): SkippedHealthChecks[] {
  const total = queueCount ?? reports.reduce((sum, report) => sum + (report.queueCount ?? 0), 0);
  const checked = queues.filter(({ isPartial }) => isPartial !== true).length;
  if (checked >= total) return [];
  const cause =
    "You may not describe the others or their configs, or their brokers did not respond in time.";
  return [{ checks: ["queues"], reason: `${checked} of ${total} queues were checked. ${cause}` }];
}

/** Finds the queues that lose jobs or make no progress. */
export function checkQueues(queues: readonly QueueFacts[]): Finding[] {
  const sample = (detailOf: (queue: QueueFacts) => string | null) =>
    sampleAbout(
      "queue",
      queues.flatMap((queue) => {
        const detail = detailOf(queue);
        if (detail === null) return [];
        return { name: queue.group, text: `${quoted(queue.group)} (${detail})` };
      }),
    );
  const blocked = sample((queue) => (queue.isDeadLetteringStuck ? likelyCause(queue) : null));
  const sampleTopics = (matches: (topic: QueueFacts["topics"][number]) => boolean) =>
    sample(({ topics }) => {
      const topic = topics.find(matches);
      return topic === undefined ? null : `topic ${topic.name}${topic.isPaused ? ", paused" : ""}`;
    });
  const expiring = sampleTopics(({ retentionUsed }) => retentionUsed > expiringFraction);
  const lost = sampleTopics(({ hasRecentLoss }) => hasRecentLoss);
  const expired = sample((queue) =>
    queue.expired > 0 ? `${counted(queue, "expired")} removed` : null,
  );
  const unattended = sample((queue) => {
    const { workers, waiting, topics } = queue;
    const old = topics.find(({ oldestAgeMs, isPaused }) => !isPaused && oldestAgeMs > unattendedMs);
    return workers === 0 && waiting > 0 && old
      ? `topic ${old.name}, ${counted(queue, "waiting")} waiting`
      : null;
  });
  return [
    ...finding("dead-letters-blocked", blocked, {
      message: `Queues cannot write their dead letters: ${listed(blocked)}`,
      advice:
        "Fix the dead-letter topic. The brokers keep the jobs, and retry while a worker runs.",
    }),
    ...finding("jobs-lost", lost, {
      message: `Unfinished jobs of queues were removed within the last hour: ${listed(lost)}`,
      advice: "Add workers, or raise the topic's `retention.ms` and `retention.bytes`.",
    }),
    ...finding("jobs-expiring", expiring, {
      message: `Retention is about to remove unfinished jobs of queues: ${listed(expiring)}`,
      advice:
        "Raise the topic's retention, add workers, resume a paused queue, or delete an unused one.",
    }),
    ...finding("jobs-expired", expired, {
      message: `Retention or a deletion has removed unfinished jobs of queues: ${listed(expired)}`,
      advice: "Add these jobs again, and raise the topic's retention. A reset clears the count.",
    }),
    ...finding("queues-without-workers", unattended, {
      message: `Queues have old jobs and no worker: ${listed(unattended)}`,
      advice:
        "Start a worker, or remove the queue with `sordini queue delete TOPIC --group GROUP`.",
    }),
  ];
}

/** Finds the topics whose scheduled records are not being delivered. */
export function checkSchedules(reports: readonly BrokerReport[]): Finding[] {
  const overdue = merged(reports.flatMap(({ overdueSchedules }) => overdueSchedules ?? []));
  return finding("scheduled-jobs-overdue", overdue, {
    message: `Scheduled jobs are more than a minute late: ${listed(overdue)}`,
    advice: "Check that these topics accept writes. The brokers keep the jobs, and log the error.",
  });
}

/** A sum that lacks a partition must not pass for the whole. */
function counted(queue: QueueFacts, field: "waiting" | "expired"): string {
  return `${queue.lacksPartitions === true ? "at least " : ""}${queue[field]}`;
}

function likelyCause({ deadLetterTopic: topic, topics }: QueueFacts): string {
  if (topic === null) return "the brokers log the error";
  const { name, missingPrefix, config } = topic;
  if (missingPrefix !== undefined)
    return `topic ${name} lacks the errors.deadletterqueue.topic.name.prefix "${missingPrefix}"`;
  if (topics.some((each) => each.name === name))
    return `it reads its own dead-letter topic ${name}`;
  if (config === null) return `topic ${name} does not exist`;
  if (!config.acceptsDeadLetters)
    return `topic ${name} needs errors.deadletterqueue.group.enable=true`;
  if (config.isCompacted) return `topic ${name} is compacted, so it refuses jobs without a key`;
  if (topics.some(({ messageBytesMax }) => messageBytesMax > config.messageBytesMax)) {
    return `max.message.bytes of topic ${name} may be too low`;
  }
  return `topic ${name} may be unavailable; the brokers log the error`;
}
