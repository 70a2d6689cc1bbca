// A topic that is deleted by mistake must come back with its last records, not with those of the
// last periodic backup. So a deletion first creates a partial backup (docs/design/backup-cut.md).

import { isFailure, type Millis, within } from "@sordini/base";
import { adminOperations } from "@sordini/broker/feature";
import { type DeleteTopics, isImporting, topicById, topicByName } from "@sordini/metadata";
import { isInternalTopic } from "@sordini/model/internal-topics";
import type { Backups } from "./backups.ts";

const waitMsMax = 15_000;

type DeleteOperation = typeof adminOperations.deleteTopics;

/**
 * Returns the row that replaces the broker's own DeleteTopics. It waits for the backup for at most
 * half of the request's timeout, because a deletion may be the only way to free a full disk.
 */
export function deleteAfterBackup(backups: Backups): DeleteOperation {
  const { clock } = backups.context;
  return {
    ...adminOperations.deleteTopics,
    async handle(command, scope) {
      const deadlineMs = clock.monotonicMs() + scope.context.timeoutMs;
      await backUp(backups, command, Math.min(waitMsMax, Math.floor(scope.context.timeoutMs / 2)));
      const timeoutMs = Math.max(1, Math.ceil(deadlineMs - clock.monotonicMs()));
      const context = { ...scope.context, timeoutMs };
      return adminOperations.deleteTopics.handle(command, { ...scope, context });
    },
  };
}

async function backUp(backups: Backups, command: DeleteTopics, waitMs: Millis): Promise<void> {
  const { view, log } = backups.context;
  const { image } = view;
  const hasBackups = (image.remote.state?.backupAtMs ?? null) !== null;
  if (!hasBackups && view.setting("sordini.backup.interval.ms") === 0) return;
  const topics = [
    ...command.names.flatMap((name) => topicByName(image, name) ?? []),
    ...command.topicIds.flatMap((topicId) => topicById(image, topicId) ?? []),
  ].filter(({ name }) => !isInternalTopic(name) && !isImporting(image, name));
  if (topics.length === 0) return;
  const created = backups.createPartial(topics.map(({ topicId }) => topicId));
  const problem = created.then((it) => (isFailure(it) ? it.message : it.problems[0]));
  const isInTime = await within(backups.context, problem, waitMs);
  const reason = isInTime ? await problem : `It has not finished within ${waitMs} ms`;
  if (reason === undefined) return;
  const fields = { topic: topics[0]?.name, topicCount: topics.length, reason };
  log.warn("Deleting a topic without a backup of its last records", fields);
}
