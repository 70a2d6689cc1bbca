// A topic that is deleted by mistake must come back with its last records, not with those of the
// last periodic backup. So a deletion first tries to create a partial backup
// (docs/design/backup.md#states).

import { isFailure, type Millis, within } from "@sordini/base";
import { adminOperations } from "@sordini/broker/feature";
import {
  type DeleteTopics,
  isImporting,
  splitItems,
  topicById,
  topicByName,
  type TopicImage,
  unknownTopicName,
} from "@sordini/metadata";
import type { EventSink } from "@sordini/model";
import { isInternalTopic } from "@sordini/model/internal-topics";
import { affectsTopic } from "../format/backup.ts";
import type { Backups } from "./backups.ts";
import type { BackupContext } from "./context.ts";

/** `backups` is undefined on a broker that lacks the store's URL. */
type DeletionContext = Pick<BackupContext, "clock" | "view" | "sync" | "log"> & {
  readonly backups: Backups | undefined;
  readonly events: EventSink;
};

/** A topic whose last records or offsets may be missing from the store. */
interface Unsaved {
  readonly topic: TopicImage;
  /** It is only logged, because it can name topics and groups that the caller may not see. */
  readonly reason: string;
}

/**
 * A short timeout in the request must not cost a topic its last records. For example, kafkajs sends
 * a timeout of 5 seconds, but like most clients it waits 30 seconds for the response.
 */
const waitMsMin = 15_000;

type DeleteOperation = typeof adminOperations.deleteTopics;

/**
 * Returns the row that replaces the broker's own DeleteTopics. It waits for the backup for at most
 * `waitMsMin` or half of the request's timeout, whichever is longer. If the backup fails, it warns
 * and deletes all the same, because a deletion may be the only repair for a full disk or a
 * partition that is lost.
 */
export function deleteAfterBackup(deletion: DeletionContext): DeleteOperation {
  const { clock, view, sync, backups } = deletion;
  const plain = adminOperations.deleteTopics;
  return {
    ...plain,
    async handle(command, scope) {
      const hasBackups = (view.image.remote.state?.backupAtMs ?? null) !== null;
      const isPeriodic = backups !== undefined && view.setting("sordini.backup.interval.ms") > 0;
      if (!hasBackups && !isPeriodic) return plain.handle(command, scope);
      const startMs = clock.monotonicMs();
      const restOf = (totalMs: Millis) =>
        Math.max(1, Math.ceil(startMs + totalMs - clock.monotonicMs()));
      const { timeoutMs } = scope.context;
      const waitMs = Math.max(waitMsMin, timeoutMs / 2);
      const isCurrent = await sync.barrier(restOf(waitMs));
      const { topicIds } = view.image;
      const unsaved = await backUp(deletion, command, restOf(waitMs));
      // If someone else has deleted a topic meanwhile, its name may belong to a new one by now.
      const names = splitItems(command.names, (name) => {
        const isSame = view.image.topicIds.get(name) === topicIds.get(name);
        return isSame || !isCurrent ? null : unknownTopicName(name);
      });
      const remaining = unsaved.filter(({ topic }) => view.image.topics.has(topic.topicId));
      const restMs = Math.max(restOf(timeoutMs), Math.ceil(timeoutMs / 2));
      const context = { ...scope.context, timeoutMs: restMs };
      const reply = await plain.handle({ ...command, names: names.allowed }, { ...scope, context });
      const isUndecided = isFailure(reply) && reply.error === "REQUEST_TIMED_OUT";
      for (const each of remaining) {
        if (isUndecided || !view.image.topics.has(each.topic.topicId)) warn(deletion, each);
      }
      if (isFailure(reply)) return reply;
      const named = names.merge(reply.topics, (name, error) => ({ name, topicId: null, ...error }));
      return { ...reply, topics: [...named, ...reply.topics.slice(names.allowed.length)] };
    },
  };
}

/** Backs up the topics of a command, and returns those that are incomplete after `waitMs`. */
async function backUp(
  { view, backups }: DeletionContext,
  command: DeleteTopics,
  waitMs: Millis,
): Promise<Unsaved[]> {
  const { image } = view;
  const topics = [
    ...command.names.flatMap((name) => topicByName(image, name) ?? []),
    ...command.topicIds.flatMap((topicId) => topicById(image, topicId) ?? []),
  ].filter(({ name }) => !isInternalTopic(name) && !isImporting(image, name));
  if (topics.length === 0) return [];
  const failAll = (reason: string) => topics.map((topic) => ({ topic, reason }));
  if (backups === undefined) return failAll("sordini.object.store.url is not set");
  const creation = backups.createPartial(topics.map(({ topicId }) => topicId));
  if (!(await within(backups.context, creation, waitMs))) {
    return failAll(`The backup has not finished within ${waitMs} ms`);
  }
  const created = await creation;
  if (isFailure(created)) return failAll(created.message);
  const { gaps = [], problems } = created;
  // The problems that follow those of the gaps are about lost objects.
  const loss = problems[gaps.length];
  return topics.flatMap((topic) => {
    const reason = gaps.find((gap) => affectsTopic(gap, topic.name))?.problem ?? loss;
    return reason === undefined ? [] : { topic, reason };
  });
}

function warn({ log, events, view }: DeletionContext, { topic: { name }, reason }: Unsaved): void {
  log.warn("Deleting a topic without a complete backup", { topic: name, reason });
  const message =
    `The deletion of topic ${name} went ahead without a complete backup, so a restore may lack ` +
    `its last records or offsets. The log of broker ${view.nodeId} has the reason`;
  events.record({ type: "topic.unsaved", topic: name, message });
}
