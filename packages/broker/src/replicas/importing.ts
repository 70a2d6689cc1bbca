// While a topic is importing, a privileged client fills it with records, offsets and jobs from
// elsewhere, and other clients wait as for an offline partition (docs/design/backup.md#restore).

import { type Failure, failure } from "@sordini/base";
import type { TopicConfig } from "@sordini/metadata";

/** Returns REPLICA_NOT_AVAILABLE, which clients retry, while a partition is being restored. */
export function checkImported(
  partition: { readonly name: string; readonly config: TopicConfig } | undefined,
): Failure | null {
  return partition?.config.isImporting === true ? awaitsImport(partition.name) : null;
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
