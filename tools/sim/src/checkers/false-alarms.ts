import type { Millis, NodeId } from "@sordini/base";
import { type Image, partitionOf, partitionsOf, topicsOf } from "@sordini/metadata";
import { InvariantViolation } from "./cluster-view.ts";
import type { ReplicationChecker } from "./replication/replication-checker.ts";

/** A verdict uses the last 2.5 seconds of reports, and takes a moment to commit. */
const verdictDelayMsMax = 4_000;

/** Matches a quarantined file of a broker or a controller, and any file of a renamed log. */
const quarantinedPattern = /quarantine|-stray\b|-damaged\b/;

/**
 * I80 requires these copies, because a controller cannot prove that the Raft entries that it gives
 * up were uncommitted. They need no operator: it keeps only the latest, and health ignores them.
 */
const unconfirmedEntriesPattern = /^\/metadata\/quarantine-.*-unconfirmed\./;

/** Checks that a change of the metadata degrades only brokers whose disk was just slow (I100). */
export function checkDegradations(
  {
    before,
    image,
    nowMs,
  }: { readonly before: Image; readonly image: Image; readonly nowMs: Millis },
  slowDisksUntilMs: ReadonlyMap<NodeId, Millis>,
): void {
  for (const { brokerId, degraded } of image.brokers.values()) {
    if (degraded === undefined || before.brokers.get(brokerId)?.degraded !== undefined) continue;
    if (nowMs <= (slowDisksUntilMs.get(brokerId) ?? -Infinity) + verdictDelayMsMax) continue;
    const text = `the healthy broker ${brokerId} was degraded because ${degraded}`;
    throw new InvariantViolation("I100", text);
  }
}

/**
 * Returns patterns for the quarantine directories that I80 requires after a change of the metadata.
 *
 * Suppose that broker 2 leads epoch 0 with an uncommitted tail. Broker 1 is elected for epoch 1,
 * but dies before it leads, so the partition goes offline. It returns without the tail. Every node
 * would see the same if it had committed the tail in epoch 1, and its disk had been rolled back.
 * Only the simulator knows better, so broker 2 must keep a copy. Other leaders in between change
 * nothing, unless they committed a record of their own (figure 8 of the Raft paper).
 *
 * The same holds if broker 1 did lead, but a move had made it the only replica. It then returns
 * without an election by logs, so nothing records which of its epochs are intact.
 *
 * Removing a replica raises the leader epoch even while the partition is offline. The metadata then
 * looks as if the previous epoch had a leader that died, so that case is the same too.
 */
export function requiredCopies(
  { before, image }: { readonly before: Image; readonly image: Image },
  replication: ReplicationChecker,
): RegExp[] {
  const states = topicsOf(before).flatMap((topic) => partitionsOf(topic));
  return states.flatMap((was) => {
    const now = partitionOf(image, was);
    if (now?.leader !== -1 || now.leaderEpoch === was.leaderEpoch) return [];
    const model = replication.committedOf(was);
    const isOnlyReplica = was.replicas.length === 1;
    if (model === undefined || (model.leaders.has(was.leaderEpoch) && !isOnlyReplica)) return [];
    const from = isOnlyReplica ? 0 : model.epochs.lastEpoch;
    const earlier = [...model.leaders.keys()].filter((at) => at >= from && at < was.leaderEpoch);
    const tailEpoch = `(${earlier.join("|")})`;
    const name = String.raw`${was.topicId}-${was.partition}\.\d+-\d+\.${tailEpoch}-unconfirmed`;
    return new RegExp(`^/logs/quarantine/${name}`);
  });
}

/** Describes a file that is quarantined or belongs to a deleted topic, or returns null (I100). */
export function findLeftover(image: Image, paths: readonly string[]): string | null {
  for (const path of paths) {
    if (unconfirmedEntriesPattern.test(path)) continue;
    if (quarantinedPattern.test(path)) return `${path} is quarantined`;
    const [, topicId] = /^\/logs\/([\w-]{22})-\d+/.exec(path) ?? [];
    if (topicId !== undefined && !image.topics.has(topicId)) return `${path} outlives its topic`;
  }
  return null;
}
