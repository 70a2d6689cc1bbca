// A topic that is deleted by mistake must come back with its last records, not with those of the
// last periodic backup. So a deletion first creates a partial backup (docs/design/backup-cut.md).

import { failure, isFailure, type Millis, within } from "@sordini/base";
import { adminOperations } from "@sordini/broker/feature";
import {
  type DeleteTopics,
  isImporting,
  partitionsOf,
  remotePointerOf,
  splitItems,
  topicById,
  topicByName,
  unknownTopicName,
} from "@sordini/metadata";
import { isInternalTopic } from "@sordini/model/internal-topics";
import type { Backups } from "./backups.ts";

const stillUploading = failure(
  "REQUEST_TIMED_OUT",
  "Nothing was deleted, because the last records are still being uploaded to the object store. " +
    "Try again. If this repeats, stop the topics' producers or allow a longer timeout.",
);

type DeleteOperation = typeof adminOperations.deleteTopics;

/**
 * Returns the row that replaces the broker's own DeleteTopics. It waits for the backup for at most
 * half of the request's timeout, because a deletion may be the only way to free a full disk.
 */
export function deleteAfterBackup(backups: Backups): DeleteOperation {
  const { clock, view, sync } = backups.context;
  const plain = adminOperations.deleteTopics;
  return {
    ...plain,
    async handle(command, scope) {
      const hasBackups = (view.image.remote.state?.backupAtMs ?? null) !== null;
      const isPeriodic = view.setting("sordini.backup.interval.ms") > 0;
      if (!hasBackups && !isPeriodic) return plain.handle(command, scope);
      const startMs = clock.monotonicMs();
      const restOf = (totalMs: Millis) =>
        Math.max(1, Math.ceil(startMs + totalMs - clock.monotonicMs()));
      const waitMs = scope.context.timeoutMs / 2;
      const isCurrent = await sync.barrier(restOf(waitMs));
      const { topicIds } = view.image;
      if (!(await backUp(backups, command, restOf(waitMs)))) return stillUploading;
      // If someone else has deleted a topic meanwhile, its name may belong to a new one by now.
      const names = splitItems(command.names, (name) => {
        const isSame = view.image.topicIds.get(name) === topicIds.get(name);
        return isSame || !isCurrent ? null : unknownTopicName(name);
      });
      const context = { ...scope.context, timeoutMs: restOf(scope.context.timeoutMs) };
      const reply = await plain.handle({ ...command, names: names.allowed }, { ...scope, context });
      if (isFailure(reply)) return reply;
      const named = names.merge(reply.topics, (name, error) => ({ name, topicId: null, ...error }));
      return { ...reply, topics: [...named, ...reply.topics.slice(names.allowed.length)] };
    },
  };
}

/** Returns false if the deletion must not go ahead, because the uploads are slow but advancing. */
async function backUp(backups: Backups, command: DeleteTopics, waitMs: Millis): Promise<boolean> {
  const { view, log } = backups.context;
  const { image } = view;
  const topics = [
    ...command.names.flatMap((name) => topicByName(image, name) ?? []),
    ...command.topicIds.flatMap((topicId) => topicById(image, topicId) ?? []),
  ].filter(({ name }) => !isInternalTopic(name) && !isImporting(image, name));
  if (topics.length === 0) return true;
  const created = backups.createPartial(topics.map(({ topicId }) => topicId));
  const problem = created.then((it) => (isFailure(it) ? it.message : it.problems[0]));
  const uploadedEnds = () =>
    topics.flatMap(partitionsOf).map((each) => remotePointerOf(view.image, each)?.end ?? 0);
  await within(backups.context, problem, Math.ceil(waitMs / 2));
  const halfway = uploadedEnds();
  const isInTime = await within(backups.context, problem, Math.ceil(waitMs / 2));
  if (!isInTime && uploadedEnds().some((end, index) => end > (halfway[index] ?? 0))) return false;
  const reason = isInTime ? await problem : `It has not finished within ${waitMs} ms`;
  if (reason === undefined) return true;
  const fields = { topic: topics[0]?.name, topicCount: topics.length, reason };
  log.warn("Deleting a topic without a backup of its last records", fields);
  return true;
}
