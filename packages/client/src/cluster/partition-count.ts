import { isDenial, isUnknownTopic, SordiniError } from "../errors.ts";
import type { Metadata } from "./metadata.ts";

interface Lookup {
  readonly metadata: Metadata;
  readonly timeoutMs: number;
  readonly signal: AbortSignal | undefined;
}

/**
 * Returns the size of a topic, or undefined if it is missing or the client may not describe it.
 * Rejects if no broker responds in time.
 */
export async function findPartitionCount(
  { metadata, timeoutMs, signal }: Lookup,
  topic: string,
): Promise<number | undefined> {
  try {
    const { partitions } = await metadata.lookUp(topic, { topicTimeoutMs: 0, timeoutMs, signal });
    return partitions.length;
  } catch (error) {
    if (error instanceof SordiniError && (isUnknownTopic(error) || isDenial(error)))
      return undefined;
    throw error;
  }
}
