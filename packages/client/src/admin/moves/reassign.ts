import { apis } from "@sordini/wire";
import { groupByTopic, indexByPartition, partitionName } from "../../cluster/topic-partitions.ts";
import { SordiniError } from "../../errors.ts";
import { invalid } from "../../options/options.ts";
import type { MoveOptions, ReplicaChange } from "../../types/move-admin.ts";
import type { TopicPartition } from "../../types/topic.ts";
import { describeCluster } from "../cluster.ts";
import { type Outcome, partitionOutcomes } from "../items.ts";
import { change, isSordini, type RequestContext } from "../requests.ts";
import { fetchPartitions } from "../topics.ts";
import { originalReplicas } from "../translate.ts";

/** The replicas that a partition should have, or null to cancel its move. */
export type Target = TopicPartition & { readonly replicas: readonly number[] | null };

/** Starts or cancels moves with one request, and returns the outcomes in the order of `targets`. */
export async function reassign(
  context: RequestContext,
  targets: readonly Target[],
  options: MoveOptions,
): Promise<Outcome<ReplicaChange>[]> {
  if (await isSordini(context)) return send(context, targets, options);
  const planned = await plan(context, targets, options);
  if (options.validateOnly) return planned;
  const valid = targets.filter((_, index) => planned[index]?.error === null);
  const failed = (await send(context, valid, options)).filter(({ error }) => error !== null);
  return planned.map((outcome) => failed.find(({ name }) => name === outcome.name) ?? outcome);
}

async function send(
  context: RequestContext,
  targets: readonly Target[],
  { validateOnly, allowReplicationFactorChange = false }: MoveOptions,
): Promise<Outcome<ReplicaChange>[]> {
  const topics = groupByTopic(targets, ({ replicas }) => ({ replicas }));
  const body = { topics, validateOnly, allowReplicationFactorChange };
  const { responses } = await change(context, { api: apis.alterPartitionReassignments, body });
  return partitionOutcomes(targets, responses).map((outcome) => {
    if (outcome.error !== null) return outcome;
    const { topic, partition, from = [], to = [] } = outcome.value;
    return { ...outcome, value: { topic, partition, from, to } };
  });
}

/**
 * Validates the targets for Kafka, which has no dry run and does not report what it has changed.
 * Before 4.1, it also cannot be told to keep the replication factor (KIP-860).
 */
async function plan(
  context: RequestContext,
  targets: readonly Target[],
  { allowReplicationFactorChange }: MoveOptions,
): Promise<Outcome<ReplicaChange>[]> {
  if (indexByPartition(targets).size < targets.length)
    throw invalid("Name each partition only once");
  const stateOf = await fetchPartitions(context, targets);
  const nodeIds = (await describeCluster(context)).brokers.map(({ nodeId }) => nodeId);
  return targets.map(({ replicas, ...named }) => {
    const name = partitionName(named);
    const refuse = (code: SordiniError["code"], message: string) => {
      return { name, error: new SordiniError(code, message, named) };
    };
    const state = stateOf(named);
    if (state === undefined)
      return refuse("UNKNOWN_TOPIC_OR_PARTITION", `Partition ${name} not found`);
    const from = state.replicas.filter((nodeId) => !state.removing.includes(nodeId));
    const to = replicas ?? originalReplicas(state);
    if (replicas === null) {
      const isMoving = state.adding.length + state.removing.length > 0;
      if (!isMoving)
        return refuse("NO_REASSIGNMENT_IN_PROGRESS", `Partition ${name} is not moving`);
    } else if (to.length === 0 || nodeIds.filter((id) => to.includes(id)).length < to.length) {
      const message = `Replicas of ${name} must be distinct brokers among ${nodeIds.join(", ")}`;
      return refuse("INVALID_REPLICA_ASSIGNMENT", message);
    } else if (to.length !== from.length && !allowReplicationFactorChange) {
      const message = `The move would change the replication factor of ${name} to ${to.length}`;
      return refuse("INVALID_REPLICATION_FACTOR", message);
    }
    return { name, error: null, value: { ...named, from, to } };
  });
}
