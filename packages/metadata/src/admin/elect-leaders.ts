import {
  entriesPerRequestMax,
  type Failure,
  failure,
  itemsPerTickMax,
  type NodeId,
  quoted,
  type Steps,
} from "@sordini/base";
import { type AuditedChange, auditedCluster } from "../audited-changes.ts";
import { clusterResource } from "../authorization.ts";
import { type Image, isLive, partitionsOf, topicByName, topicsOf } from "../image.ts";
import { changesPerPlanMax, partitionsPerPlanMax } from "../limits.ts";
import { Draft, type Plan } from "../plan/draft.ts";
import { electClean, electUnclean, type Leadership, partitionChanged } from "../plan/leadership.ts";
import type { PartitionState } from "../records.ts";
import { int32, list, nullable, oneOf, struct, text } from "../shapes.ts";
import type { AdminCommandDefinition } from "./definition.ts";

export interface ElectLeaders {
  readonly kind: "electLeaders";
  /** `unclean` elects a replica outside the ISR if no ISR member is live. This can lose records. */
  readonly election: "preferred" | "unclean";
  /** Null selects all partitions. The reply then lists only those whose leader changed. */
  readonly partitions: readonly TopicPartition[] | null;
}

export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

export interface ElectLeadersReply {
  readonly kind: "electLeaders";
  readonly results: readonly (ElectedLeader | ElectionFailure)[];
}

export interface ElectedLeader extends TopicPartition {
  readonly leader: NodeId;
}

export interface ElectionFailure extends Failure, TopicPartition {}

export const electLeaders: AdminCommandDefinition<ElectLeaders, ElectLeadersReply> = {
  fields: {
    election: oneOf("preferred", "unclean"),
    partitions: nullable(list(struct({ topic: text, partition: int32 }), entriesPerRequestMax)),
  },
  authorize: (_, permissions) => permissions.check("alter", clusterResource),
  audit: auditElectLeaders,
  plan: planElectLeaders,
  awaitsReplay: false,
};

type Election = ElectLeaders["election"];

/**
 * Elects leaders for the listed partitions, with one result each. If `partitions` is null, it
 * elects wherever needed, in order of topic and partition, up to `changesPerPlanMax` partitions. If
 * a plan reaches this limit, the caller must submit the command again for the rest.
 */
function planElectLeaders(
  image: Image,
  { election, partitions }: ElectLeaders,
): Plan<ElectLeadersReply> | Failure | Steps<Plan<ElectLeadersReply>> {
  if (election !== "preferred" && election !== "unclean") {
    return failure("INVALID_REQUEST", "The election type must be preferred or unclean");
  }
  if (partitions === null) return electWhereNeeded(image, election);
  if (partitions.length > partitionsPerPlanMax) {
    const message = `A request can elect leaders for at most ${partitionsPerPlanMax} partitions`;
    return failure("INVALID_REQUEST", message);
  }
  const draft = new Draft(image);
  const results = partitions.map(({ topic, partition }): ElectedLeader | ElectionFailure => {
    const state = topicByName(draft.image, topic)?.partitions.get(partition);
    if (state === undefined) {
      const message = `Partition ${partition} of topic ${quoted(topic)} does not exist`;
      return { ...failure("UNKNOWN_TOPIC_OR_PARTITION", message), topic, partition };
    }
    const elected = elect(draft.image, state, election);
    if ("error" in elected) return { ...elected, topic, partition };
    draft.add(partitionChanged(state, elected));
    return { topic, partition, leader: elected.leader };
  });
  return draft.plan({ kind: "electLeaders", results });
}

function* electWhereNeeded(image: Image, election: Election): Steps<Plan<ElectLeadersReply>> {
  const draft = new Draft(image);
  const results: ElectedLeader[] = [];
  let seen = 0;
  for (const [topic, state] of allPartitions(image)) {
    seen += 1;
    if (seen % itemsPerTickMax === 0) yield;
    const elected = elect(image, state, election);
    if ("error" in elected) continue;
    draft.add(partitionChanged(state, elected));
    results.push({ topic, partition: state.partition, leader: elected.leader });
    if (results.length === changesPerPlanMax) break;
  }
  return draft.plan({ kind: "electLeaders", results });
}

function* allPartitions(image: Image): Generator<readonly [string, PartitionState], void> {
  for (const topic of topicsOf(image)) {
    for (const state of partitionsOf(topic)) yield [topic.name, state];
  }
}

function elect(image: Image, state: PartitionState, election: Election): Leadership | Failure {
  const mayLead = (id: NodeId) => isLive(image.brokers.get(id));
  return election === "preferred" ? electPreferred(state, mayLead) : electAny(state, mayLead);
}

function electPreferred(
  { replicas, isr, leader }: PartitionState,
  mayLead: (id: NodeId) => boolean,
): Leadership | Failure {
  const preferred = replicas[0] as NodeId;
  if (leader === preferred) {
    return failure("ELECTION_NOT_NEEDED", `Preferred replica ${preferred} is already the leader`);
  }
  if (isr.includes(preferred) && mayLead(preferred)) return { leader: preferred, isr };
  const reason = isr.includes(preferred) ? "not available" : "not in sync";
  return failure("PREFERRED_LEADER_NOT_AVAILABLE", `Preferred replica ${preferred} is ${reason}`);
}

/** An explicit unclean election overrides unclean.leader.election.enable (KIP-460). */
function electAny(
  { replicas, isr, leader }: PartitionState,
  mayLead: (id: NodeId) => boolean,
): Leadership | Failure {
  if (leader !== -1)
    return failure("ELECTION_NOT_NEEDED", `Broker ${leader} is already the leader`);
  const clean = electClean(replicas, isr, mayLead);
  if (clean !== -1) return { leader: clean, isr };
  const unclean = electUnclean(replicas, mayLead);
  if (unclean !== null) return unclean;
  const message = `None of the replicas is available: ${replicas.join(", ")}`;
  return failure("ELIGIBLE_LEADERS_NOT_AVAILABLE", message);
}

function auditElectLeaders(
  command: ElectLeaders,
  reply: ElectLeadersReply | null,
): AuditedChange[] {
  const election = `${command.election} election`;
  if (reply === null) return [{ resource: auditedCluster, detail: election }];
  return reply.results.map((result) => {
    const winner = "leader" in result ? `, won by broker ${result.leader}` : "";
    const detail = `${election} in partition ${result.partition}${winner}`;
    return { resource: `topic:${result.topic}`, detail, result };
  });
}
