import { failure, isFailure } from "@sordini/base";
import type { BrokerApi, RequestContext } from "@sordini/broker";
import type { ReceivedRequestOf, ResponseOf, transactionService } from "@sordini/rpc";
import { commitOutcome, toNewOffsets } from "../translate/offset-commits.ts";
import { requireProducer } from "../translate/producer.ts";
import { outcome } from "../translate/results.ts";

/** Implements CommitOffsets of TransactionService, which the group's coordinator serves. */
export async function commitOffsets(
  broker: BrokerApi,
  request: ReceivedRequestOf<typeof transactionService.commitOffsets>,
  context: RequestContext,
): Promise<ResponseOf<typeof transactionService.commitOffsets>> {
  const { transactionalId, producer, groupId, memberId, memberEpoch } = request;
  const offsets = toNewOffsets(broker, request.offsets);
  if (isFailure<typeof offsets>(offsets)) return outcome(offsets);
  // A producer may know a topic before this broker does, and must not commit without its offsets.
  if (memberId === "" && offsets.length < request.offsets.length) return outcome(unknownTopic);
  const command = {
    kind: "commitOffsets",
    groupId,
    memberId,
    instanceId: null,
    generation: memberEpoch,
    retentionMs: -1,
    offsets,
    transaction: { transactionalId, ...requireProducer(producer), version: 2 },
  } as const;
  const reply = await broker.commitOffsets(command, context);
  // A member got its topics from a coordinator, so a topic that the coordinator does not know has
  // been deleted. This broker may have become the coordinator only during the request, though.
  const sent = new Set(offsets.map(({ topicId }) => topicId));
  const isIncomplete = request.offsets.some(
    ({ topicId }) => !sent.has(topicId) && broker.metadata.topicName(topicId) !== undefined,
  );
  return isIncomplete ? outcome(unknownTopic) : commitOutcome(reply);
}

const unknownTopic = failure(
  "UNKNOWN_TOPIC_ID",
  "The group coordinator does not know the topic of an offset. It is new or has been deleted.",
);
