import { apis, encodeRequest } from "@sordini/wire";
import type { Target } from "../attack.ts";

// Sound requests of Kafka's protocol, for attacks that need them in numbers.

type Api = Parameters<typeof encodeRequest>[0];

function encode<A extends Api>(
  api: A,
  apiVersion: number,
  request: Parameters<typeof encodeRequest<A>>[2],
): Buffer {
  const header = { apiVersion, correlationId: 1, clientId: "stranger" };
  return Buffer.concat(encodeRequest(api, header, request));
}

export const apiVersionsRequest = encode(apis.apiVersions, 0, {});

/** Null: all topics. */
export function metadataRequest(names: readonly string[] | null): Buffer {
  const topics = names?.map((name) => ({ name })) ?? null;
  return encode(apis.metadata, 5, { topics, allowAutoTopicCreation: true });
}

/** The same record bytes for each partition that the target leads. */
export function kafkaProduceRequest({ topic, partitions }: Target, records: Uint8Array): Buffer {
  const partitionData = partitions.map((index) => ({ index, records }));
  const topicData = [{ name: topic, partitionData }];
  return encode(apis.produce, 8, { acks: -1, timeoutMs: 5_000, topicData });
}

export interface FetchShape {
  readonly maxWaitMs: number;
  /** Of its session: 0 begins one, -1 does without. */
  readonly sessionEpoch: number;
  readonly minBytes?: number;
}

/** From the start of each partition that the target leads. */
export function fetchRequest({ topic, partitions }: Target, shape: FetchShape): Buffer {
  const asked = partitions.map((partition) => ({
    ...{ partition, fetchOffset: 0, partitionMaxBytes: 1 << 20 },
  }));
  const topics = [{ topic, partitions: asked }];
  return encode(apis.fetch, 11, { minBytes: 1, sessionId: 0, ...shape, topics, rackId: "" });
}

/** The length that stands before a request, whatever follows. */
export function lengthOf(bytes: number): Buffer {
  const head = Buffer.alloc(4);
  head.writeInt32BE(bytes);
  return head;
}
