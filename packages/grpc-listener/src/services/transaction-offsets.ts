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
  // A member got its topics from this coordinator, so an unknown one has been deleted. Any other
  // producer may know a topic before this broker does, and must not commit without its offsets.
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
  return commitOutcome(await broker.commitOffsets(command, context));
}

const unknownTopic = failure(
  "UNKNOWN_TOPIC_ID",
  "The group coordinator does not know the topic of an offset. It is new or has been deleted.",
);
