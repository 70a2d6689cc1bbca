import { isFailure } from "@sordini/base";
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
