import { apis, encodeRequest } from "@sordini/wire";
import type { Target } from "../attack.ts";

// Builds the valid Kafka requests that the attacks send.

type Api = Parameters<typeof encodeRequest>[0];

export function encode<A extends Api>(
  api: A,
  apiVersion: number,
  request: Parameters<typeof encodeRequest<A>>[2],
): Buffer {
  const header = { apiVersion, correlationId: 1, clientId: "attacker" };
  return Buffer.concat(encodeRequest(api, header, request));
}

export const apiVersionsRequest = encode(apis.apiVersions, 0, {});

/** Builds a Metadata request for `names`, or for all topics if `names` is null. */
export function metadataRequest(names: readonly string[] | null): Buffer {
  const topics = names?.map((name) => ({ name })) ?? null;
  return encode(apis.metadata, 5, { topics, allowAutoTopicCreation: true });
}

/** Builds a Produce request with the same records for each partition that the target leads. */
export function kafkaProduceRequest({ topic, partitions }: Target, records: Uint8Array): Buffer {
  const partitionData = partitions.map((index) => ({ index, records }));
  const topicData = [{ name: topic, partitionData }];
  return encode(apis.produce, 8, { acks: -1, timeoutMs: 5_000, topicData });
}

export interface FetchOptions {
  readonly maxWaitMs: number;
  /** The fetch session epoch: 0 creates a session, and -1 fetches without one. */
  readonly sessionEpoch: number;
  readonly minBytes?: number;
}

/** Builds a Fetch request from the start of each partition that the target leads. */
export function fetchRequest({ topic, partitions }: Target, options: FetchOptions): Buffer {
  const requested = partitions.map((partition) => ({
    partition,
    fetchOffset: 0,
    partitionMaxBytes: 1 << 20,
  }));
  const topics = [{ topic, partitions: requested }];
  return encode(apis.fetch, 11, { minBytes: 1, sessionId: 0, ...options, topics, rackId: "" });
}

/** Builds the 4-byte size prefix of a request. */
export function lengthOf(bytes: number): Buffer {
  const head = Buffer.alloc(4);
  head.writeInt32BE(bytes);
  return head;
}
