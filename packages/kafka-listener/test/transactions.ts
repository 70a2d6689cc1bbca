import { apis } from "@sordini/wire";
import { vi } from "vitest";
import type { Conversation } from "./conversation.ts";

export interface Producer {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
}

export interface TopicPartitions {
  readonly name: string;
  readonly partitions: number[];
}

/** Initializes a transactional producer, and retries while its coordinator is loading. */
export async function initProducer(
  coordinator: Conversation,
  transactionalId: string,
): Promise<Producer> {
  const request = { transactionalId, transactionTimeoutMs: 60_000 };
  const { producerId, producerEpoch } = await vi.waitUntil(
    async () => {
      const response = await coordinator.send(apis.initProducerId, 4, request);
      return response.errorCode === 0 && response;
    },
    { timeout: 60_000 },
  );
  return { transactionalId, producerId, producerEpoch };
}

export function addPartitionsRequest(producer: Producer, topics: TopicPartitions[]) {
  return {
    v3AndBelowTransactionalId: producer.transactionalId,
    v3AndBelowProducerId: producer.producerId,
    v3AndBelowProducerEpoch: producer.producerEpoch,
    v3AndBelowTopics: topics,
  };
}
