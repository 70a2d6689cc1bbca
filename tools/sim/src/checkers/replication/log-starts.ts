import { InvariantViolation } from "../cluster-view.ts";
import type { ReplicaFacts, ReplicaObservation, ReplicaRule } from "./replica-observation.ts";

/** A topic with this `retention.ms` gets only current timestamps, so nothing in it expires. */
export const longRetentionMs = 14 * 86_400_000;

/**
 * Checks that a log start offset advances only because of retention, DeleteRecords, or another
 * replica's log start (I43). Retention by size must keep at least `retention.bytes`, while
 * retention by time may delete any committed record. Also checks that no later leader serves
 * records whose deletion was acknowledged, and that neither a follower nor a wrong clock decides a
 * deletion (I81). A tiered partition may also delete the local records that the store has (I98).
 */
export class LogStarts implements ReplicaRule {
  /** A deletion can finish after its leader has become a follower, or has restarted. */
  readonly #pastLeaders = new Map<string, ReplicaFacts>();
  /** How much each log has shrunk since its start last moved. */
  readonly #shrunkBytes = new Map<string, number>();

  check(observation: ReplicaObservation): void {
    checkDeleted(observation);
    const { model, nodeId, log, now, before } = observation;
    const key = `${model.name} ${nodeId}`;
    const asLeader = this.#pastLeaders.get(key);
    if (now.role === "leader") this.#pastLeaders.set(key, now);
    const shrunkBytes = this.#shrunkBytes.get(key) ?? 0;
    if (before?.logStart !== now.logStart) this.#shrunkBytes.delete(key);
    else this.#shrunkBytes.set(key, shrunkBytes + Math.max(0, before.sizeBytes - now.sizeBytes));
    model.localStart = Math.max(model.localStart, now.logStart);
    if (now.logStart <= model.logStart) return;
    if (now.logStart <= model.tieredEnd) {
      // A deletion may finish after tiering was disabled, which gives up the remote records.
      if (model.tieredStart === null) model.logStart = now.logStart;
      return;
    }
    const { retentionMs, retentionBytes } = log.config;
    // As in Kafka, the size includes uncommitted records, which a crash may have removed since.
    const { sizeBytes } = asLeader !== undefined && now.logEnd < asLeader.logEnd ? asLeader : log;
    // Compaction can shrink the kept segments while the new log start is being made durable.
    const isEnough = retentionBytes >= 0 && sizeBytes + shrunkBytes >= retentionBytes;
    const isRequested = now.logStart <= model.deletionRequestedTo;
    const where = `${model.name} on ${nodeId} starts at ${now.logStart}`;
    if (!isRequested && !this.#pastLeaders.has(key)) {
      throw new InvariantViolation("I81", `${where}, although no leader has decided that`);
    }
    if (retentionMs === longRetentionMs && !isEnough && !isRequested) {
      throw new InvariantViolation("I81", `${where}, but no record is older than retention.ms`);
    }
    if (retentionMs < 0 && !isEnough && !isRequested) {
      const what = `keeps ${log.sizeBytes} bytes, but retention.bytes is ${retentionBytes}`;
      throw new InvariantViolation("I43", `${where}, ${what}`);
    }
    model.logStart = now.logStart;
  }
}

function checkDeleted({ model, nodeId, now }: ReplicaObservation): void {
  const isLeader = now.role === "leader" && now.leaderEpoch === model.state?.leaderEpoch;
  const logStart = model.tieredStart ?? now.logStart;
  if (!isLeader || logStart >= model.deletedTo) return;
  const where = `${model.name} on leader ${nodeId} starts at ${logStart}`;
  throw new InvariantViolation(
    "I43",
    `${where}, but records below ${model.deletedTo} were deleted`,
  );
}
