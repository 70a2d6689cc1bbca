import { InvariantViolation } from "../cluster-view.ts";
import type { ReplicaObservation, ReplicaRule } from "./replica-observation.ts";

/**
 * Checks that a log's epoch history strictly increases and never passes the log end, and that a
 * leader records its epoch first (I21). Also checks that only one process ever leads an epoch
 * (I22). This catches an epoch without appends that is not recorded (B29), and a restarted broker
 * that resumes an epoch.
 */
export class EpochHistories implements ReplicaRule {
  check(observation: ReplicaObservation): void {
    const { model, nodeId, now, before, log } = observation;
    const { name } = model;
    if (now.role === "leader") this.#checkSingleLeader(observation);
    if (now.isBusy) return;
    this.#checkEpochRecorded(observation);
    if (now.epochs === before?.epochs && now.logEnd >= before.logEnd) return;
    const { entries } = now.epochs;
    for (const [i, entry] of entries.entries()) {
      const previous = entries[i - 1];
      const isLater =
        previous === undefined || (entry.epoch > previous.epoch && entry.start > previous.start);
      if (isLater && entry.start <= log.logEnd) continue;
      const text = `${name} on ${nodeId}: epoch ${entry.epoch} starts at ${entry.start}`;
      throw new InvariantViolation("I21", `${text}, but the log ends at ${log.logEnd}`);
    }
  }

  #checkEpochRecorded({ model, nodeId, now }: ReplicaObservation): void {
    const { lastEpoch } = now.epochs;
    if (now.role !== "leader" || lastEpoch === now.leaderEpoch || !now.online) return;
    const text = `${model.name}: ${nodeId} leads epoch ${now.leaderEpoch}, but its log ends in`;
    throw new InvariantViolation("I21", `${text} ${lastEpoch}`);
  }

  #checkSingleLeader({ model, nodeId, incarnation, now }: ReplicaObservation): void {
    const process = `${nodeId}.${incarnation}`;
    const other = model.leaders.get(now.leaderEpoch);
    model.leaders.set(now.leaderEpoch, process);
    if (other === undefined || other === process) return;
    const text = `${model.name}: ${other} and ${process} lead epoch ${now.leaderEpoch}`;
    throw new InvariantViolation("I22", text);
  }
}
