import { type Failure, failure } from "@sordini/base";
import type { TopicConfig } from "@sordini/metadata";

/** Returns REPLICA_NOT_AVAILABLE, which clients retry, while a partition is being restored. */
export function checkRestored(
  partition: { readonly name: string; readonly config: TopicConfig } | undefined,
): Failure | null {
  if (partition?.config.isRestoring !== true) return null;
  const message = `${partition.name} is not available until \`sordini restore\` has finished`;
  return failure("REPLICA_NOT_AVAILABLE", message);
}
