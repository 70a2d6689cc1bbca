import { assert } from "@sordini/base";

// This table decides what a broker does with each of its logs: when a replica leads, follows or
// waits, and when a whole log is quarantined or deleted (docs/design/replica-lifecycle.md).
//
// A row matches if each fact that it names has one of the listed values. Exactly one row matches
// any combination of facts, so the order of the rows does not matter. The broker runs the row's
// action, and consults the table again when that has finished or when a fact has changed.

/** What a broker knows about a replica that the metadata assigns to it. */
export interface ReplicaFacts {
  /**
   * - "absent": No log directory has or lists the log.
   * - "unlisted": The log is absent, but a directory has lost its list of logs.
   * - "unopened": The log exists, and the replica does not use it yet.
   * - "superseded": The log is unopened and salvaged, and another replica is complete.
   * - "salvaged": `sordini log repair` has dropped corrupt records, which left holes.
   * - "corrupt": The log is corrupt or lost, and cannot be repaired in place.
   * - "full": The disk has no space for appends, but can be read.
   * - "failed": The disk has failed, or it is full and the log is corrupt or salvaged.
   * - "intact": The log can be read and written.
   */
  readonly log:
    | "absent"
    | "unlisted"
    | "unopened"
    | "superseded"
    | "salvaged"
    | "corrupt"
    | "full"
    | "failed"
    | "intact";
  /** The broker that the controller has elected. */
  readonly leader: "self" | "other" | "none";
  /**
   * - "complete": The replica is in the ISR or is eligible (KIP-966), so the controller counts on
   *   it to have every committed record.
   * - "sole": It is complete, and the partition has no other replica.
   * - "attached": It has attached in this leader epoch, so the leader may be adding it to the ISR.
   * - "outside": Neither the controller nor the leader counts on its log.
   */
  readonly membership: "complete" | "sole" | "attached" | "outside";
  /** True if the partition has several replicas and has been through a quorum recovery. */
  readonly mayHaveLostMove: boolean;
  /**
   * How the log of a newly elected leader relates to the partition's records in the object store.
   * - "agrees": The log continues those records, or there are none.
   * - "unread": The broker still has to download their end or their producer state.
   * - "unconfigured": It would have to do that, but has no object store.
   * - "diverged": The log ends below their end, or has other records there.
   */
  readonly store: "agrees" | "unread" | "unconfigured" | "diverged";
  /** True if the producer state is loaded, and the log starts no lower than its election says. */
  readonly isLoaded: boolean;
  /** True if the replica has already used or passed the leader epoch that the metadata names. */
  readonly isEpochStale: boolean;
}

/**
 * What a broker knows about a log that belongs to no replica. That includes the old log of a broker
 * that was removed from a partition and is being added again.
 */
export interface UnassignedLogFacts {
  /**
   * What the metadata records about the log.
   * - "topicDeleted": Its topic was deleted.
   * - "removed": A reassignment removed this broker after the log's last leader epoch, and after
   *   the latest quorum recovery.
   * - "complete": This broker is in the ISR again, or is eligible.
   * - "nothing": None of these is recorded.
   */
  readonly metadata: "topicDeleted" | "removed" | "complete" | "nothing";
  /** A log is "empty" if it has never had a record, or no longer exists. */
  readonly log: "empty" | "records" | "corrupt";
  /** True if the log predates a quorum recovery, and the ISR has at most one member. */
  readonly mayBeOnlyCopy: boolean;
  /** True if there is a leader, and each ISR member has verified its log since the removal. */
  readonly isIsrVerified: boolean;
  /** True if whatever the leader lacks is either quarantined or proven to be uncommitted. */
  readonly isCompared: boolean;
}

/** The states of an assigned replica. */
export type ReplicaState =
  | "opening"
  | "missing"
  | "corrupt"
  | "salvaged"
  | "offline"
  | "awaitingStore"
  | "loading"
  | "idle"
  | "follower"
  | "leader"
  | "readOnly";

export type ReplicaAction =
  | "open"
  | "create"
  | "markCorrupt"
  | "leaveIsr"
  | "reportCorruption"
  | "quarantine"
  | "fillHoles"
  | "readStore"
  | "reportNoStore"
  | "quarantineAndRestart"
  | "load"
  | "applyAssignment"
  | "wait";

/** The states of an unassigned log. Only "removed" is not final. */
export type UnassignedLogState = "removed" | "reassigned" | "quarantined" | "deleted";

export type UnassignedLogAction = "verifyIsr" | "compare" | "keep" | "quarantine" | "delete";

/** One row of the table. Its label appears in the broker's debug log and in the simulator. */
export interface LifecycleRow<Facts, State, Action> {
  readonly label: string;
  readonly when: { readonly [Name in keyof Facts]?: Facts[Name] | readonly Facts[Name][] };
  readonly state: State;
  readonly action: Action;
}

export type ReplicaRow = LifecycleRow<ReplicaFacts, ReplicaState, ReplicaAction>;
export type UnassignedLogRow = LifecycleRow<
  UnassignedLogFacts,
  UnassignedLogState,
  UnassignedLogAction
>;

const missing = ["absent", "unlisted"] as const;
const unusable = ["corrupt", "superseded"] as const;
const readable = ["intact", "full"] as const;
const complete = ["complete", "sole"] as const;
const incomplete = ["attached", "outside"] as const;

/** The first part of the table, for assigned replicas. None of its rows deletes a log. */
export const replicaRows: readonly ReplicaRow[] = [
  // An ordinary replica passes only through these first rows.
  {
    label: "existing-log",
    when: { log: "unopened" },
    state: "opening",
    action: "open",
  },
  {
    // A broker with a replaced disk does not get here, because it leaves the ISR when it registers.
    label: "new-partition",
    when: { log: "absent", membership: complete, mayHaveLostMove: false },
    state: "opening",
    action: "create",
  },
  {
    label: "new-replica",
    when: { log: missing, membership: incomplete },
    state: "opening",
    action: "create",
  },
  {
    // Without its producer state, a leader would store a retry twice (I27).
    label: "elected",
    when: { log: readable, leader: "self", store: "agrees", isLoaded: false },
    state: "loading",
    action: "load",
  },
  {
    label: "leading",
    when: { log: "intact", leader: "self", store: "agrees", isLoaded: true, isEpochStale: false },
    state: "leader",
    action: "applyAssignment",
  },
  {
    label: "following",
    when: { log: "intact", leader: "other", isEpochStale: false },
    state: "follower",
    action: "applyAssignment",
  },
  {
    // The broker reports the log to the controller, which elects the most complete one.
    label: "no-leader",
    when: { log: ["intact", "salvaged"], leader: "none" },
    state: "idle",
    action: "applyAssignment",
  },

  // The metadata is older than the replica, which therefore waits for the next leader epoch.
  {
    // Leading would reuse offsets of that epoch.
    label: "stale-election",
    when: { log: readable, leader: "self", store: "agrees", isLoaded: true, isEpochStale: true },
    state: "idle",
    action: "applyAssignment",
  },
  {
    // Following would truncate the records of a later epoch.
    label: "stale-leader",
    when: { log: "intact", leader: "other", isEpochStale: true },
    state: "idle",
    action: "applyAssignment",
  },

  // The disk takes no appends (I26).
  {
    // Consumers are still served when the disks of all replicas are full.
    label: "full-leader",
    when: { log: "full", leader: "self", store: "agrees", isLoaded: true, isEpochStale: false },
    state: "readOnly",
    action: "applyAssignment",
  },
  {
    label: "full-follower",
    when: { log: "full", leader: ["other", "none"] },
    state: "offline",
    action: "wait",
  },
  {
    label: "failed-disk",
    when: { log: "failed" },
    state: "offline",
    action: "wait",
  },

  // The log is lost or corrupt. If an empty log took its place and were elected, the followers
  // would truncate every record (I16). The replica therefore leaves the ISR first.
  {
    label: "lost-log",
    when: { log: "unlisted", membership: complete, mayHaveLostMove: false },
    state: "missing",
    action: "markCorrupt",
  },
  {
    // The broker may have deleted its log for a move that the recovered metadata has forgotten.
    label: "forgotten-move",
    when: { log: missing, membership: complete, mayHaveLostMove: true },
    state: "missing",
    action: "leaveIsr",
  },
  {
    label: "corrupt-in-isr",
    when: { log: unusable, membership: "complete" },
    state: "corrupt",
    action: "leaveIsr",
  },
  {
    // The proposal raises the partition epoch, which voids the leader's proposal to add it.
    label: "corrupt-joining-isr",
    when: { log: unusable, membership: "attached", leader: "other" },
    state: "corrupt",
    action: "leaveIsr",
  },
  {
    // The row "new-replica" matches afterwards, and the replica copies the leader's log.
    label: "corrupt-outside-isr",
    when: { log: unusable, membership: "outside", leader: "other" },
    state: "opening",
    action: "quarantine",
  },
  {
    // Until another replica leads, this log may be the best copy that an operator can salvage.
    label: "corrupt-without-leader",
    when: { log: unusable, membership: incomplete, leader: ["none", "self"] },
    state: "corrupt",
    action: "reportCorruption",
  },
  {
    label: "corrupt-sole-replica",
    when: { log: unusable, membership: "sole" },
    state: "corrupt",
    action: "reportCorruption",
  },

  // No comparison of epochs and offsets reveals the holes of a salvaged log, so it never follows.
  {
    // It leads only after every registered broker that may have the dropped records has responded.
    label: "salvaged-leader",
    when: { log: "salvaged", leader: "self" },
    state: "salvaged",
    action: "fillHoles",
  },
  {
    label: "salvaged-follower",
    when: { log: "salvaged", leader: "other" },
    state: "salvaged",
    action: "markCorrupt",
  },

  // A leader must not reuse the offsets of records in the object store (I95).
  {
    label: "store-unread",
    when: { log: readable, leader: "self", store: "unread" },
    state: "awaitingStore",
    action: "readStore",
  },
  {
    label: "store-unconfigured",
    when: { log: readable, leader: "self", store: "unconfigured" },
    state: "awaitingStore",
    action: "reportNoStore",
  },
  {
    // The local records are copied to the quarantine, and the log restarts at the store's end.
    label: "store-diverged",
    when: { log: "intact", leader: "self", store: "diverged" },
    state: "awaitingStore",
    action: "quarantineAndRestart",
  },
  {
    label: "store-diverged-full",
    when: { log: "full", leader: "self", store: "diverged" },
    state: "offline",
    action: "wait",
  },
];

const removed = { metadata: "removed", mayBeOnlyCopy: false } as const;

/** The second part of the table, for unassigned logs. Only its first three rows delete a log. */
export const unassignedLogRows: readonly UnassignedLogRow[] = [
  {
    label: "topic-deleted",
    when: { metadata: "topicDeleted" },
    state: "deleted",
    action: "delete",
  },
  {
    label: "removed-empty",
    when: { ...removed, log: "empty" },
    state: "deleted",
    action: "delete",
  },
  {
    label: "removed-redundant",
    when: { ...removed, log: "records", isIsrVerified: true, isCompared: true },
    state: "deleted",
    action: "delete",
  },
  {
    // A remaining replica may have a corrupt batch, which it can repair from this log (I78).
    label: "removed-unverified",
    when: { ...removed, log: ["records", "corrupt"], isIsrVerified: false },
    state: "removed",
    action: "verifyIsr",
  },
  {
    // A leader that was elected from outside the ISR may lack committed records (I80).
    label: "removed-uncompared",
    when: { ...removed, log: "records", isIsrVerified: true, isCompared: false },
    state: "removed",
    action: "compare",
  },
  {
    // A corrupt log cannot be compared, so nothing proves that the leader has its records.
    label: "removed-corrupt",
    when: { ...removed, log: "corrupt", isIsrVerified: true },
    state: "quarantined",
    action: "quarantine",
  },
  {
    // The remaining replica may have deleted its own log for a move that was then forgotten.
    label: "removed-last-copy",
    when: { metadata: "removed", mayBeOnlyCopy: true },
    state: "quarantined",
    action: "quarantine",
  },
  {
    // A missing assignment proves nothing: a quorum recovery may have lost the topic or a move.
    label: "stray",
    when: { metadata: "nothing" },
    state: "quarantined",
    action: "quarantine",
  },
  {
    // An unclean election or a quorum recovery has made the controller count on this log again.
    label: "needed-again",
    when: { metadata: "complete" },
    state: "reassigned",
    action: "keep",
  },
];

/** Both parts of the table. */
export const lifecycleRows = [...replicaRows, ...unassignedLogRows];

/** Returns the one row that matches the facts of an assigned replica. */
export function decideReplica(facts: ReplicaFacts): ReplicaRow {
  return decide(replicaRows, facts);
}

/** Returns the one row that matches the facts of a log that belongs to no replica. */
export function decideUnassignedLog(facts: UnassignedLogFacts): UnassignedLogRow {
  return decide(unassignedLogRows, facts);
}

function decide<Facts, State, Action>(
  rows: readonly LifecycleRow<Facts, State, Action>[],
  facts: Facts,
): LifecycleRow<Facts, State, Action> {
  const row = rows.find(({ when }) => {
    for (const name in when) {
      const wanted: unknown = when[name];
      const isMet = Array.isArray(wanted) ? wanted.includes(facts[name]) : wanted === facts[name];
      if (!isMet) return false;
    }
    return true;
  });
  assert(row !== undefined, "a row of the lifecycle must match");
  return row;
}
