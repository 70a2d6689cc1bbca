import { InvariantViolation } from "../cluster-view.ts";
import type { ReplicaObservation, ReplicaRule } from "./replica-observation.ts";

/**
 * Checks that a log start offset advances only because of retention, DeleteRecords, or another
 * replica's log start (I43). Retention by size must keep at least `retention.bytes`, while
 * retention by time may delete any committed record. Also checks that no later leader serves
 * records whose deletion was acknowledged.
 */
export class LogStarts implements ReplicaRule {
  check(observation: ReplicaObservation): void {
    checkDeleted(observation);
    const { model, nodeId, log, now } = observation;
    if (now.logStart <= model.logStart) return;
    const { retentionMs, retentionBytes } = log.config;
    const isEnough = retentionBytes >= 0 && log.sizeBytes >= retentionBytes;
    const isRequested = now.logStart <= model.deletionRequestedTo;
    if (retentionMs < 0 && !isEnough && !isRequested) {
      const where = `${model.name} on ${nodeId} starts at ${now.logStart}`;
      const what = `keeps ${log.sizeBytes} bytes, but retention.bytes is ${retentionBytes}`;
      throw new InvariantViolation("I43", `${where}, ${what}`);
    }
    model.logStart = now.logStart;
  }
}

function checkDeleted({ model, nodeId, now }: ReplicaObservation): void {
  const isLeader = now.role === "leader" && now.leaderEpoch === model.state?.leaderEpoch;
  if (!isLeader || now.logStart >= model.deletedTo) return;
  const where = `${model.name} on leader ${nodeId} starts at ${now.logStart}`;
  throw new InvariantViolation(
    "I43",
    `${where}, but records below ${model.deletedTo} were deleted`,
  );
}
