import { setImmediate as nextTick } from "node:timers/promises";
import type { ConsumedRecord, RecordMetadata, RedriveSource } from "@sordini/client";
import { EndpointError } from "../failures.ts";
import type { MessagesContext } from "./browse.ts";
import {
  deliveryTimeoutMs,
  redriveDecompressedBytesMax,
  redriveHeadersMax,
  redriveSliceMs,
} from "./limits.ts";
import type { RawRecord } from "./model.ts";

/** Produces one record, and resolves once all in-sync replicas have it. */
export async function sendRecord(
  { client, signal }: MessagesContext,
  topic: string,
  record: RawRecord & { readonly partition?: number | undefined },
): Promise<RecordMetadata> {
  await using producer = client.producer({ deliveryTimeoutMs });
  return await producer.send(topic, record, { signal });
}

/** Returns the options with which a redrive shares the event loop, and ends after `timeLimitMs`. */
export function redriveLimits(
  signal: AbortSignal,
  timeLimitMs: number,
): Omit<RedriveSource, "topic"> {
  let sliceEndsAtMs = performance.now() + redriveSliceMs;
  const startNextSlice = async () => {
    await nextTick();
    sliceEndsAtMs = performance.now() + redriveSliceMs;
  };
  return {
    signal,
    until: AbortSignal.timeout(timeLimitMs),
    maxDecompressedBytes: redriveDecompressedBytesMax,
    onRecord: (letter) => {
      checkHeaderCount(letter);
      return performance.now() < sliceEndsAtMs ? undefined : startNextSlice();
    },
  };
}

/** Refuses a dead letter whose headers would take too long to process on the event loop. */
export function checkHeaderCount(
  record: Pick<ConsumedRecord, "topic" | "partition" | "offset" | "headers">,
): void {
  const { topic, partition, offset, headers } = record;
  if (headers.size <= redriveHeadersMax) return;
  const letter = `The dead letter at offset ${offset} of ${topic}-${partition}`;
  throw new EndpointError(
    `${letter} has more than ${redriveHeadersMax} headers. Use sordini topic redrive instead.`,
  );
}
