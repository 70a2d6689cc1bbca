import { InvariantViolation } from "../cluster-view.ts";
import type { ReplicaLook, ReplicaRule } from "./replica-observation.ts";

/**
 * I43: no log starts later than retention or an administrator asks for, or than another replica's
 * does. By size that is exact: what is kept is at least what is to be kept. By time, what is
 * committed may go. And what an administrator was told to be deleted is shown by no later leader.
 */
export class LogStarts implements ReplicaRule {
  look(look: ReplicaLook): void {
    checkDeleted(look);
    const { ghost, nodeId, log, now } = look;
    if (now.logStart <= ghost.logStart) return;
    const { retentionMs, retentionBytes } = log.config;
    const isEnough = retentionBytes >= 0 && log.sizeBytes >= retentionBytes;
    const isAsked = now.logStart <= ghost.deletionAsked;
    if (retentionMs < 0 && !isEnough && !isAsked) {
      const where = `${ghost.name} on ${nodeId} starts at ${now.logStart}`;
      const what = `keeps ${log.sizeBytes} bytes, and should ${retentionBytes}`;
      throw new InvariantViolation("I43", `${where}, ${what}`);
    }
    ghost.logStart = now.logStart;
  }
}

function checkDeleted({ ghost, nodeId, now }: ReplicaLook): void {
  const leads = now.role === "leader" && now.leaderEpoch === ghost.state?.leaderEpoch;
  if (!leads || now.logStart >= ghost.deletedTo) return;
  const where = `${ghost.name} on ${nodeId}, which leads, starts at ${now.logStart}`;
  throw new InvariantViolation("I43", `${where}, and was said to be deleted to ${ghost.deletedTo}`);
}
