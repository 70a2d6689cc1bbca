// While a topic is importing, a privileged client fills it with records, offsets and jobs from
// elsewhere, and other clients wait as for an offline partition (docs/design/backup.md#restore).

import { type Failure, failure } from "@sordini/base";
import type { TopicConfig } from "@sordini/metadata";

type Configured = { readonly name: string; readonly config: TopicConfig };

/** Returns REPLICA_NOT_AVAILABLE, which clients retry, while a partition is being restored. */
export function checkImported(partition: Configured | undefined): Failure | null {
  return partition?.config.isImporting === true ? awaitsImport(partition.name) : null;
}

/** Like `checkImported`, for queues, which also wait until a mirror is promoted. */
export function checkOpen(partition: Configured): Failure | null {
  return partition.config.isMirrored ? awaitsPromotion(partition.name) : checkImported(partition);
}

/** Returns the retriable error for a client that writes to a mirror or uses it as a queue. */
export function awaitsPromotion(name: string): Failure {
  const message = `${name} is a read-only mirror until you run \`sordini mirror promote\``;
  return failure("REPLICA_NOT_AVAILABLE", message);
}

/** Returns the retriable error for a client of a topic or partition that is being restored. */
export function awaitsImport(name: string): Failure {
  const message = `${name} is not available until \`sordini restore\` has finished`;
  return failure("REPLICA_NOT_AVAILABLE", message);
}

/** Returns the error for a restore that tries to change a topic or partition that is open. */
export function notImporting(name: string): Failure {
  return failure("POLICY_VIOLATION", `${name} is not being restored`);
}
