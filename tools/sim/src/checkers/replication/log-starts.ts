import { InvariantViolation } from "../cluster-view.ts";
import type { ReplicaLook, ReplicaRule } from "./replica-observation.ts";

/**
 * Checks that a log start offset advances only because of retention, DeleteRecords, or another
 * replica's log start (I43). Retention by size must keep at least `retention.bytes`, while
 * retention by time may delete any committed record. Also checks that no later leader serves
 * records whose deletion was acknowledged.
 */
export class LogStarts implements ReplicaRule {
  look(look: ReplicaLook): void {
    checkDeleted(look);
    const { ghost, nodeId, log, now } = look;
    if (now.logStart <= ghost.logStart) return;
    const { retentionMs, retentionBytes } = log.config;
    const isEnough = retentionBytes >= 0 && log.sizeBytes >= retentionBytes;
    const isRequested = now.logStart <= ghost.deletionAsked;
    if (retentionMs < 0 && !isEnough && !isRequested) {
      const where = `${ghost.name} on ${nodeId} starts at ${now.logStart}`;
      const what = `keeps ${log.sizeBytes} bytes, but retention.bytes is ${retentionBytes}`;
      throw new InvariantViolation("I43", `${where}, ${what}`);
    }
    ghost.logStart = now.logStart;
  }
}

function checkDeleted({ ghost, nodeId, now }: ReplicaLook): void {
  const isLeader = now.role === "leader" && now.leaderEpoch === ghost.state?.leaderEpoch;
  if (!isLeader || now.logStart >= ghost.deletedTo) return;
  const where = `${ghost.name} on leader ${nodeId} starts at ${now.logStart}`;
  throw new InvariantViolation("I43", `${where}, but records below ${ghost.deletedTo} were deleted`);
}
