import { type Failure, isFailure } from "@sordini/base";
import type { Caller, ListenerSupport, TopicState } from "@sordini/broker";
import type { AclOperation, PartitionRef } from "@sordini/metadata";

/**
 * Returns the id of a requested topic. Depending on its version, a request has either names or ids.
 * The missing field is empty; a missing id may also be `zeroUuid`. A name resolves only if the
 * caller has the permission `needed` on the topic.
 */
export function topicIdOf(
  { broker, caller }: { readonly broker: ListenerSupport; readonly caller: Caller },
  { name, topicId = "" }: { readonly name: string; readonly topicId?: string },
  needed: AclOperation,
): string | Failure {
  if (name === "" && topicId !== "") return topicId;
  const topic = broker.resolveTopic(name, caller, needed);
  return isFailure<TopicState>(topic) ? topic : topic.topicId;
}

/**
 * Runs an operation on the entries that are partitions. Every other entry already is a result, such
 * as the error of an unknown topic. Returns the results of all entries in order.
 */
export async function runForPartitions<Partition extends PartitionRef, Result extends object>(
  entries: readonly (Partition | NoInfer<Result> | Failure)[],
  run: (partitions: readonly Partition[]) => Promise<readonly Result[] | Failure>,
): Promise<Iterator<Result | Failure, never>> {
  const isPartition = (entry: object): entry is Partition => "topicId" in entry;
  const results = await run(entries.filter(isPartition));
  let next = 0;
  const resultOf = (entry: object) => {
    if (!isPartition(entry)) return entry as Result | Failure;
    return isFailure<readonly Result[]>(results) ? results : (results[next++] as Result);
  };
  return entries.map(resultOf).values() as Iterator<Result | Failure, never>;
}
