import { type Failure, failure } from "@sordini/base";
import type { TopicConfig } from "@sordini/metadata";

/** Returns REPLICA_NOT_AVAILABLE, which clients retry, while a partition is being restored. */
export function checkRestored(
  partition: { readonly name: string; readonly config: TopicConfig } | undefined,
): Failure | null {
  return partition?.config.isRestoring === true ? awaitsRestore(partition.name) : null;
}

/** Returns the retriable error for a client of a topic or partition that is being restored. */
export function awaitsRestore(name: string): Failure {
  const message = `${name} is not available until \`sordini restore\` has finished`;
  return failure("REPLICA_NOT_AVAILABLE", message);
}

/** Returns the error for a restore that tries to change a topic or partition that is open. */
export function notBeingRestored(name: string): Failure {
  return failure("POLICY_VIOLATION", `${name} is not being restored`);
}
