import type { NodeId } from "@sordini/base";
import { InvariantViolation } from "../cluster-view.ts";
import { firstDifference, type PartitionModel } from "./partition-model.ts";
import type { ReplicaObservation, ReplicaRule } from "./replica-observation.ts";
import { completeReplicas } from "../definitions.ts";

/**
 * Checks that every running in-sync or eligible replica holds everything below the true high
 * watermark, so that any election is safe (I16). This catches a truncation to the high watermark
 * (B26), a replica that rejoins without its log (B33), a recovery that truncates synced records,
 * and a deposed leader that still commits (I22). Logs with `page-cache` durability are exempt by
 * design.
 */
export class LeaderCandidates implements ReplicaRule {
  check(observation: ReplicaObservation): void {
    const { model, nodeId, now, before } = observation;
    const isLeader = now.role === "leader";
    const hasCommitted = isLeader && now.highWatermark !== before?.highWatermark;
    const isElected = isLeader && now.leaderEpoch !== before?.leaderEpoch;
    if (hasCommitted || isElected) {
      checkCandidates(model);
      return;
    }
    const mayBeTruncated =
      before === null || now.logEnd < before.logEnd || now.epochs !== before.epochs;
    if (mayBeTruncated && candidatesOf(model).includes(nodeId)) checkCandidate(model, nodeId);
  }
}

/** Checks every member. Call it when the true high watermark or the committed ISR changes. */
export function checkCandidates(model: PartitionModel): void {
  for (const member of candidatesOf(model)) checkCandidate(model, member);
}

/** A replica with a stale disk can be eligible, but it must catch up before it is in sync. */
function candidatesOf({ state, staleReplicas }: PartitionModel): readonly NodeId[] {
  if (state === null) return [];
  return completeReplicas(state).filter((id) => state.isr.includes(id) || !staleReplicas.has(id));
}

function checkCandidate(model: PartitionModel, member: NodeId): void {
  const log = model.replicas.get(member)?.log;
  if (log === undefined || log.config.durability !== "fsync") return;
  model.staleReplicas.delete(member);
  const set = model.state?.isr.includes(member) === true ? "ISR" : "ELR";
  const { highWatermark: to, epochs, name } = model;
  if (log.logEnd < to) {
    const text = `${name}: ${member} is in the ${set}, but its log ends at ${log.logEnd}`;
    throw new InvariantViolation("I16", `${text} and ${to} is committed`);
  }
  // A replica that copied a compacted log does not know the epochs of removed offsets. The cleaner
  // never removes the last committed record, so only that one is compared.
  const from = log.config.compaction === null ? log.logStart : Math.max(log.logStart, to - 1);
  const offset = firstDifference(epochs, log.epochs, { from, to });
  if (offset === null) return;
  const text = `${name}: ${member} is in the ${set}, but has offset ${offset} from epoch`;
  const [own, committed] = [log.epochs, epochs].map((history) => history.epochOf(offset));
  throw new InvariantViolation("I16", `${text} ${own} instead of epoch ${committed}`);
}
