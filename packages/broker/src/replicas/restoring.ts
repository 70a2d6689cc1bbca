import { type Failure, failure } from "@sordini/base";
import type { TopicConfig } from "@sordini/metadata";

/** Returns an error while a partition is being restored. Clients retry it in every request. */
export function checkRestored(
  partition: { readonly name: string; readonly config: TopicConfig } | undefined,
): Failure | null {
  if (partition?.config.isRestoring !== true) return null;
  const message = `${partition.name} is not available until \`sordini restore\` has finished`;
  return failure("REPLICA_NOT_AVAILABLE", message);
}
