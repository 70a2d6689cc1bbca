// A topic that is deleted by mistake must come back with its last records, not with those of the
// last periodic backup. So a deletion first creates a partial backup
// (docs/design/backup.md#states).

import { type Failure, failure, isFailure, type Millis, within } from "@sordini/base";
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
import { isInternalTopic } from "@sordini/model/internal-topics";
import type { Backups } from "./backups.ts";
import type { BackupContext } from "./context.ts";

/** `backups` is undefined on a broker that lacks the store's URL. */
type DeletionContext = Pick<BackupContext, "clock" | "view" | "sync" | "log"> & {
  readonly backups: Backups | undefined;
};

interface Unsaved {
  /** The topics whose last records may be missing from the store. */
  readonly topics: readonly TopicImage[];
  /** It is only logged, because it can name topics and groups that the caller may not see. */
  readonly reason: string;
  readonly refusal: Failure;
}

const consentKey = "remote.log.delete.on.disable";
const consentAdvice = `To delete a topic without that backup, set ${consentKey}=true on it.`;

const backupIsLate = failure(
  "REQUEST_TIMED_OUT",
  "Nothing was deleted, because the backup of the last records has not finished. Try again with " +
    `a longer timeout, or check \`sordini cluster health\`. ${consentAdvice}`,
);
const backupHasFailed = failure(
  "POLICY_VIOLATION",
  "Nothing was deleted, because the last records cannot be backed up to the object store. " +
    `Check \`sordini cluster health\` and the broker's log. ${consentAdvice}`,
);

type DeleteOperation = typeof adminOperations.deleteTopics;

/**
 * Returns the row that replaces the broker's own DeleteTopics. It waits for the backup for at most
 * half of the request's timeout, and refuses the whole request if that lacks a topic's records.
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
      const waitMs = scope.context.timeoutMs / 2;
      const isCurrent = await sync.barrier(restOf(waitMs));
      const { topicIds } = view.image;
      const unsaved = await backUp(deletion, command, restOf(waitMs));
      const refusal = unsaved && checkConsent(deletion, unsaved);
      if (refusal !== null) return refusal;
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

/** Returns null if the backup is complete, or if none is needed. */
async function backUp(
  { view, backups }: DeletionContext,
  command: DeleteTopics,
  waitMs: Millis,
): Promise<Unsaved | null> {
  const { image } = view;
  const topics = [
    ...command.names.flatMap((name) => topicByName(image, name) ?? []),
    ...command.topicIds.flatMap((topicId) => topicById(image, topicId) ?? []),
  ].filter(({ name }) => !isInternalTopic(name) && !isImporting(image, name));
  if (topics.length === 0) return null;
  const failed = { topics, refusal: backupHasFailed };
  if (backups === undefined) return { ...failed, reason: "sordini.object.store.url is not set" };
  const creation = backups.createPartial(topics.map(({ topicId }) => topicId));
  if (!(await within(backups.context, creation, waitMs))) {
    return { topics, refusal: backupIsLate, reason: `It has not finished within ${waitMs} ms` };
  }
  const created = await creation;
  if (isFailure(created)) return { ...failed, reason: created.message };
  const [reason] = created.problems;
  if (reason === undefined) return null;
  const lacking = new Set(created.gaps?.flatMap((gap) => gap.topics));
  return { ...failed, reason, topics: topics.filter(({ name }) => lacking.has(name)) };
}

/** Logs the problem, and returns the refusal unless the deletion may go ahead all the same. */
function checkConsent(
  { view, log, backups }: DeletionContext,
  { topics, reason, refusal }: Unsaved,
): Failure | null {
  const kept = topics.find(
    ({ topicId, name }) => view.image.topics.has(topicId) && !view.topicSetting(name, consentKey),
  );
  // A clone has no backups of its own, and its deletions leave the original's objects alone.
  if (kept !== undefined && backups?.context.remote.isRefused !== true) {
    log.warn("Refused to delete a topic without a backup", { topic: kept.name, reason });
    return refusal;
  }
  log.warn("Deleting a topic without a complete backup", { topic: topics[0]?.name, reason });
  return null;
}
