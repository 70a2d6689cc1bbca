import { assert, unreachable, type Offset } from "@sordini/base";
import { newFollower } from "./follower.ts";
import { advanceHighWatermark } from "./high-watermark.ts";
import { assignmentCommitted, leaderOutput } from "./isr.ts";
import { newLeader } from "./leader.ts";
import type { Offline, PartitionAssignment, Replica, RoleChange, RoleContext } from "./types.ts";

const noOutput = leaderOutput(false);

/** Creates a replica that has no assignment yet. `highWatermark` is usually the log start. */
export function newReplica(highWatermark: Offset): Offline {
  return { role: "offline", leaderEpoch: -1, partitionEpoch: -1, highWatermark };
}

/**
 * Applies one partition record from the metadata log and returns the resulting role. A record
 * without a newer partition epoch changes nothing.
 *
 * The caller must observe two rules:
 * - It must wait for a running truncation, because a new role starts at the log end.
 * - After a restart, it must pass only metadata that is newer than its own registration. An older
 *   record could make the replica resume an epoch whose last records it lost in the crash. The
 *   check of `log.epochs` catches this only if the start of that epoch was durable.
 */
export function applyAssignment(
  replica: Replica,
  assignment: PartitionAssignment,
  context: RoleContext,
): RoleChange {
  if (assignment.partitionEpoch <= replica.partitionEpoch) return unchanged(replica);
  const { leaderEpoch } = assignment;
  assert(leaderEpoch >= replica.leaderEpoch, "the leader epoch must not decrease");
  assert(assignment.replicas.includes(context.nodeId), `node ${context.nodeId} is not a replica`);
  if (leaderEpoch === replica.leaderEpoch) return applySameEpoch(replica, assignment, context);
  if (replica.role === "follower") {
    assert(replica.phase !== "truncating", "the role cannot change while the log is truncated");
  }
  return applyNewEpoch(replica, assignment, context);
}

/** Returns true if `applyAssignment` would not give the replica the role that it is assigned. */
export function isEpochStale(
  replica: Replica,
  assignment: Pick<PartitionAssignment, "leader" | "leaderEpoch" | "partitionEpoch">,
  { log, nodeId }: Pick<RoleContext, "log" | "nodeId">,
): boolean {
  const { leader, leaderEpoch, partitionEpoch } = assignment;
  // A replica keeps its role until the next leader epoch, also if it has been taken offline.
  if (partitionEpoch <= replica.partitionEpoch || leaderEpoch === replica.leaderEpoch) {
    return replica.role !== (leader === nodeId ? "leader" : "follower");
  }
  // After a restart, the log can be ahead of the metadata, which is then stale. Following that
  // leader would truncate records of a newer epoch, and leading would reuse offsets of an epoch.
  const { lastEpoch } = log.epochs;
  return leader === nodeId ? lastEpoch >= leaderEpoch : lastEpoch > leaderEpoch;
}

/**
 * Takes the replica offline until the next leader epoch, because its log directory failed or the
 * replica is being removed (I26).
 */
export function takeOffline(replica: Replica): RoleChange {
  return becomeOffline(replica, replica);
}

function unchanged(replica: Replica): RoleChange {
  return { replica, kind: "unchanged", beginEpoch: null, failWaiting: false, output: noOutput };
}

function applySameEpoch(
  replica: Replica,
  assignment: PartitionAssignment,
  context: RoleContext,
): RoleChange {
  switch (replica.role) {
    case "leader": {
      const output = assignmentCommitted(replica, assignment, context);
      return { replica, kind: "isrChanged", beginEpoch: null, failWaiting: false, output };
    }
    case "follower":
      assert(
        assignment.leader === replica.leader,
        "the leader cannot change within a leader epoch",
      );
      replica.partitionEpoch = assignment.partitionEpoch;
      return { ...unchanged(replica), kind: "isrChanged" };
    case "offline":
      return becomeOffline(replica, assignment);
    default:
      return unreachable(replica);
  }
}

function applyNewEpoch(
  replica: Replica,
  assignment: PartitionAssignment,
  context: RoleContext,
): RoleChange {
  const { leader } = assignment;
  const { log, nodeId } = context;
  if (leader === null) return becomeOffline(replica, assignment);
  if (isEpochStale(replica, assignment, context)) return becomeOffline(replica, assignment);
  const highWatermark = Math.max(log.logStart, Math.min(replica.highWatermark, log.logEnd));
  if (leader === nodeId) return becomeLeader(assignment, { ...context, highWatermark });
  return {
    replica: newFollower({ ...assignment, leader }, { nodeId, log, highWatermark }),
    kind: "becameFollower",
    beginEpoch: null,
    failWaiting: replica.role === "leader",
    output: noOutput,
  };
}

/**
 * A re-elected leader keeps its waiting produce requests. Its log was not truncated, so their
 * offsets are still valid and will be committed in the new epoch.
 */
function becomeLeader(
  assignment: PartitionAssignment,
  context: RoleContext & { readonly highWatermark: Offset },
): RoleChange {
  const leader = newLeader(assignment, context);
  return {
    replica: leader,
    kind: "becameLeader",
    beginEpoch: leader.leaderEpoch,
    failWaiting: false,
    output: leaderOutput(advanceHighWatermark(leader)),
  };
}

function becomeOffline(
  replica: Replica,
  epochs: { readonly leaderEpoch: number; readonly partitionEpoch: number },
): RoleChange {
  return {
    replica: {
      role: "offline",
      leaderEpoch: epochs.leaderEpoch,
      partitionEpoch: epochs.partitionEpoch,
      highWatermark: replica.highWatermark,
    },
    kind: "becameOffline",
    beginEpoch: null,
    failWaiting: replica.role === "leader",
    output: noOutput,
  };
}
