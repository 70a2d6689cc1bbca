import type { Epoch, Failure, Millis, Offset, TopicId } from "@sordini/base";
import type { TopicPartitions } from "./assignment.ts";

// What can be asked of a group's coordinator, and what it answers. A command concerns one group.
// Versions of Kafka's protocol end at the listener: what a client can do is a field here.

export type GroupCommand =
  | JoinGroup
  | SyncGroup
  | Heartbeat
  | LeaveGroup
  | ConsumerHeartbeat
  | CommitOffsets
  | DeleteOffsets
  | ForgetTopic
  | DeleteGroup
  | WakeGroup;

/** Whom an answer is for that comes later: any number, larger for each new question. */
export type CallId = number;

export type GroupReply =
  | JoinGroupReply
  | SyncGroupReply
  | LeaveGroupReply
  | ConsumerHeartbeatReply
  | CommitOffsetsReply
  | DeleteOffsetsReply
  | Remaining
  | Done
  | Failure;

/** There is nothing to say but that it is so. */
export interface Done {
  readonly kind: "done";
}

export const done: Done = { kind: "done" };

/** So much had no room in one batch: the same command does it once this one has committed. */
export interface Remaining {
  readonly kind: "remaining";
  readonly remaining: number;
}

// -------------------------------------------------------------------------------- classic protocol

/** A way of sharing out that a member knows, with what it has to say to a leader who uses it. */
export interface Protocol {
  readonly name: string;
  readonly metadata: Uint8Array;
}

/** As whom somebody speaks. */
export interface Identity {
  /** "": whoever has the instance id. */
  readonly memberId: string;
  readonly instanceId: string | null;
}

export interface JoinGroup {
  readonly kind: "joinGroup";
  readonly groupId: string;
  readonly call: CallId;
  /** "": it has none yet. */
  readonly memberId: string;
  readonly instanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly sessionTimeoutMs: Millis;
  readonly rebalanceTimeoutMs: Millis;
  readonly protocolType: string;
  /** Those that it likes best first. */
  readonly protocols: readonly Protocol[];
  /** It can be told an id and asked to come again with it (KIP-394). */
  readonly takesMemberId: boolean;
  /** It can be told that it leads a generation that is shared out already (KIP-814). */
  readonly canSkipAssignment: boolean;
}

export interface JoinGroupReply {
  readonly kind: "joinGroup";
  readonly memberId: string;
  readonly generation: number;
  readonly protocolType: string;
  readonly protocol: string;
  readonly leader: string;
  /** For the leader, who is to assign, or at least to know of whom there is. */
  readonly members: readonly JoinedMember[];
  readonly skipAssignment: boolean;
}

export interface JoinedMember {
  readonly memberId: string;
  readonly instanceId: string | null;
  readonly metadata: Uint8Array;
}

/** MEMBER_ID_REQUIRED: come again as `memberId`. */
export interface MemberIdRequired extends Failure {
  readonly memberId: string;
}

export interface SyncGroup extends Identity {
  readonly kind: "syncGroup";
  readonly groupId: string;
  readonly call: CallId;
  readonly generation: number;
  /** Null: the client does not say. */
  readonly protocolType: string | null;
  readonly protocol: string | null;
  /** From the leader. */
  readonly assignments: readonly { readonly memberId: string; readonly assignment: Uint8Array }[];
}

export interface SyncGroupReply {
  readonly kind: "syncGroup";
  readonly protocolType: string;
  readonly protocol: string;
  readonly assignment: Uint8Array;
}

export interface Heartbeat extends Identity {
  readonly kind: "heartbeat";
  readonly groupId: string;
  readonly generation: number;
}

export interface LeaveGroup {
  readonly kind: "leaveGroup";
  readonly groupId: string;
  readonly members: readonly Identity[];
}

export interface LeaveGroupReply {
  readonly kind: "leaveGroup";
  /** In the order in which they were named. */
  readonly members: readonly (Identity & { readonly failure: Failure | null })[];
}

/** The time has come that `wakeAt` told, or the records of a plan did not commit. */
export interface WakeGroup {
  readonly kind: "wakeGroup";
  readonly groupId: string;
}

// ------------------------------------------------------------------------------- consumer protocol

/**
 * All that a member says to a coordinator that assigns (KIP-848). What is null has not changed
 * since it said so last.
 */
export interface ConsumerHeartbeat {
  readonly kind: "consumerHeartbeat";
  readonly groupId: string;
  /** Made by the client; "": by the coordinator, when it joins. */
  readonly memberId: string;
  /** 0: it joins, and has nothing. -1: it leaves. -2: a static member that will be back. */
  readonly memberEpoch: number;
  readonly instanceId: string | null;
  readonly rackId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly rebalanceTimeoutMs: Millis | null;
  readonly subscribedTopicNames: readonly string[] | null;
  /** "": none any more. */
  readonly subscribedTopicRegex: string | null;
  readonly serverAssignor: string | null;
  /**
   * What it reads from, or was told to and may yet begin with: everything else is given to others
   * at once. Null while it is letting go, or has nothing new to say.
   */
  readonly owned: readonly TopicPartitions[] | null;
}

export interface ConsumerHeartbeatReply {
  readonly kind: "consumerHeartbeat";
  readonly memberId: string;
  readonly memberEpoch: number;
  /** When the next heartbeat is expected. */
  readonly heartbeatIntervalMs: Millis;
  /**
   * What it is to have now; null: it has not changed. Whoever has lost an answer says all that
   * there is to say, and hears all.
   */
  readonly assignment: readonly TopicPartitions[] | null;
}

// ----------------------------------------------------------------------------------------- offsets

export interface CommitOffsets extends Identity {
  readonly kind: "commitOffsets";
  readonly groupId: string;
  /** -1: it is no member, but an administrator, or a consumer that shares with nobody. */
  readonly generation: number;
  /** How long they are kept, whatever becomes of the group; -1: as the settings say. */
  readonly retentionMs: Millis;
  readonly offsets: readonly NewOffset[];
}

export interface NewOffset {
  readonly topic: string;
  /** Where the client said it: until this is planned, another topic may have taken the name. */
  readonly topicId?: TopicId | undefined;
  readonly partition: number;
  /** Of the record that is to be read next. */
  readonly offset: Offset;
  /** Of the last record that was read; -1: not said. */
  readonly leaderEpoch: Epoch;
  readonly metadata: string;
}

/** Of each partition, in the order of the command: null, or why not. */
export interface CommitOffsetsReply {
  readonly kind: "commitOffsets";
  readonly offsets: readonly OffsetResult[];
}

export interface OffsetResult {
  readonly topic: string;
  readonly partition: number;
  readonly failure: Failure | null;
}

export interface DeleteOffsets {
  readonly kind: "deleteOffsets";
  readonly groupId: string;
  readonly offsets: readonly { readonly topic: string; readonly partition: number }[];
}

export interface DeleteOffsetsReply {
  readonly kind: "deleteOffsets";
  readonly offsets: readonly OffsetResult[];
}

/** A topic was deleted (`offsetsOfGoneTopics` says whom it concerns). */
export interface ForgetTopic {
  readonly kind: "forgetTopic";
  readonly groupId: string;
  readonly topic: string;
  readonly topicId: TopicId;
}

export interface DeleteGroup {
  readonly kind: "deleteGroup";
  readonly groupId: string;
}
