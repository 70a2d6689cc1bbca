import { type Failure, isFailure } from "@sordini/base";
import { apis } from "@sordini/wire";
import type { ReassignmentResult } from "@sordini/metadata";
import { outcomeOf, resultAt } from "../translate/outcome.ts";
import { withTimeout } from "../translate/timeouts.ts";
import { checkTopicNameLengths } from "../translate/topic-names.ts";
import { handler } from "./handler.ts";

/**
 * AlterPartitionReassignments v0-1 starts or redirects the moves of partitions, and cancels those
 * with null replicas (KIP-455). Since v1 it can forbid changing the replication factor (KIP-860).
 */
export const alterPartitionReassignments = handler({
  api: apis.alterPartitionReassignments,
  versions: [0, 1],
  operations: ["alterReassignments"],
  async handle({ topics, allowReplicationFactorChange, timeoutMs, validateOnly = false }, context) {
    checkTopicNameLengths(topics);
    const partitions = topics.flatMap(({ name: topic, partitions }) =>
      partitions.map(({ partitionIndex: partition, replicas }) => ({ topic, partition, replicas })),
    );
    const reply = await context.broker.alterReassignments(
      { kind: "alterReassignments", partitions, allowReplicationFactorChange, validateOnly },
      withTimeout(context, timeoutMs),
    );
    const results = isFailure(reply) ? reply : reply.results;
    let index = 0;
    const responses = topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({
        partitionIndex,
        ...fieldsOf(resultAt(results, index++)),
      })),
    }));
    if (isFailure(reply)) return { ...outcomeOf(reply), responses };
    return { errorCode: 0, allowReplicationFactorChange, responses };
  },
});

function fieldsOf(result: ReassignmentResult | Failure) {
  if ("error" in result) return outcomeOf(result);
  return { errorCode: 0, from: result.before, to: result.after };
}
