import { apis } from "@sordini/wire";
import { errorOf, isUnknownTopic, SordiniError } from "../errors.ts";
import { isFatal } from "../retries/fatal-errors.ts";
import { namesPerRequestMax } from "../limits.ts";
import type { Address } from "../runtime/address.ts";
import { inChunks } from "./chunks.ts";
import type { LeadersContext } from "./leader-calls.ts";
import { metadataRequest } from "./metadata-request.ts";
import type { QueriedPartition } from "./offset-requests.ts";
import { topicIdOf } from "./topic-ids.ts";

export type DeletionContext = Pick<LeadersContext, "brokers" | "metadata">;

/**
 * Resolves if no broker knows any of these partitions, which a group's coordinator does not know.
 * Rejects with the retriable COORDINATOR_LOAD_IN_PROGRESS if a broker knows one or is unreachable.
 *
 * Any number of brokers may not have learned of a new topic, but those that hold its records have.
 * Taking it for deleted would repeat a transaction whose commit was in doubt, or report a commit
 * that was never stored.
 */
export async function confirmDeleted(
  context: DeletionContext,
  partitions: readonly QueriedPartition[],
): Promise<void> {
  const { metadata } = context;
  try {
    await metadata.refresh();
    await Promise.all(metadata.addresses.map((each) => throwIfKnown(context, each, partitions)));
  } catch (cause) {
    if (!(cause instanceof SordiniError) || isFatal(cause)) throw cause;
    // Another broker's network error must not end the session with the coordinator.
    const message = `The group's coordinator lacks a topic that may still exist: ${cause.message}`;
    const { topic, partition } = cause;
    throw new SordiniError("COORDINATOR_LOAD_IN_PROGRESS", message, { topic, partition, cause });
  }
}

async function throwIfKnown(
  { brokers: { connections, requestTimeoutMs: timeoutMs } }: DeletionContext,
  address: Address,
  partitions: readonly QueriedPartition[],
): Promise<void> {
  const byTopic = Map.groupBy(partitions, ({ topic }) => topic);
  const topics = await inChunks([...byTopic.keys()], namesPerRequestMax, async (names) => {
    const request = { api: apis.metadata, body: metadataRequest(names), timeoutMs };
    return (await connections.request(address, request)).topics;
  });
  for (const found of topics) {
    const topic = found.name ?? "";
    if (found.errorCode !== 0) {
      const error = errorOf(found.errorCode, found.errorMessage, { topic });
      if (isUnknownTopic(error)) continue;
      throw error;
    }
    for (const { topicId, partition } of byTopic.get(topic) ?? []) {
      if (found.partitions[partition] === undefined) continue;
      if (topicId && topicId !== topicIdOf(found)) continue;
      const message = `a broker knows ${topic}-${partition}`;
      throw new SordiniError("COORDINATOR_LOAD_IN_PROGRESS", message, { topic, partition });
    }
  }
}
